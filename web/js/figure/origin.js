// The *origin* of a figure is the run that it opened last: an example, a step of a guide or a story, or a link.
// The controls return to the origin's settings, because the parameters' defaults may not suit its interventions.

/** @import { Player, Value } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Origin {
  #link;
  #moment;
  /** @type {Value[]} */
  #values;

  /**
   * @param {Player} player a player that has just opened the run
   * @param {number | null} moment the time at which the run opened, if it has one
   */
  constructor(player, moment) {
    this.#link = player.link(false);
    this.#values = player.values();
    this.#moment = moment;
  }

  get link() {
    return this.#link;
  }

  get moment() {
    return this.#moment;
  }

  /**
   * Returns true if a setting differs from the origin's.
   * @param {Value[]} values the current settings, in the schema's order
   */
  differsFrom(values) {
    return values.some(({ text }, index) => text !== this.#values[index].text);
  }

  /**
   * Returns the value to which one control returns. A parameter that the origin does not set has its default,
   * which may depend on the other settings.
   * @param {Value[]} values the current settings, in the schema's order
   * @param {number} index the parameter's position
   */
  valueFor(values, index) {
    const { text, default: usual } = this.#values[index];
    return text === usual ? values[index].default : text;
  }

  /**
   * Opens the origin again. Setting each parameter would not do, because a control may have moved the interventions.
   * @param {Figure} figure
   */
  restore(figure) {
    const { guide } = figure;
    figure.notes?.edits.keep();
    figure.notice.showLimit(null);
    // Showing a step would end a task, and would pause a figure that repeats.
    const isStep = guide.example?.steps[guide.index]?.link === this.#link && !figure.notes?.tasks?.isActive && !figure.cycle;
    if (isStep) return guide.goTo(guide.index, true);
    const moment = this.#moment ?? figure.moment;
    if (!figure.load(this.#link)) return;
    figure.stage.frame();
    figure.rerun(moment);
  }
}
