// The gallery's search: figures, terms, tours, examples and tables. Its index is read at the first letter.

import { h, stored, text } from "../figure/shell.js";

const SHOWN = 12;
/** @type {any} */
const form = document.querySelector(".search");
const [field, status, found] = ["input", "p", "ul"].map((tag) => form.querySelector(tag));
/** @type {Promise<string[][]> | null} title, kind, address and more words of each item */
let index = null;

field.addEventListener("input", () =>
  search().catch(() => {
    index = null;
    text(status, "The index could not be loaded. Type again to try once more.");
  }),
);
form.addEventListener("submit", (event) => {
  event.preventDefault();
  found.querySelector("a")?.click();
});
form.addEventListener("keydown", (event) => {
  const all = [field, ...found.querySelectorAll("a")];
  const at = all.indexOf(event.target);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Escape: at ? 0 : null }[event.key];
  if (to == null) return;
  event.preventDefault();
  all.at(to % all.length).focus();
});
document.addEventListener("keydown", (event) => {
  if (event.key !== "/" || stored.get("bivalent-keys") === "off" || document.activeElement?.closest("input,textarea,dialog")) return;
  event.preventDefault();
  field.focus();
});

async function search() {
  const items = await (index ??= read("search"));
  const words = plain(field.value).match(/[\p{L}\p{N}]+/gu) ?? [];
  const has = (...texts) => words.length && words.every((word) => plain(texts.join(" ")).includes(word));
  const matches = new Set([...items.filter(([title]) => has(title)), ...items.filter(([title, kind, , more]) => has(title, kind, more))]);
  const link = ([title, kind, href]) => h("li", {}, h("a", { href }, title, " ", h("small", {}, kind)));
  found.replaceChildren(.../** @type {any[]} */ ([...matches]).slice(0, SHOWN).map(link));
  const count = matches.size > SHOWN ? `The first ${SHOWN} of ${matches.size}.` : `${matches.size || "Nothing"} found.`;
  text(status, words.length ? count : "");
}

/** In lower case, and without accents. */
const plain = (words) => words.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

const read = async (name) => (await fetch(new URL(`${name}.json`, import.meta.url))).json();
