// Copies the formulas of an element's steps into the guide's slots. The copies are children of the element, because
// the styles of KaTeX and MathJax do not reach into its shadow tree.

import { make } from "./markup.js";
import { FORMULAS } from "../figure/formulas.js";

/** @import { Step } from "../../types/page.d.ts" */
/** @import { Formula } from "../figure/formulas.js" */

const SLOT_PREFIX = "bivalent-formula-";

export class FormulaCopies {
  #host;
  #inner;
  /** @type {string | null} the markup of the formulas that were last copied */
  #markup = null;

  /**
   * @param {HTMLElement} host the element with the steps
   * @param {HTMLElement} inner the element with the guide. It differs from `host` if that compares two runs.
   */
  constructor(host, inner) {
    this.#host = host;
    this.#inner = inner;
  }

  /**
   * Gives each formula a slot, and replaces the copies if a formula has changed.
   * @param {Step[]} steps
   */
  update(steps) {
    /** @type {Formula[]} */
    const formulas = steps.flatMap((step) => Object.values(step[FORMULAS]).flat(2));
    formulas.forEach((formula, index) => (formula.slot = SLOT_PREFIX + index));
    const markup = formulas.map(({ source }) => source.outerHTML).join("");
    if (markup === this.#markup && copiesIn(this.#host).length === formulas.length) return;
    this.#markup = markup;
    // An element that a page has restored from its own snapshot has the copies of the original.
    for (const copy of [this.#host, this.#inner].flatMap(copiesIn)) copy.remove();
    for (const { source, slot } of formulas) {
      const copy = make("span", { slot }, source.cloneNode(true));
      for (const el of copy.querySelectorAll("[id],[tabindex]")) for (const name of ["id", "tabindex"]) el.removeAttribute(name);
      this.#host.append(copy);
      if (this.#inner !== this.#host) this.#inner.append(make("slot", { slot, name: slot }));
    }
  }
}

/** @param {Element} el */
const copiesIn = (el) => [...el.children].filter(({ slot }) => slot.startsWith(SLOT_PREFIX));
