// Finds the linked words of a page, styles them, and passes the reader's input to their figures.
// All figures share one search of the page. The part that needs a live figure, live-words.js, loads on demand.

import WORD_STYLE from "../../css/words.css" with { type: "text" };
import { NAME, script } from "./loading.js";
import { applyHostStyles } from "./markup.js";
import { ancestors, isOnDark, watchSurroundings } from "./surroundings.js";
import { fromShortForm, targetsOf, WORD } from "./word-markup.js";
import { asset, isInlined } from "../site/addresses.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */
/** @typedef {HTMLElement & { figure: Figure | null, start(): Promise<unknown> }} Host a figure's element */

/** The time that a page gets to add a word's figure before it is reported as missing, in milliseconds. */
const FIGURE_WAIT = 2000;

const OBSERVED = {
  childList: true,
  subtree: true,
  attributeFilter: ["id", "href", "data-figure", "data-highlight", "data-set", "data-look"],
};

/** @type {Set<Host>} */
const hosts = new Set();
/** @type {Map<HTMLElement, Host | undefined>} the words, each with its figure */
let words = new Map();
/** @type {{ hovered?: HTMLElement, focused?: HTMLElement }} */
const active = {};
/** @type {typeof import("./narration.js") | undefined} */
let live;
/** @type {Promise<string> | undefined} */
let colors;
let [request, orphanTimer] = [0, 0];

const schedule = () => (request ||= requestAnimationFrame(scan));
const observer = new MutationObserver(schedule);

/** Starts to follow the words of this page. */
export function watchWords() {
  watchSurroundings(document.documentElement, document.createElement("span"), () => applyThemes([...words.keys()]));
  // On iOS, a tap on plain text does not move the focus.
  addEventListener("pointerdown", () => activate("focused", undefined), true);
  addEventListener("load", schedule);
  schedule();
}

/** @param {Host} host a connected element, which words may now refer to */
export function offerToWords(host) {
  const [, ...outer] = ancestors(host);
  // Words refer to a comparison as a whole, and not to the two elements inside it.
  if (outer.some((el) => el.localName === NAME)) return;
  hosts.add(host);
  host.addEventListener("ready", schedule);
  schedule();
}

/** @param {Element} el */
const rootOf = (el) => /** @type {Document | ShadowRoot} */ (el.getRootNode());

function scan() {
  request = 0;
  for (const host of hosts) if (!host.isConnected) hosts.delete(host);
  const chains = [...hosts].map(ancestors);
  const before = words;
  words = new Map();
  for (const root of new Set([document, ...chains.flat().map(rootOf)])) {
    observer.observe(root, OBSERVED);
    root.querySelectorAll('a[href^="fig:"]').forEach(expandLink);
    root.querySelectorAll('.bivalent-word[class*="fig:"]').forEach(expandSpan);
    const found = /** @type {HTMLElement[]} */ ([...root.querySelectorAll(WORD)]);
    if (!found.length) continue;
    const figureOf = figureFinder(root, chains);
    for (const word of found) words.set(word, figureOf(word));
    addStyles(found[0]);
  }
  if (!words.size && !before.size) return;
  for (const word of words.keys()) prepare(word);
  applyThemes([...words.keys()].filter((word) => !before.has(word)));
  orphanTimer ||= setTimeout(reportOrphans, FIGURE_WAIT);
  updateFigures();
}

/** @param {Element} el a word in the short form. It stays in place, because a framework may own it. */
function expandLink(el) {
  const link = /** @type {HTMLElement} */ (el);
  Object.assign(link.dataset, fromShortForm(link.getAttribute("href") ?? "", link.title));
  for (const name of ["href", "title", "target"]) link.removeAttribute(name);
}

/** @param {Element} span a word from the MyST plugin, whose classes have its short form */
function expandSpan(span) {
  const { classList, dataset } = /** @type {HTMLElement} */ (span);
  const value = (/** @type {string} */ prefix) => [...classList].find((name) => name.startsWith(prefix))?.slice(prefix.length) ?? "";
  if (!("figure" in dataset)) Object.assign(dataset, fromShortForm(`fig:${value("fig:")}`, value("look:")));
}

/**
 * Returns a function that finds the figure of a word in `root`. A figure may be in a deeper shadow tree, as in MyST.
 * @param {Document | ShadowRoot} root
 * @param {HTMLElement[][]} chains each figure's element, followed by its ancestors
 * @returns {(word: HTMLElement) => Host | undefined}
 */
function figureFinder(root, chains) {
  /** @type {(one: Node, other: Node) => boolean} */
  const precedes = (one, other) => Boolean(one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING);
  const figures = chains.flatMap((chain) => {
    const place = chain.find((el) => rootOf(el) === root);
    return place ? [{ chain, place }] : [];
  });
  figures.sort((a, b) => (precedes(a.place, b.place) ? -1 : 1));
  return (word) => {
    const id = word.dataset.figure;
    const found = figures.find(({ chain, place }) =>
      id ? chain.some((el) => el.id === id) : place.contains(word) || precedes(word, place),
    );
    return /** @type {Host | undefined} */ (found?.chain[0]);
  };
}

/**
 * Adds the words' shapes at once, and their colours when the token table has arrived.
 * @param {HTMLElement} word any word of a document or a shadow tree
 */
async function addStyles(word) {
  applyHostStyles(word, WORD_STYLE);
  if (isInlined) return;
  colors ??= fetch(asset("tokens.css"))
    .then((answer) => (answer.ok ? answer.text() : ""))
    .catch(() => "");
  // The tokens are set on the words alone, because the page may have properties with the same names.
  applyHostStyles(word, (await colors).replace(/:root/g, "[data-bivalent-word]").replace(/data-theme/g, "data-bivalent-word"));
}

/** @param {HTMLElement[]} some words, whose attribute `data-bivalent-word` gets the theme of the text around them */
function applyThemes(some) {
  const themes = some.map((word) => (isOnDark(ancestors(word)[1] ?? word) ? "dark" : "light"));
  for (const [index, { dataset }] of some.entries()) if (dataset.bivalentWord !== themes[index]) dataset.bivalentWord = themes[index];
}

/** @param {HTMLElement} word */
function prepare(word) {
  const { dataset } = word;
  if (words.get(word) && "bivalentOrphan" in dataset) for (const name of ["data-bivalent-orphan", "title"]) word.removeAttribute(name);
  if (!dataset.set && !dataset.highlight) return;
  if (!word.hasAttribute("tabindex")) word.tabIndex = 0;
  if (dataset.set && !word.hasAttribute("role")) word.setAttribute("role", "button");
  for (const type of ["pointerenter", "pointerleave", "focus", "blur", "click", "keydown"]) word.addEventListener(type, handle);
}

/** @param {Event & { key?: string }} event */
function handle(event) {
  const { type, key } = event;
  const word = /** @type {HTMLElement} */ (event.currentTarget);
  if (type.startsWith("pointer")) return activate("hovered", type === "pointerenter" ? word : undefined);
  if (type === "blur" || key === "Escape") return activate("focused", undefined);
  const isPress = type === "click" || (word.dataset.set && (key === "Enter" || key === " "));
  if (isPress || type === "focus") activate("focused", word);
  if (!isPress) return;
  event.preventDefault();
  // The page may turn a slide on this key, or follow the former link with its router.
  event.stopPropagation();
  press(word);
}

/** @param {HTMLElement} word */
async function press(word) {
  const host = words.get(word);
  if (!host) return;
  // The figure may still have to load, so the last pressed word is marked in the meantime.
  for (const [other, owner] of words) if (owner === host) other.removeAttribute("aria-busy");
  word.setAttribute("aria-busy", "true");
  try {
    await host.start();
    await Promise.all(partsOf(host).map((part) => part.start()));
    await updateFigures();
  } finally {
    word.removeAttribute("aria-busy");
  }
  if (word.dataset.set) live?.applyPhrase(figuresOf(host), word.dataset);
}

/** @param {Host} host @returns {Host[]} the two elements inside a comparison */
const partsOf = (host) => /** @type {any} */ ([...(host.shadowRoot?.querySelectorAll(NAME) ?? [])]);

/** @param {Host} host */
const figuresOf = (host) => [host, ...partsOf(host)].flatMap(({ figure }) => (figure?.player ? [figure] : []));

/** @param {"hovered" | "focused"} cause @param {HTMLElement | undefined} word */
function activate(cause, word) {
  if (active[cause] === word) return;
  active[cause] = word;
  showHighlights();
  const host = cause === "focused" && word && words.get(word);
  if (host) live?.describeWord(figuresOf(host), word);
}

function showHighlights() {
  for (const host of hosts) {
    const targets = Object.values(active).flatMap((word) => (word && words.get(word) === host ? targetsOf(word.dataset) : []));
    for (const figure of figuresOf(host)) live?.highlightTargets(figure, targets);
  }
}

/** Gives each live figure its words. */
async function updateFigures() {
  const running = [...new Set(words.values())].flatMap((host) => (host && figuresOf(host).length ? [host] : []));
  if (running.length) live ??= await script("narration").catch(console.error);
  for (const host of running) {
    const own = [...words.keys()].filter((word) => words.get(word) === host);
    live?.connectWords(host, figuresOf(host), own);
  }
  showHighlights();
}

/** Marks the words that have no figure, and so no place for a notice. */
function reportOrphans() {
  orphanTimer = 0;
  if (document.readyState !== "complete") return;
  for (const [word, host] of words) {
    const { figure: id, highlight, set, bivalentOrphan } = word.dataset;
    if (host || bivalentOrphan != null || !(id || highlight || set)) continue;
    selectLanguage(undefined);
    const text = word.textContent ?? "";
    word.title = id
      ? tr('"{text}" refers to the figure "{id}", but no figure has that id.', { text, id })
      : tr('"{text}" refers to the next figure, but no figure follows it.', { text });
    word.dataset.bivalentOrphan = "";
    console.warn(`Bivalent: ${word.title}`);
  }
}
