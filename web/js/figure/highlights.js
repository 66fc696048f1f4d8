// The highlighted targets of a figure, in its picture and among its controls and results.

/** @import { Figure } from "./figure.js" */

export class Highlights {
  #figure;
  /** @type {Record<string, string[]>} the targets, by the feature that highlights them */
  #targets = {};

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
  }

  /** @param {string} feature */
  of(feature) {
    return this.#targets[feature] ?? [];
  }

  /**
   * Replaces the targets that one feature highlights.
   * @param {string} feature
   * @param {string[]} targets
   */
  set(feature, targets) {
    if (!targets.length && !this.of(feature).length) return;
    const isNew = String(targets) !== String(this.of(feature));
    this.#targets[feature] = targets;
    // An author's step or word may be about an object behind a tab.
    if (isNew && ["guide", "words"].includes(feature))
      this.#figure.stage.panes.reveal(targets.map((target) => target.replace(/^focus:/, "")));
    const all = Object.values(this.#targets).flat();
    this.#figure.call("light", all);
    /** @type {NodeListOf<HTMLElement>} */
    const parts = this.#figure.root.querySelectorAll("[data-see]");
    for (const part of parts) part.classList.toggle("lit", all.includes(part.dataset.see ?? ""));
    this.#figure.changed();
  }
}
