// Writes a formula as one line of text with the same meaning, such as `2^(n−1)`. The element and the MyST plugin use it.
// crates/mdbook/src/steps/formula.rs follows the same rules, and tests/steps.json has the cases that all three must pass.

/**
 * An element of MathML, or a `<sup>` or `<sub>`, or a text.
 * @typedef {{ name: string, attributes: Record<string, string>, children: FormulaNode[] } | string} FormulaNode
 */

/** The signs before the scripts of each element that has a base. */
const SCRIPT_SIGNS = new Map(Object.entries({ msup: "^", mover: "^", msub: "_", munder: "_", msubsup: "_^", munderover: "_^" }));

/** The elements that are written as a function of their children, because they have no usual notation. */
const NAMED = ["menclose", "mmultiscripts"];

const INVISIBLE = ["annotation", "annotation-xml", "mphantom", "script", "style"];

/**
 * Returns the space that keeps the text after a script from looking like a part of that script, or "".
 * @param {string} before
 * @param {string} after
 */
export const gapAfterScript = (before, after) => (/[_^]([\d.]+|.)$/u.test(before) && /^[a-z\d]/i.test(after) ? " " : "");

/** Puts a text in parentheses, unless it is one symbol, one number or one such group. @param {string} text */
const grouped = (text = "") => (/^(.?|[\d.]+|\([^()]*\))$/u.test(text) ? text : `(${text})`);

/** @param {FormulaNode} node */
const isVisible = (node) => (typeof node === "string" ? /[^ \t\r\n\f]/.test(node) : !INVISIBLE.includes(node.name));

/** @param {FormulaNode} node */
export const formulaText = (node) => written(node, true).replace(/\s+/g, " ").trim();

/**
 * Returns a formula's text in a sentence, in which an ordinal such as "2nd" is not a power.
 * @param {string} preceding
 * @param {FormulaNode} node
 */
export function formulaTextAfter(preceding, node) {
  const isPlain = typeof node !== "string" && node.name === "sup" && node.children.every((child) => typeof child === "string");
  const suffix = isPlain ? node.children.join("").trim() : "";
  // The second group could also be exponents, as in e^(st), unless they follow a number.
  const isOrdinal = /^(th|ère|ème|º|ª)$/i.test(suffix) || (/^(st|nd|rd|er|re)$/i.test(suffix) && /\d\)*$/.test(preceding));
  return isOrdinal ? suffix : formulaText(node);
}

/**
 * @param {FormulaNode} node
 * @param {boolean} isAlone true if nothing is next to the node, so that a fraction needs no parentheses
 * @returns {string}
 */
function written(node, isAlone) {
  // These are the invisible operators. The first applies a function, as in "log n".
  if (typeof node === "string") return node.replace(/\u2061/g, " ").replace(/[\u2062-\u2064]/g, "");
  const { name, attributes } = node;
  const children = node.children.filter(isVisible);
  const parts = () => children.map(formulaText);
  /** @param {boolean} isWhole */
  const row = (isWhole) =>
    children
      .map((child) => written(child, isWhole && children.length === 1))
      .reduce((text, next) => text + gapAfterScript(text, next) + next, "");
  const signs = SCRIPT_SIGNS.get(name);
  if (signs) {
    const [base, ...scripts] = parts();
    return grouped(base) + [...signs].map((sign, index) => sign + grouped(scripts[index])).join("");
  }
  if (NAMED.includes(name)) return `${attributes.notation ?? name}(${parts().join(", ")})`;
  switch (name) {
    case "sup":
    case "sub":
      return (name === "sup" ? "^" : "_") + grouped(row(true).trim());
    case "msqrt":
      return `√(${row(true).trim()})`;
    case "mfrac": {
      // A binomial coefficient brings its own parentheses.
      if (/^0[a-z]*$/.test(attributes.linethickness ?? "")) return parts().map(grouped).join(" choose ");
      const fraction = parts().map(grouped).join("/");
      return isAlone ? fraction : `(${fraction})`;
    }
    case "mroot":
      return `${parts().map(grouped).join("^(1/")})`;
    case "mfenced":
      return (attributes.open ?? "(") + parts().join(attributes.separators ?? ",") + (attributes.close ?? ")");
    case "mtable":
      return `[${parts().join("; ")}]`;
    case "mtr":
      return parts().join(", ");
    case "mspace":
      return " ";
    default:
      // A script Q is another variable than Q.
      return /^(normal|italic)$/.test(attributes.mathvariant ?? "normal") ? row(isAlone) : `${attributes.mathvariant}(${row(true)})`;
  }
}
