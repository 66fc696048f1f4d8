// A button that opens a small panel of further controls.

import { h, onEscape } from "./dom.js";

export class Dropdown {
  #open = new AbortController();

  /**
   * @param {HTMLButtonElement} opener
   * @param {...HTMLElement} content
   */
  constructor(opener, ...content) {
    this.opener = opener;
    /** @type {HTMLElement} */
    this.el = h("div.dropdown", {}, opener, h("div", {}, ...content));
    opener.setAttribute("aria-expanded", "false");
    opener.addEventListener("click", () => (this.#isOpen ? this.close() : this.#show()));
  }

  get #isOpen() {
    return this.opener.getAttribute("aria-expanded") === "true";
  }

  /** Closes the panel. If it has the focus, the focus returns to the button. */
  close() {
    this.#open.abort();
    if (this.el.matches(":focus-within")) this.opener.focus({ preventScroll: true });
    this.opener.setAttribute("aria-expanded", "false");
  }

  /** Opens the panel until the reader presses Escape or uses something outside it. */
  #show() {
    const { el } = this;
    this.#open = new AbortController();
    const options = { capture: true, signal: this.#open.signal };
    this.opener.setAttribute("aria-expanded", "true");
    /** @param {Event} event */
    const leave = (event) => event.composedPath().includes(el) || this.close();
    el.ownerDocument.addEventListener("pointerdown", leave, options);
    // The document does not see the focus move within a shadow tree.
    for (const root of [el.ownerDocument, el.getRootNode()]) root.addEventListener("focusin", leave, options);
    // Safari gives a clicked button no focus, so the key may go to the body.
    const escape = onEscape(() => this.close());
    el.ownerDocument.addEventListener("keydown", escape, options);
  }
}
