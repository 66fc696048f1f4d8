// The part of the MyST plugin that converts linked words, such as [B](fig:n:B "observer").
// Each becomes a span, which exports print as text. MyST's themes keep no data attributes, so the span's classes carry the link.

import { fromShortForm, wordMistakes } from "../web/js/element/word-markup.js";

/** @typedef {{ type: string, children?: Node[] } & Record<string, any>} Node */

/** Returns a node and its descendants in the order of the page. @param {Node} node @returns {Node[]} */
const flatten = (node) => [node, ...(node.children ?? []).flatMap(flatten)];

/** @param {Node} node */
const isWidget = (node) => node.type === "anywidget" && Boolean(node.model?.src);

/**
 * MyST also reads `[text](fig:raft)` as a reference to the label `fig:raft`, which may be in another page. Such a link stays.
 * @param {Node} node
 * @param {Node[]} nodes all nodes of the page
 */
function isWord({ type, url, title }, nodes) {
  if (type !== "link" || !url?.startsWith("fig:") || nodes.some(({ identifier }) => identifier === url.toLowerCase())) return false;
  return /^fig:((cut|inbox|equal|unequal)$|(n|l|m|o|value|sign|control):|.*[?#,])/.test(url) || (Boolean(title) && nodes.some(isWidget));
}

/**
 * Turns a link into a span, and returns its mistakes.
 * @param {Node} link
 * @param {Node[]} nodes all nodes of the page
 */
function convert(link, nodes) {
  const { figure: label, look } = fromShortForm(link.url, link.title);
  const mistakes = wordMistakes({ look }, []);
  const named = label && nodes.find((node) => node.identifier === label.toLowerCase() && flatten(node).some(isWidget));
  if (label && !named) mistakes.push(`no figure in this page has the label ${label}`);
  if (!label && !nodes.slice(nodes.indexOf(link)).some(isWidget)) mistakes.push("no figure follows in this page; name one with #LABEL");
  // MyST derives the ids of its own elements later, and a theme may leave them out. The figure therefore gets an id of its own.
  const id = named ? (flatten(named).find(isWidget).model.anchor = `bivalent-${named.identifier}`) : "";
  const address = link.url.replace(/#.*/s, `#${id}`).replace(/\s/g, encodeURIComponent);
  Object.assign(link, { type: "span", class: ["bivalent-word", address, ...(look ? [`look:${look}`] : [])].join(" ") });
  for (const key of ["url", "urlSource", "title"]) delete link[key];
  return mistakes;
}

/** The transform that converts the words of a page. */
export const linkedWords = {
  name: "bivalent-words",
  doc: "Connects links with the scheme fig: to Bivalent figures.",
  stage: "document",
  plugin: () => (tree, file) => {
    const nodes = flatten(tree);
    for (const link of nodes.filter((node) => isWord(node, nodes)))
      for (const mistake of convert(link, nodes)) file.message(`bivalent: fig: ${mistake}`, link).fatal = true;
  },
};
