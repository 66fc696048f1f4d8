// Reads the text of an author's HTML, with its emphasis, its links and the positions of its formulas.

import { formulaText, formulaTextAfter, gapAfterScript } from "./formula-text.js";
import { tr } from "../i18n.js";

/** @import { Span } from "../../types/page.d.ts" */
/** @import { Formula } from "../figure/formulas.js" */

const NOT_TEXT = "script,style,.MathJax_Preview";

/** The elements that separate words. */
const BLOCKS = "br,hr,p,div,ul,ol,li,dt,dd,td,th,pre,blockquote,figcaption,h1,h2,h3,h4,h5,h6";

/** The output of KaTeX, of MathJax 3 and 4, and of MathJax 2. */
const TYPESET = ".katex,mjx-container,[id^=MathJax-Element-][id$=-Frame]";

export const STYLES = /** @type {const} */ (["em", "strong", "code", "href"]);

/** A superscript with a link is the mark of a footnote. @param {Element} el */
const isFormula = (el) => el.matches(`math,${TYPESET}`) || (el.matches("sup,sub") && !el.querySelector(`a,${BLOCKS}`));

/**
 * @param {Element} el
 * @returns {import("./formula-text.js").FormulaNode}
 */
function treeOf(el) {
  if (el.matches(TYPESET)) return typesetText(el);
  const children = [...el.childNodes].map((node) =>
    node.nodeType === Node.ELEMENT_NODE
      ? treeOf(/** @type {Element} */ (node))
      : node.nodeType === Node.TEXT_NODE
        ? (node.nodeValue ?? "")
        : "",
  );
  return { name: el.localName, attributes: Object.fromEntries([...el.attributes].map(({ name, value }) => [name, value])), children };
}

/**
 * Returns the text of a typeset formula, from its MathML or its source. The order of its glyphs has no meaning.
 * @param {Element} el
 */
function typesetText(el) {
  const math = el.querySelector("math");
  if (math) return formulaText(treeOf(math));
  const script = el.id ? el.ownerDocument.getElementById(el.id.replace(/-Frame$/, "")) : null;
  const source = script?.matches("script") ? script.textContent : el.querySelector("[data-latex]")?.getAttribute("data-latex");
  // The number keeps two answers distinct.
  const number = [...(el.closest("[slot]")?.querySelectorAll(TYPESET) ?? [])].indexOf(el) + 1;
  return source || el.getAttribute("aria-label") || tr("[formula {number}]", { number });
}

/**
 * Returns the text of an element, also in parts of one style each. White space is collapsed, as a browser does.
 * @param {Element} root
 * @param {string} [omitted] a selector for the descendants whose text is left out
 * @returns {{ text: string, spans: Span[], formulas: Formula[] }}
 */
export function readText(root, omitted = NOT_TEXT) {
  /** @type {Span[]} */
  const spans = [];
  /** @type {Formula[]} */
  const formulas = [];
  let whole = "";
  /** @param {string} raw @param {Omit<Span, "text">} style */
  const add = (raw, style) => {
    const [last, formula] = [spans[spans.length - 1], formulas[formulas.length - 1]];
    let text = raw.replace(/[ \t\r\n\f]+/g, " ");
    if (!last || last.text.endsWith(" ")) text = text.replace(/^ /, "");
    if (formula?.end === whole.length && gapAfterScript(whole, text)) {
      // The space belongs to the formula, so that only the plain text has it.
      last.text += " ";
      formula.end = (whole += " ").length;
    }
    whole += text;
    if (last && STYLES.every((key) => last[key] === style[key])) last.text += text;
    else if (text) spans.push({ text, ...style });
  };
  /** @param {Element} source @param {Omit<Span, "text">} style */
  const addFormula = (source, style) => {
    const text = formulaTextAfter(whole, treeOf(source));
    add(text, style);
    if (text) formulas.push({ start: whole.length - text.length, end: whole.length, source });
  };
  /** @param {Element} parent @param {Omit<Span, "text">} style */
  const visit = (parent, style) => {
    for (const node of parent.childNodes) {
      if (node.nodeType === Node.TEXT_NODE) add(node.nodeValue ?? "", style);
      if (node.nodeType !== Node.ELEMENT_NODE) continue;
      const el = /** @type {Element} */ (node);
      const gap = el.matches(BLOCKS) ? " " : "";
      add(gap, style);
      if (!el.matches(`${NOT_TEXT},${omitted}`)) (isFormula(el) ? addFormula : visit)(el, { ...style, ...styleOf(el) });
      add(gap, style);
    }
  };
  visit(root, {});
  for (const last of spans.slice(-1)) last.text = last.text.replace(/ $/, "");
  return { text: whole.replace(/ $/, ""), spans: spans.filter(({ text }) => text), formulas };
}

/** @param {Element | null} el */
export const textOf = (el) => (el ? readText(el).text : "");

/**
 * @param {Element} el
 * @returns {Omit<Span, "text">}
 */
function styleOf(el) {
  if (el.matches("em,i")) return { em: true };
  if (el.matches("strong,b")) return { strong: true };
  if (el.matches("code")) return { code: true };
  return el.matches("a[href]") ? { href: el.getAttribute("href") ?? "" } : {};
}
