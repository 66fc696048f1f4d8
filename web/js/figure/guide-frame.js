// The layout of a diagram's own guide on its page. A row of steps replaces the tabs, the side panel is gone, and the step's
// one control stands beside Play.

import { crossfade } from "./crossfade.js";
import { button, h, show } from "./shell.js";
import { StepRow } from "./step-row.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Step } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class GuideFrame {
  #figure;
  #row;
  #reset;
  /** The result and the button that resets the step, beside the caption. */
  #result;
  /** @type {Step | undefined} the step for which the elements are arranged */
  #arranged;

  /** @param {Figure} figure */
  constructor(figure) {
    const { guide } = figure;
    this.#figure = figure;
    this.#row = new StepRow(
      (index) => guide.goTo(index),
      (keepsExample) => guide.leave(keepsExample),
    );
    const resetStep = () => {
      guide.caption.focusMainButton();
      guide.goTo(guide.index);
    };
    this.#reset = button(tr("Reset the step"), resetStep, null, "button.link");
    this.#result = h("div.step-result", {}, this.#reset);
  }

  /** @param {Step} [step] the step that is about to replace the picture, or none if the frame goes */
  fadeTo(step) {
    const { stage, plain } = this.#figure;
    const isSame = step && new Link(step.link).get("panes") === new Link(plain).get("panes");
    if (!isSame || (stage.tabs.indexOf(step.view) ?? 0) !== stage.view) crossfade(this.#figure);
  }

  /** Puts up the frame, updates it or takes it down. */
  render() {
    const { example, index, active, isFramed } = this.#figure.guide;
    const step = isFramed ? example?.steps[index] : undefined;
    if (step !== this.#arranged) this.#arrange(step);
    if (!step || !example) return;
    this.#row.show(example, index, Boolean(this.#figure.notes?.edits.hasOwnHome));
    // A guide without names was written for a page with its side panel, so any of its steps may rely on the result.
    show(this.#result, !active || !step.title || step.highlight.includes("result"));
    show(this.#reset, !active);
  }

  /** @param {Step | undefined} step the step whose control to show, or none to give the side panel its parts back */
  #arrange(step) {
    const { root, stage, side, controls, panel, notes, guide } = this.#figure;
    const wasOpen = Boolean(this.#arranged);
    this.#arranged = step;
    root.classList.toggle("explaining", Boolean(step));
    if (step || !notes?.tasks?.isActive) controls.arrange(step && this.#controlsOf(step));
    if (!step) {
      for (const part of [this.#row.el, this.#result]) part.remove();
      side.prepend(panel.headline.el, controls.el);
      guide.caption.releaseHeight();
    } else if (!wasOpen) {
      stage.pin.prepend(this.#row.el);
      this.#result.prepend(panel.headline.el);
      guide.el.append(this.#result);
      guide.starter.before(controls.el);
    }
  }

  /**
   * Returns the id of the step's one control, if it has one.
   * @param {Step} step
   */
  #controlsOf({ control, highlight, title, view }) {
    if (control) return [control];
    const { guide, controls } = this.#figure;
    const named = [...highlight, ...(title ? [] : guide.changedControls)].flatMap((item) => item.match(/^control:(.*)/)?.[1] ?? []);
    const drawn = view ? [] : controls.pictured.ids;
    return named.slice(0, 1).filter((id) => !drawn.includes(id));
  }

  /** Scrolls the page as little as possible, so that the whole step is on the screen, or at least its beginning. */
  scrollIntoView() {
    const { root, still } = this.#figure;
    const { top, bottom } = root.querySelector(".plate")?.getBoundingClientRect() ?? new DOMRect();
    const distance = Math.min(top, Math.max(0, bottom - innerHeight));
    if (Math.abs(distance) >= 1) scrollBy({ top: distance, behavior: still ? "auto" : "smooth" });
  }
}
