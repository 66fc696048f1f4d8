// The frame of a diagram's own guide on its page. A row of steps replaces the tabs, the side panel is gone, and each step
// plays its event. A reader who changes the run stays in the step, whose caption then gives way to that of the run.

import { crossfade } from "./crossfade.js";
import { OPENING } from "./guide.js";
import { button, h, show } from "./shell.js";
import { StepRow } from "./step-row.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** The longest time for which a step plays, in milliseconds. */
const STEP_DURATION = 6000;

/** @import { Step } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */
/** @import { GuideSteps } from "./guide-steps.js" */

export class GuideFrame {
  #figure;
  #guide;
  #steps;
  #row;
  #reset;
  /** The result and the button that resets the step, beside the caption. */
  #result;
  /** @type {Step | undefined} the step for which the elements are arranged */
  #arranged;
  /** @type {{ step: Step, time: number } | undefined} the time from which a step plays, once its run is computed */
  #start;

  /** @param {Figure} figure @param {GuideSteps} steps */
  constructor(figure, steps) {
    this.#figure = figure;
    this.#guide = figure.guide;
    this.#steps = steps;
    this.#row = new StepRow(
      (index) => this.play(index),
      () => this.leave(),
    );
    this.#reset = button(tr("Reset the step"), () => this.#resetStep(), null, "button.link");
    this.#result = h("div.step-result", {}, this.#reset);
    figure.addEventListener("report", () => this.follow() && this.#guide.render());
  }

  /** @returns {Step | undefined} the reader's step, even if the figure no longer shows its run */
  get step() {
    const { isFramed, example, index } = this.#guide;
    return isFramed ? example?.steps[index] : undefined;
  }

  /** @returns {[number, number] | null} the part of the run that the time slider covers, or null for the whole run */
  get span() {
    const { step } = this;
    if (!step || !this.#guide.active) return null;
    return [this.#figure.loop.isRunPending ? Math.min(step.from ?? 0, step.at) : this.#startOf(step), step.at];
  }

  /** True if Play repeats what the reader has just seen. */
  get offersReplay() {
    const { playing, moment, replay } = this.#figure;
    if (!this.step || playing || replay.isDue) return false;
    return this.#guide.active ? moment >= this.step.at : replay.isOffered;
  }

  /** The text of the main button. */
  get label() {
    const { example, index } = this.#guide;
    if (this.#isAsking) return tr("Show me");
    return example?.steps[index + 1] ? tr("Next", {}, "step") : tr("Try it yourself");
  }

  get #isAsking() {
    const { step, predictions, index } = this.#guide;
    return Boolean(step?.question) && predictions[index] == null;
  }

  /**
   * Returns the id of the pane that a step adds to those of the step before it, if there is one.
   * @param {number} index
   */
  addedPane(index) {
    const links = [index - 1, index].map((at) => new Link(this.#guide.example?.steps[at]?.link ?? ""));
    const [earlier, own] = links.map((link) => link.get("panes")?.split(",") ?? []);
    return own.find((id) => !earlier.includes(id));
  }

  /** @param {number} index the step to show and to play */
  play(index) {
    const figure = this.#figure;
    const step = this.#guide.example?.steps[index];
    if (!step) return;
    const view = figure.stage.tabs.indexOf(step.view) ?? 0;
    if (new Link(step.link).get("panes") !== new Link(figure.plain).get("panes") || view !== figure.stage.view) crossfade(figure);
    this.#guide.active = false;
    this.#steps.showMoment(step.link, step.at);
    figure.stage.look(view);
    // Where the panes have tabs, the step shows the pane that it adds.
    const added = this.addedPane(index);
    if (added || !this.#guide.isFramed) figure.stage.panes.open(added ?? "");
    this.#steps.enter(index);
    if (!figure.still) this.replay();
    this.#scrollIntoView();
  }

  /** Plays the step's event again, or the events that lead to the result of a changed run. */
  replay() {
    const { replay, stage } = this.#figure;
    const { step } = this;
    if (!step || stage.isTimeless) return;
    if (!this.#guide.active) return replay.playToResult();
    this.#figure.playback.seek(step.at);
    replay.playFrom(() => this.#startOf(step), STEP_DURATION);
  }

  /** Does what the main button says. */
  next() {
    const { example, index } = this.#guide;
    if (this.#isAsking) this.#steps.predict("");
    else if (example?.steps[index + 1]) this.play(index + 1);
    else this.#figure.notes?.tasks?.startNext();
  }

  /** Returns to the example's opening, with the whole diagram. */
  leave() {
    crossfade(this.#figure);
    this.#steps.goTo(OPENING);
    this.#guide.starter.focus({ preventScroll: true });
  }

  /** Lets the step's caption apply only to its own run, up to its moment. Returns true if the caption must change. */
  follow() {
    const { step } = this;
    const { plain, moment } = this.#figure;
    if (!step) return false;
    const wasActive = this.#guide.active;
    this.#guide.active = plain === step.link && moment <= step.at;
    return this.#guide.active !== wasActive;
  }

  /** Puts up the frame, updates it or takes it down. */
  render() {
    const { step } = this;
    const { example, index, active, starter } = this.#guide;
    if (step !== this.#arranged) this.#arrange(step);
    starter.classList.toggle("skips", Boolean(step) && this.#isAsking);
    if (!step || !example) return;
    this.#row.show(example, index);
    // A guide without names was written for a page with its side panel, so any of its steps may rely on the result.
    show(this.#result, !active || !step.title || step.highlight.includes("result"));
    show(this.#reset, !active);
  }

  /** @param {Step | undefined} step the step whose control to show, or none to give the side panel its parts back */
  #arrange(step) {
    const { root, stage, side, controls, panel, notes } = this.#figure;
    const [wasOpen, { el, starter, example }] = [Boolean(this.#arranged), this.#guide];
    this.#arranged = step;
    root.classList.toggle("explaining", Boolean(step));
    root.classList.toggle("paned", Boolean(step && example?.steps.some(({ link }) => new Link(link).has("panes"))));
    if (step || !notes?.tasks?.isActive) controls.arrange(step && this.#controlsOf(step));
    if (!step) {
      for (const part of [this.#row.el, this.#result]) part.remove();
      side.prepend(panel.headline.el, controls.el);
      el.style.minHeight = "";
    } else if (!wasOpen) {
      stage.pin.prepend(this.#row.el);
      this.#result.prepend(panel.headline.el);
      el.append(this.#result);
      starter.before(controls.el);
    }
  }

  /**
   * Returns the id of the step's one control, if it has one.
   * @param {Step} step
   */
  #controlsOf({ control, highlight, title, view }) {
    if (control) return [control];
    const named = [...highlight, ...(title ? [] : this.#steps.changed)].flatMap((item) => item.match(/^control:(.*)/)?.[1] ?? []);
    const drawn = view ? [] : this.#figure.controls.pictured.ids;
    return named.slice(0, 1).filter((id) => !drawn.includes(id));
  }

  /** @param {Step} step the current step, whose run is computed */
  #startOf(step) {
    if (this.#start?.step === step) return this.#start.time;
    const { example, index } = this.#guide;
    const before = index > OPENING + 1 ? example?.steps[index - 1] : undefined;
    const continues = before && new Link(before.link).without("panes").equals(new Link(step.link).without("panes"));
    const starts = [continues ? before.at : Infinity, this.#figure.call("episode_start") ?? 0];
    const time = Math.min(step.from ?? starts.find((start) => start < step.at) ?? 0, step.at);
    this.#start = { step, time };
    return time;
  }

  #resetStep() {
    this.#guide.starter.focus({ preventScroll: true });
    this.play(this.#guide.index);
  }

  /** Scrolls the page as little as possible, so that the whole step is on the screen, or at least its beginning. */
  #scrollIntoView() {
    const { root, still } = this.#figure;
    const { top, bottom } = root.querySelector(".plate")?.getBoundingClientRect() ?? new DOMRect();
    const distance = Math.min(top, Math.max(0, bottom - innerHeight));
    if (Math.abs(distance) >= 1) scrollBy({ top: distance, behavior: still ? "auto" : "smooth" });
  }
}
