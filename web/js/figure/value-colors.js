// Shows the values in a caption as chips, in the colours that they have in the picture.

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

  /**
   * @param {HTMLElement} caption
   * @param {AbortSignal} signal the end of the figure
   */
  constructor(caption, signal) {
    this.#caption = caption;
    const changes = new MutationObserver(() => this.#mark());
    changes.observe(caption, { childList: true, characterData: true, subtree: true });
    signal.addEventListener("abort", () => changes.disconnect());
  }

  /** @param {Values} values */
  show(values) {
    if (JSON.stringify(values) === JSON.stringify(this.#values)) return;
    this.#values = values;
    this.#mark();
  }

  #mark() {
    const values = this.#values;
    for (const { text } of values) this.#wrap(text);
    // A value that loses its colour keeps its element, so that a screen reader does not read the caption again.
    for (const chip of this.#caption.querySelectorAll("[data-value]")) {
      const role = values.findLast(({ text }) => text === chip.textContent)?.role ?? "";
      if (chip.getAttribute("data-value") !== role) chip.setAttribute("data-value", role);
    }
  }

  /** @param {string} value the text whose occurrences each get an element, unless they have one */
  #wrap(value) {
    const texts = document.createTreeWalker(this.#caption, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const node = /** @type {Text} */ (texts.currentNode);
      if (node.parentElement?.closest("[data-value]")) continue;
      for (const start of occurrences(node.data, value).reverse()) {
        const [range, chip] = [new Range(), document.createElement("span")];
        chip.dataset.value = "";
        range.setStart(node, start);
        range.setEnd(node, start + value.length);
        range.surroundContents(chip);
      }
    }
  }
}
