// Saves a file that the page has made.

import { h } from "./shell.js";

/** Hands the reader a file. */
export function save(name, blob) {
  const href = URL.createObjectURL(blob);
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
