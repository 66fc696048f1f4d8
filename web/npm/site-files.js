// Lists and copies the site's files, which are at the top level of the package.

import { copyFileSync, existsSync, mkdirSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** The package's folder. */
export const ROOT = fileURLToPath(new URL("..", import.meta.url));

/** The parts of the package that a browser never requests. */
const NOT_SERVED = /^(npm|node_modules|package\.json|index\.js)$|\.d\.ts$/;

/** A file by which an earlier copy is recognised. */
const MARKER = "bivalent.js";

/**
 * Returns the paths of the site's files, relative to the package and with forward slashes.
 * @returns {string[]}
 */
export function siteFiles(prefix = "") {
  return readdirSync(join(ROOT, prefix), { withFileTypes: true }).flatMap((entry) => {
    const path = prefix + entry.name;
    if (NOT_SERVED.test(path)) return [];
    return entry.isDirectory() ? siteFiles(`${path}/`) : [path];
  });
}

/**
 * Copies the site into a folder that is new, is empty, or holds an earlier copy.
 * @param {string} folder
 * @returns {number} The number of files.
 */
export function copySite(folder) {
  if (existsSync(folder) && readdirSync(folder).length && !existsSync(join(folder, MARKER))) {
    throw new Error(`${folder} holds other files, which the copy could overwrite. Name a new folder, such as ${join(folder, "bivalent")}.`);
  }
  // The marker comes first, so that an interrupted copy can be repeated.
  const files = new Set([MARKER, ...siteFiles()]);
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    copyFileSync(join(ROOT, file), join(folder, file));
  }
  return files.size;
}
