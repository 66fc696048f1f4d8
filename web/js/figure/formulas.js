// Puts the formulas of an author's page into the texts of a step. element/formula-copies.js fills the slots.

/**
 * A part of a text that stands for an element of the author's page. The slot with the name `slot` shows a copy of it.
 * @typedef {{ start: number, end: number, source: Element, slot?: string }} Formula
 * @typedef {{ caption: Formula[], question: Formula[], answers: Formula[][] }} StepFormulas
 */

/** The key of a step's `StepFormulas`. JSON has no symbols, so a link can neither carry formulas nor supply markup. */
export const FORMULAS = Symbol();

/**
 * Returns a text with a slot for each formula. An empty slot shows the formula's text.
 * @param {string} text
 * @param {Formula[]} [formulas]
 * @param {number} [offset] the position of `text` in the whole text that the formulas refer to
 */
export function withFormulas(text, formulas = [], offset = 0) {
  const nodes = new DocumentFragment();
  let done = 0;
  for (const formula of formulas) {
    const [start, end] = [formula.start - offset, formula.end - offset];
    if (start < 0 || end > text.length) continue;
    const slot = Object.assign(document.createElement("slot"), { name: formula.slot, textContent: text.slice(start, end) });
    nodes.append(text.slice(done, start), slot);
    done = end;
  }
  nodes.append(text.slice(done));
  return nodes;
}
