// The front page's search for diagrams, terms, tours, examples and tables. The first keystroke loads its index.

import { h, shortcutOf, stored, text } from "../figure/shell.js";
import { fetchPageData } from "../site/page-data.js";
import { tr } from "../i18n.js";

const SHOWN = 12;
/** @type {any} */
const form = document.querySelector(".search");
const [field, status, found] = ["input", "p", "ul"].map((tag) => form.querySelector(tag));
/** @type {Record<string, Promise<string[][]>>} the title, kind, address and keywords of each item, by file */
let files = {};

field.addEventListener("input", () =>
  search().catch(() => {
    files = {};
    text(status, tr("The search index could not be loaded. Type again to retry."));
  }),
);
field.addEventListener("keydown", (event) => {
  // Enter also confirms the text of an input method. Safari marks that only by the key code 229.
  if (event.key === "Enter" && !event.isComposing && event.keyCode !== 229) found.querySelector("a")?.click();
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
  if (shortcutOf(event) !== "/" || stored.get("bivalent-keys") === "off" || document.activeElement?.closest("input,textarea,dialog"))
    return;
  event.preventDefault();
  field.focus();
});

async function search() {
  const items = await (files.index ??= read("search"));
  const count = show(items);
  // The text of the chapter's folds is loaded only if the list has room for more results.
  if (count >= SHOWN) return;
  const query = field.value;
  const folds = await (files.folds ??= read("search-folds"));
  if (query === field.value) show(items, folds);
}

/**
 * Lists the items that match the field's text, and returns their number.
 * @param {string[][]} items
 * @param {string[][]} [lastItems] items that come after all others
 */
function show(items, lastItems = []) {
  const words = (plain(field.value).match(/[\p{L}\p{N}]+/gu) ?? []).flatMap(splitChinese);
  const has = (...texts) => words.length && words.every((word) => plain(texts.join(" ")).includes(word));
  const matches = new Set([
    ...items.filter(([title]) => has(title)),
    ...[...items, ...lastItems].filter(([title, kind, , more]) => has(title, kind, more)),
  ]);
  // In a translated index, the address of a page that is only in English leaves the language's folder.
  const attributes = (/** @type {string} */ href) => (href.startsWith("../") ? { href, hreflang: "en" } : { href });
  const link = ([title, kind, href]) => h("li", {}, h("a", attributes(href), title, " ", h("small", {}, kind)));
  found.replaceChildren(.../** @type {any[]} */ ([...matches]).slice(0, SHOWN).map(link));
  const count =
    matches.size > SHOWN
      ? tr(["Showing the first {shown} of {count} result.", "Showing the first {shown} of {count} results."], {
          shown: SHOWN,
          count: matches.size,
        })
      : matches.size
        ? tr("Results: {number}.", { number: matches.size })
        : tr("Results: none.");
  text(status, words.length ? count : "");
  return matches.size;
}

/** Converts text to lower case and removes its accents. */
const plain = (words) => words.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/**
 * Splits a text that has Chinese characters into words, because Chinese puts no spaces between them.
 * @param {string} letters
 * @returns {string[]}
 */
const splitChinese = (letters) =>
  /\p{Script=Han}/u.test(letters)
    ? [...new Intl.Segmenter("zh", { granularity: "word" }).segment(letters)].map(({ segment }) => segment)
    : [letters];

const read = async (name) => (await fetchPageData(`${name}.json`)).json();
