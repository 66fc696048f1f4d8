// Checks that the installed npm package has the entry points of each release. The argument is their record.

import assert from "node:assert";
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const folder = "node_modules/bivalent-figure/";
const manifest = JSON.parse(readFileSync(`${folder}package.json`, "utf8"));

for (const [version, { main, types, bin = {}, imports }] of Object.entries(JSON.parse(process.argv[1]))) {
  for (const file of [main, types, manifest.main, manifest.types]) assert(existsSync(folder + file), `${version}: ${file} is gone`);
  for (const name of Object.keys(bin)) assert(existsSync(folder + manifest.bin[name]), `${version}: the command ${name} is gone`);
  for (const path of imports) {
    const file = fileURLToPath(import.meta.resolve(`bivalent-figure${path}`));
    // These two names have only type declarations.
    const needed = ["/element", "/wire"].includes(path) ? file.replace(/\.js$/, ".d.ts") : file;
    assert(existsSync(needed), `${version}: bivalent-figure${path} does not resolve`);
  }
}
