// The caches of earlier releases. A visited page stays in its release's cache, with the files that it has loaded, until a
// later release has stored that page.

import { CACHE, filesIn, isListed, isPage, olderCaches, SCOPE } from "./sw-cache.js";

/** Deletes each cache whose pages all have a newer copy. The previous cache stays, because an open page may still load its files. */
export async function deleteReplacedCaches() {
  const newer = new Set(await filesIn(CACHE));
  for (const [index, name] of (await olderCaches()).entries()) {
    const ownPages = (await filesIn(name)).filter((file) => isPage(file) && isListed(file) && !newer.has(file));
    for (const page of ownPages) newer.add(page);
    if (index > 0 && !ownPages.length) await caches.delete(name);
  }
}

/**
 * Returns the newest stored copy of a file.
 * @param {string} file
 * @param {string | null} build the build that the request names. Its copy is preferred, because the number in the name of a
 *   static image may belong to another figure in another build.
 */
export async function storedCopy(file, build) {
  let newest;
  for (const cacheName of [CACHE, ...(await olderCaches())]) {
    const copy = await caches.match(SCOPE + file, { cacheName });
    if (copy && (!build || (await filesIn(cacheName)).some((name) => name.startsWith(`assets/${build}/`)))) return copy;
    newest ??= copy;
  }
  return newest;
}

/** Returns the files of ON_DEMAND that the reader has used in an earlier release. */
export async function usedEarlier() {
  /** @param {string} file */
  const withoutBuild = (file) => file.replace(/^assets\/[^/]+/, "assets");
  const stored = new Set((await Promise.all((await olderCaches()).map(filesIn))).flat().map(withoutBuild));
  const listed = Object.keys(ON_DEMAND);
  const used = listed.filter((file) => stored.has(withoutBuild(file)));
  // The editors share scripts whose names change with their contents.
  const isEditorScript = (/** @type {string} */ file) => /^assets\/[^/]+\/[^/]+\.js$/.test(file);
  return used.some(isEditorScript) ? [...new Set([...used, ...listed.filter(isEditorScript)])] : used;
}
