// Makes the controls that a picture draws act like their copies in the side panel, on a diagram's own page.

import { choicesFor } from "./choices.js";
import { Link } from "../link.js";

/** @import { Choice } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class PictureControls {
  #figure;

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
    /** The ids of the parameters that the main picture sets. */
    this.ids = figure.page ? figure.entry.pictured : [];
    if (this.ids.length) figure.addEventListener("report", () => this.#showStates());
  }

  /**
   * Returns the row and the value that an action sets, if it sets one of these parameters and nothing else.
   * @param {Choice["action"] | undefined} action
   */
  #settingOf(action) {
    const pairs = action?.kind === "set" ? Link.of("", action.code).entries : [];
    if (pairs.length !== 1 || !this.ids.includes(pairs[0][0])) return null;
    const [[id, value]] = pairs;
    const row = this.#figure.controls.rows.find(({ spec }) => spec.id === id);
    return row && { row, value };
  }

  /**
   * Performs an action as the panel's control would. Returns false if it belongs to no such control.
   * @param {Choice["action"]} action
   */
  perform(action) {
    const setting = this.#settingOf(action);
    if (!setting) return false;
    const { row, value } = setting;
    this.#figure.controls.set(row, value);
    // The row's own warning may be folded away.
    if (row.error.textContent) this.#figure.status(row.error.textContent);
    return true;
  }

  /** Gives the picture's buttons the highlight ids and the states of their controls. */
  #showStates() {
    const figure = this.#figure;
    const { stage, controls, highlights } = figure;
    for (const [target, el] of stage.hits.kept ?? []) {
      if (!("setting" in el)) el.setting = this.#settingOf(choicesFor(figure, target).find(({ direct }) => direct)?.action);
      if (!el.setting) continue;
      const { row, value } = el.setting;
      el.dataset.see = row.el.dataset.see;
      el.classList.toggle("lit", highlights.of("guide").includes(el.dataset.see));
      // The label of a switch already gives its state.
      if (row.spec.kind === "choice") el.setAttribute("aria-pressed", controls.values[controls.rows.indexOf(row)].text === value);
    }
  }
}
