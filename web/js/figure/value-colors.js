// Gives the values in a caption the colours that they have in the picture.
//
// The colours are CSS custom highlights. They leave the caption's elements unchanged, so a screen reader does not read it again.

/** @import { Report } from "../../types/page.d.ts" */

/** @typedef {NonNullable<Report["values"]>} Values */

/**
 * Returns the start of each occurrence of a value, unless it is part of a longer word or number.
 * @param {string} sentence
 * @param {string} value such as "x = 2"
 * @returns {number[]}
 */
export function occurrences(sentence, value) {
  if (!value) return [];
  const starts = [];
  for (let at = sentence.indexOf(value); at >= 0; at = sentence.indexOf(value, at + value.length)) {
    const isInside = /[A-Za-z\d]$/.test(sentence.slice(0, at)) || /^(?:[A-Za-z]|[.,]?\d)/.test(sentence.slice(at + value.length));
    if (!isInside) starts.push(at);
  }
  return starts;
}

export class ValueColors {
  #caption;
  /** @type {Values} */
  #values = [];
  /** @type {[Set<AbstractRange>, Range][]} this caption's ranges, each with the highlight that all figures share */
  #ranges = [];

  /**
   * @param {HTMLElement} caption
   * @param {AbortSignal} signal the end of the figure
   */
  constructor(caption, signal) {
    this.#caption = caption;
    const changes = new MutationObserver(() => this.show(this.#values));
    changes.observe(caption, { childList: true, characterData: true, subtree: true });
    signal.addEventListener("abort", () => {
      changes.disconnect();
      this.show([]);
    });
  }

  /** @param {Values} values */
  show(values) {
    this.#values = values;
    for (const [highlight, range] of this.#ranges.splice(0)) highlight.delete(range);
    /** @type {any} absent in older browsers, whose captions stay black */
    const { highlights } = CSS;
    if (!highlights || !values.length) return;
    const texts = document.createTreeWalker(this.#caption, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      for (const { text, role } of values) {
        const name = `bivalent-${role}`;
        if (!highlights.has(name)) highlights.set(name, new Highlight());
        for (const start of occurrences(texts.currentNode.textContent ?? "", text)) {
          const range = new Range();
          range.setStart(texts.currentNode, start);
          range.setEnd(texts.currentNode, start + text.length);
          this.#ranges.push([highlights.get(name).add(range), range]);
        }
      }
    }
  }
}
