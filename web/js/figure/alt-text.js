// Keeps the alt text of a live picture in step with the moment that it shows.

/** The time for which a picture must be unchanged before it is described, in milliseconds. */
const DELAY = 150;

/** @import { Figure } from "./figure.js" */

export class AltText {
  #figure;
  #canvas;
  #timer = 0;
  /** The author's alt text of the figure, or "". */
  #own = "";
  /** @type {string | null} the run, moment and view that the author's text describes, once the figure has opened */
  #ownState = null;
  /** The description of a cycle's outcome, which stands for the picture while it plays. */
  #outcome = "";

  /**
   * @param {Figure} figure
   * @param {HTMLCanvasElement} canvas
   */
  constructor(figure, canvas) {
    this.#figure = figure;
    this.#canvas = canvas;
    figure.addEventListener("report", () => this.#schedule());
    figure.addEventListener("cycle", () => {
      this.#outcome = figure.cycle?.readAt(() => figure.call("alt_text", !figure.cycle?.isBare)) ?? "";
      this.#schedule();
    });
  }

  /** @param {string | null} text an author's description of the picture with which the figure opens */
  setOwn(text) {
    [this.#own, this.#ownState] = [text?.trim() ?? "", null];
    this.#schedule();
  }

  /** Keeps the author's text from a later moment, if a script moves the playhead before the opening is described. */
  leaveOpening() {
    this.#ownState ??= "";
  }

  #schedule() {
    clearTimeout(this.#timer);
    const { playing, working, isChanged, entry } = this.#figure;
    // A description is too slow to make in every frame. The caption narrates a picture that plays.
    if (playing || working) this.#show((!isChanged && this.#own) || this.#outcome || entry.title);
    if (playing) this.#ownState ??= "";
    else this.#timer = setTimeout(() => this.#describe(), DELAY);
  }

  #describe() {
    const figure = this.#figure;
    if (!figure.player || figure.working) return;
    const { step } = figure.guide;
    const state = `${figure.plain} ${figure.moment} ${figure.stage.view}`;
    const ofStep = step?.at === figure.moment && (figure.stage.tabs.indexOf(step.view) ?? 0) === figure.stage.view ? step.alt : "";
    // The author of a cycle describes all of it.
    const ofFigure = (figure.cycle ? !figure.isChanged : (this.#ownState ??= state) === state) ? this.#own : "";
    this.#show(ofStep || ofFigure || figure.call("alt_text", !step?.question && !figure.cycle?.isBare));
  }

  /** @param {string} text */
  #show(text) {
    if (this.#canvas.getAttribute("aria-label") !== text) this.#canvas.setAttribute("aria-label", text);
  }
}
