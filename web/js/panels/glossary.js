// What the words of the trade mean: behind the first of each in a page's prose, and all in a dialog.

import { finder, words } from "./term-finder.js";
import { windowRect } from "../figure/dom.js";
import { openAt, openDialog } from "../figure/menu.js";
import { fetchPageData } from "../site/page-data.js";
import { h, show } from "../figure/shell.js";
import { tr } from "../i18n.js";

/** @import { Term } from "../../types/page.d.ts" */

/** Where a page has prose. */
const PROSE = ".purpose,.question,.caption .serif,.task .serif,.errata p:not(.source),.story,#insights h3+p,.duality h4+p";

/** @type {Promise<Term[]> | undefined} */
let terms;
/** @returns {Promise<Term[]>} */
const loaded = () =>
  (terms ??= fetchPageData("glossary.json")
    .then((answer) => answer.json())
    .catch((error) => {
      terms = undefined;
      throw error;
    }));

/** Has the first of each term in the prose below `root` open what it means. */
export async function mark(root) {
  const terms = await loaded();
  const left = new Set(terms);
  const find = finder(terms);
  for (const el of root.querySelectorAll(PROSE)) for (const node of texts(el)) markIn(node, find, left);
}

/** Gives a page without a figure of its own the button for all terms, and their popovers in each article. */
export async function offer() {
  document.getElementById("glossary-all")?.addEventListener("click", () => glossary());
  for (const article of document.querySelectorAll("article")) {
    await mark(article);
    // The reader is answered between two of them.
    await new Promise((done) => {
      setTimeout(done);
    });
  }
}

/** The texts in an element that do not stand on a button. */
function texts(el) {
  const walker = document.createTreeWalker(el, NodeFilter.SHOW_TEXT);
  const found = [];
  while (walker.nextNode())
    if (!walker.currentNode.parentElement?.closest("button,.term,.caption :is(a,code)")) found.push(walker.currentNode);
  return found;
}

function markIn(node, find, left) {
  // From the last on, so that the places of those before it stay.
  const known = [...node.data.matchAll(find)].map(({ 0: word, index }) => ({ word, index, term: meant(word, left) }));
  const firsts = known.filter(({ term }, at) => term && known.findIndex((other) => other.term === term) === at);
  for (const { word, index, term } of firsts.reverse()) {
    left.delete(term);
    const rest = node.splitText(index);
    rest.deleteData(0, word.length);
    rest.before(opener(word, term));
  }
}

/**
 * Makes a word open its definition. A `<button>` cannot break across lines, so it would move the text after it.
 * @param {string} word
 * @param {Term} term
 */
function opener(word, term) {
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    el.click();
  };
  const el = h("span.term", { role: "button", tabIndex: 0, "aria-haspopup": "dialog", onclick: () => explain(el, term), onkeydown }, word);
  return el;
}

const meant = (word, terms) => [...terms].find((term) => words(term).includes(word.toLowerCase()));

/** What a term means, beside the word. */
function explain(opener, term) {
  const popover = h("div.menu.meaning", { popover: "auto", role: "dialog", tabIndex: -1, "aria-label": term.name }, ...meaning(term));
  openAt(document.body, windowRect(opener), popover);
  popover.focus();
}

/** @param {Term} term */
const meaning = ({ name, meaning, source }) => [h("b", {}, name), h("p", {}, meaning), h("p.source", {}, source)];

/** Opens all terms, those on the page first. */
export async function glossary() {
  const terms = await loaded();
  const said = new Set(document.querySelector("main")?.textContent?.toLowerCase().match(finder(terms)));
  const here = terms.filter((term) => words(term).some((word) => said.has(word)));
  const items = new Map(terms.map((term) => [term, h("li", {}, ...meaning(term))]));
  const part = (title, terms) => terms.length && h("section", {}, h("h3", {}, title), h("ul", {}, ...terms.map((term) => items.get(term))));
  const parts = [
    part(tr("On this page"), here),
    part(
      tr("Other terms"),
      terms.filter((term) => !here.includes(term)),
    ),
  ].filter(Boolean);
  const none = h("p", { role: "status", hidden: true }, tr("No term matches your search."));
  const field = h("input", { type: "text", autocomplete: "off", "aria-label": tr("Find a term"), placeholder: tr("Find a term") });
  field.addEventListener("input", () => {
    const typed = field.value.trim().toLowerCase();
    for (const [term, el] of items) show(el, !typed || words(term).some((word) => word.includes(typed)));
    for (const part of parts) show(part, !!part.querySelector("li:not([hidden])"));
    show(
      none,
      parts.every((part) => part.hidden),
    );
  });
  openDialog(
    document.body,
    tr("Glossary"),
    field,
    none,
    h("div.terms", { tabIndex: 0, role: "region", "aria-label": tr("Terms") }, ...parts),
  );
}
