// The front page's search for diagrams, terms, tours, examples and tables. The first keystroke loads its index.

import { h, shortcutOf, stored, text } from "../figure/shell.js";
import { fetchPageData } from "../site/page-data.js";
import { ranked } from "./search-ranking.js";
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
  // The chapter's text is loaded only if the titles leave room for more results.
  if (show(items) >= SHOWN || !field.value.trim()) return;
  const query = field.value;
  const chapter = await (files.chapter ??= read("search-chapter"));
  if (query === field.value) show([...items, ...chapter]);
}

/**
 * Lists the items that match the field's text, and returns the number of those whose title matches.
 * @param {string[][]} items
 */
function show(items) {
  const { results, named } = ranked(field.value, items);
  // In a translated index, the address of a page that is only in English leaves the language's folder.
  const attributes = (/** @type {string} */ href) => (href.startsWith("../") ? { href, hreflang: "en" } : { href });
  const link = ([title, kind, href]) => h("li", {}, h("a", attributes(href), title, " ", h("small", {}, kind)));
  found.replaceChildren(.../** @type {any[]} */ (results).slice(0, SHOWN).map(link));
  const count =
    results.length > SHOWN
      ? tr(["Showing the first {shown} of {count} result.", "Showing the first {shown} of {count} results."], {
          shown: SHOWN,
          count: results.length,
        })
      : results.length
        ? tr("Results: {number}.", { number: results.length })
        : tr("Results: none.");
  text(status, field.value.trim() ? count : "");
  return named;
}

const read = async (name) => (await fetchPageData(`${name}.json`)).json();
