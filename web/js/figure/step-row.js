// The row above the picture during a page's guide: a button for each step, and one that leaves the guide.

import { attribute, button, h, show } from "./shell.js";
import { tr } from "../i18n.js";

/** @import { Example } from "../../types/page.d.ts" */

export class StepRow {
  /** @type {Example | undefined} */
  #example;
  #list = h("ol");
  /** The example's title, which says what steps without names are about. */
  #subject = h("p");
  #choose;
  /** Opens the example in the whole diagram, if leaving the guide would show another run. */
  #explore;

  /**
   * @param {(index: number) => void} choose called with the number of the step that the reader selects
   * @param {(keepsExample: boolean) => void} leave
   */
  constructor(choose, leave) {
    this.#choose = choose;
    this.#explore = button("", () => leave(true), null, "button.link.explore-example");
    this.#explore.append(h("span.wide", {}, tr("Explore this example")), h("span.narrow", {}, tr("Explore", {}, "an example")));
    const closer = button("", () => leave(false), null, "button.leave-guide");
    closer.append(h("span.wide", {}, tr("Whole diagram")), h("span.narrow", {}, tr("Close")));
    /** @type {HTMLElement} */
    this.el = h("nav.step-row", { "aria-label": tr("Steps of the guide") }, this.#list, this.#subject, this.#explore, closer);
  }

  /**
   * @param {Example} example
   * @param {number} current the number of the current step, from 1
   * @param {boolean} hasOwnRun true if leaving the guide returns to the reader's own run
   */
  show(example, current, hasOwnRun) {
    if (example !== this.#example) this.#fill(example);
    // The diagram's own guide has named steps, and its example is the page's start.
    show(this.#explore, hasOwnRun && Boolean(this.#subject.textContent));
    [...this.#list.children].forEach((item, index) => attribute(item.firstChild, "aria-current", index + 1 === current ? "step" : "false"));
  }

  /** @param {Example} example */
  #fill(example) {
    this.#example = example;
    const steps = example.steps.slice(1);
    const items = steps.map(({ title }, index) => {
      const [number, total] = [index + 1, steps.length];
      const label = title
        ? tr("Step {number} of {total}: {title}", { number, total, title })
        : tr("Step {number} of {total}", { number, total });
      const parts = [h("i", { "data-number": number }), title ? h("span", {}, title) : null];
      return h("li", {}, h("button", { type: "button", "aria-label": label, onclick: () => this.#choose(number) }, ...parts));
    });
    this.#list.replaceChildren(...items);
    this.#subject.textContent = steps.some(({ title }) => title) ? "" : example.title;
  }
}
