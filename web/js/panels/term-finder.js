// Finds the terms of the glossary in a text, in languages with and without spaces between words.

/** @import { Term } from "../../types/page.d.ts" */

/**
 * Returns the forms of a term in lower case.
 * @param {Pick<Term, "name" | "forms">} term
 */
export const words = ({ name, forms }) => [name, ...forms].map((word) => word.toLowerCase());

/** @param {string} word */
function pattern(word) {
  // An East Asian character needs no boundary, even next to a Latin letter or a digit.
  const [before, after] = [/^[\u2e80-\uffff]/.test(word) ? "" : "(?<![\\w-])", /[\u2e80-\uffff]$/.test(word) ? "" : "(?![\\w-])"];
  return before + word.replace(/[^a-z0-9 ]/g, "\\$&") + after;
}

/**
 * Returns an expression that finds whole terms. Of two that begin at one place, it finds the longer.
 * @param {Pick<Term, "name" | "forms">[]} terms
 */
export function finder(terms) {
  const all = terms.flatMap(words).sort((a, b) => b.length - a.length);
  return new RegExp(all.filter(Boolean).map(pattern).join("|"), "gi");
}
