// Follows which objects of a picture have a menu, so that no button promises a menu that does not open.

import { choicesFor } from "./choices.js";
import { show } from "./dom.js";

/** The time between two updates of a paused and of a playing figure, in milliseconds. Each update asks for every object's menu. */
const [DELAY, PLAYING_DELAY] = [100, 1000];

/** @import { Choice, Hit } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Menus {
  #figure;
  #listButton;
  #timer = 0;
  #updated = -Infinity;

  /**
   * @param {Figure} figure
   * @param {HTMLElement} buttons the element with the buttons over the picture's objects
   * @param {HTMLElement} listButton the button that lists the other objects
   */
  constructor(figure, buttons, listButton) {
    [this.#figure, this.#listButton] = [figure, listButton];
    // A bare figure has none of these buttons.
    if (figure.cycle?.isBare) return;
    figure.addEventListener("report", () => {
      if (!figure.playing || performance.now() - this.#updated > PLAYING_DELAY) this.#timer ||= setTimeout(() => this.#update(), DELAY);
    });
    buttons.addEventListener("focusin", () => this.#update());
  }

  /**
   * Yields each object that has a menu but no tab stop, with the choices of that menu.
   * @returns {Generator<{ hit: Hit, choices: Choice[] }>}
   */
  *withoutTabStop() {
    const figure = this.#figure;
    /** @type {Map<string, Hit>} */
    const byTarget = new Map((figure.call("objects") ?? []).map((hit) => [hit.target, hit]));
    for (const [target, hit] of byTarget) {
      if (figure.stage.hits.kept?.get(target)?.tabIndex === 0) continue;
      const choices = choicesFor(figure, target);
      if (choices.length || figure.notes?.why(target).length) yield { hit, choices };
    }
  }

  #update() {
    const [figure, button] = [this.#figure, this.#listButton];
    clearTimeout(this.#timer);
    [this.#timer, this.#updated] = [0, performance.now()];
    if (!figure.player) return;
    for (const [target, el] of figure.stage.hits.kept ?? []) {
      const popup = this.#opensMenu(target) ? "menu" : null;
      if (el.ariaHasPopup !== popup) el.ariaHasPopup = popup;
    }
    // Messages come and go during playback, and hiding the button would lose its focus or that of its menu.
    if (!button.hidden && (figure.playing || button.matches(":focus") || figure.root.querySelector(":scope>.menu"))) return;
    show(button, !this.withoutTabStop().next().done);
  }

  /** @param {string} target an object, which opens no menu if it has a choice that is made at once */
  #opensMenu(target) {
    const figure = this.#figure;
    const choices = choicesFor(figure, target);
    return !choices.some(({ direct }) => direct) && Boolean(choices.length || figure.notes?.why(target).length);
  }
}
