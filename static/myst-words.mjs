// The part of the MyST plugin that converts linked words, such as [B](fig:n:B "observer").
// Each becomes a span, which exports print as text. MyST's themes keep no data attributes, so the span's classes carry the link.

import { fromShortForm, LOOKS, wordMistakes } from "../web/js/element/word-markup.js";

/** @typedef {{ type: string, children?: Node[] } & Record<string, any>} Node */

/** Returns a node and its descendants in the order of the page. @param {Node} node @returns {Node[]} */
const flatten = (node) => [node, ...(node.children ?? []).flatMap(flatten)];

/** @param {Node} node */
const isWidget = (node) => node.type === "anywidget" && Boolean(node.model?.src);

/**
 * Returns true if a link has the form of a word. `[text](fig:raft)` may also be meant as a reference to a label.
 * @param {Node} node
 * @param {Node[]} nodes all nodes of the page
 */
function isWord({ type, url, title }, nodes) {
  if (type !== "link" || !url?.startsWith("fig:")) return false;
  const isTarget = /^((cut|inbox|equal|unequal)$|(n|l|m|o|value|sign|control):|.*,)/.test(fromShortForm(url, "").highlight);
  return isTarget || /[?#]/.test(url) || (LOOKS.includes(title) && nodes.some(isWidget));
}

/**
 * Returns the classes of a word's span, and the word's mistakes.
 * @param {Node} link
 * @param {Node[]} nodes all nodes of the page
 */
function readWord(link, nodes) {
  const { figure: label, look } = fromShortForm(link.url, link.title);
  const mistakes = wordMistakes({ look }, []);
  const named = label && nodes.find((node) => node.identifier === label.toLowerCase() && flatten(node).some(isWidget));
  if (label && !named) mistakes.push(`no figure in this page has the label ${label}`);
  if (!label && !nodes.slice(nodes.indexOf(link)).some(isWidget)) mistakes.push("no figure follows in this page; name one with #LABEL");
  // MyST derives the ids of its own elements later, and a theme may leave them out. The figure therefore gets an id of its own.
  const id = named ? (flatten(named).find(isWidget).model.anchor = `bivalent-${named.identifier}`) : "";
  const address = link.url.replace(/#.*/s, `#${id}`).replace(/\s/g, encodeURIComponent);
  return { classes: ["bivalent-word", address, ...(look ? [`look:${look}`] : [])].join(" "), mistakes };
}

/** Binds each word to a figure of its own page, before another page can embed the word. @param {Node} tree */
function bind(tree) {
  const nodes = flatten(tree);
  for (const link of nodes.filter((node) => isWord(node, nodes))) link.bivalentWord = readWord(link, nodes);
}

/** Turns the words into spans. By now, a link to any label of the project has become a cross-reference, and stays one. @param {Node} tree */
function convert(tree, file) {
  for (const node of flatten(tree).filter(({ bivalentWord }) => bivalentWord)) {
    const { classes, mistakes } = node.bivalentWord;
    delete node.bivalentWord;
    if (node.type !== "link") continue;
    Object.assign(node, { type: "span", class: classes });
    for (const key of ["url", "urlSource", "title"]) delete node[key];
    for (const mistake of mistakes) file.message(`bivalent: fig: ${mistake}`, node).fatal = true;
  }
}

/** The transforms that convert the words of a page. */
export const linkedWords = [
  { name: "bivalent-words", doc: "Connects links with the scheme fig: to Bivalent figures.", stage: "document", plugin: () => bind },
  { name: "bivalent-spans", doc: "Converts those links, unless they refer to a label.", stage: "project", plugin: () => convert },
];
