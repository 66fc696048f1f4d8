// Reduces a live figure to the parts that the element's attributes select, and reports invalid values.

import { actionNames, namedActions } from "./actions.js";
import { isSmall, wordsOf } from "./attributes.js";

/** @import { Figure } from "../figure/figure.js" */

export class Selection {
  #figure;
  #host;
  /** @type {(() => void)[]} functions that undo the current selection, in the order of the changes */
  #undo = [];

  /** @param {Figure} figure @param {Element} host */
  constructor(figure, host) {
    this.#figure = figure;
    this.#host = host;
  }

  /** Applies the attributes, except `view`, in place of the previous selection. */
  apply() {
    const figure = this.#figure;
    const small = isSmall(this.#host);
    if (!small && !this.#undo.length) return;
    for (const undo of this.#undo.splice(0).reverse()) undo();
    if (small) {
      this.#check();
      this.#selectVerdicts(wordsOf(this.#host, "verdicts"));
      this.#selectActions(wordsOf(this.#host, "actions"));
      this.#selectControls(wordsOf(this.#host, "params") ?? []);
    }
    figure.panel.show(figure.report);
    figure.anew();
  }

  /** @param {string[] | null} ids */
  #selectVerdicts(ids) {
    const { panel } = this.#figure;
    this.#set(panel, "only", ids);
    if (!ids) return;
    panel.headline.el.after(this.#take(panel.chips));
    this.#take(panel.headline.el);
  }

  /** @param {string[] | null} names */
  #selectActions(names) {
    const { stage } = this.#figure;
    if (names) this.#set(stage, "actions", () => namedActions(this.#figure, names));
    if (names && !names.includes("draw")) this.#set(stage.part, "hidden", true);
    stage.deeds.prepend(this.#take(stage.part));
  }

  /** @param {string[]} ids */
  #selectControls(ids) {
    const { controls } = this.#figure;
    const rows = [...new Set(ids)].flatMap((id) => controls.rows.filter(({ spec }) => spec.id === id)).map(({ el }) => this.#take(el));
    const others = [...controls.el.childNodes];
    controls.el.replaceChildren(...rows);
    this.#undo.push(() => controls.el.replaceChildren(...others));
    this.#set(controls.el, "className", `${controls.el.className} params`);
    this.#set(controls.el, "hidden", !rows.length);
  }

  /** Reports the words in the attributes that this diagram does not know. */
  #check() {
    const figure = this.#figure;
    figure.results.update(0);
    const valid = {
      view: figure.stage.tabs.ids,
      params: figure.entry.specs.map(({ id }) => id),
      transport: ["full", "play", "none"],
      verdicts: figure.report.verdicts.map(({ id }) => id),
      actions: actionNames(figure),
    };
    const issues = Object.entries(valid).flatMap(([key, all]) =>
      (wordsOf(this.#host, key) ?? [])
        .filter((word) => !all.includes(word) && !(key === "view" && figure.stage.tabs.retired.has(word)))
        .map((word) => ({ key, message: `unknown value "${word}"; the valid values are ${all.join(", ")}` })),
    );
    if (!issues.length) return;
    figure.notice.show("Some attributes of this figure are invalid:", issues);
    this.#undo.push(() => figure.notice.showIssues(figure.call("issues"), true));
  }

  /**
   * Sets a property until the selection changes.
   * @param {any} object @param {string} key @param {any} value
   */
  #set(object, key, value) {
    const before = object[key];
    object[key] = value;
    this.#undo.push(() => (object[key] = before));
  }

  /**
   * Removes an element from its place until the selection changes, and returns it.
   * @param {HTMLElement} el
   */
  #take(el) {
    const marker = new Comment();
    el.replaceWith(marker);
    this.#undo.push(() => marker.replaceWith(el));
    return el;
  }
}
