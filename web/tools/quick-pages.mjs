// Runs the program of crates/site/quick-pages: `node quick-pages.mjs PROGRAM FOLDER [--posters]`. Its host.rs describes the imports.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { argv, exit } from "node:process";

const [file, folder, option] = argv.slice(2);
const program = new WebAssembly.Module(readFileSync(file));
const decoder = new TextDecoder();
let translationCount = 0;

/**
 * Ends the process with an error.
 * @param {string} message
 */
function fail(message) {
  console.error(`error: ${message}`);
  exit(1);
}

/**
 * Writes the pages or the posters of one language, in a new instance of the program.
 * @param {number} language 0 for English, and 1 for the first translation
 */
function writePages(language) {
  /** @type {(start: number, length: number) => Uint8Array} */
  const bytes = (start, length) => new Uint8Array(memory.buffer, start, length);
  /** @type {(start: number, length: number) => string} */
  const path = (start, length) => join(folder, decoder.decode(bytes(start, length)));
  let opened = new Uint8Array();
  /** @type {Record<string, (...numbers: number[]) => unknown>} */
  const host = {
    language_number: () => language,
    set_translation_count: (count) => (translationCount = count),
    wants_posters: () => option === "--posters",
    write_file(pathStart, pathLength, start, length) {
      const target = path(pathStart, pathLength);
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, bytes(start, length));
    },
    open_file(start, length) {
      opened = readFileSync(path(start, length));
      return opened.length;
    },
    file_byte: (index) => opened[index],
    exists: (start, length) => existsSync(path(start, length)),
    fail: (start, length) => fail(decoder.decode(bytes(start, length))),
  };
  /** @type {WebAssembly.Imports} */
  const imports = { host };
  // plotters links wasm-bindgen, whose imports must exist although nothing calls them.
  for (const { module, name } of WebAssembly.Module.imports(program)) {
    imports[module] ??= {};
    imports[module][name] ??= () => fail(`the pages need the browser's function ${name}`);
  }
  const { exports } = new WebAssembly.Instance(program, imports);
  const { memory, main } = /** @type {{ memory: WebAssembly.Memory, main: () => void }} */ (exports);
  main();
}

for (let language = 0; language <= translationCount; language++) writePages(language);
