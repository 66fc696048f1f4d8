// The caption under the picture, and the state of the guide. guide-steps.js leads through the steps.

import { Commentary } from "./commentary.js";
import { assign, button, content, h, isRepeatedClick, onFirstClick, show, text } from "./dom.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** The index of an example's opening moment. Its guided steps follow. */
export const OPENING = 0;

/** @import { Example, Step, Story } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * An example, or an author's story. A story has no opening moment and ends without a task. Its
 * `byline` says who wrote it, and may be empty. `tag` is the language of its captions.
 * @typedef {Example & { story?: Story, byline?: string, tag?: string }} Guided
 */

export class Guide {
  /** @type {Guided | null} the example that is open, or that was open before the reader changed the run */
  example = null;
  /** The index of the current step in `example.steps`. */
  index = OPENING;
  /** True while the figure shows the run of the current step. */
  active = false;
  /** True while the reader is in a step of a page's own guide, even after a change of its run. */
  isFramed = false;
  /** @type {import("./guide-frame.js").GuideFrame | null} the frame of that guide, which only a diagram's page has */
  frame = null;
  /** @type {string[]} the reader's predictions, by the index of their step; empty for a skipped question */
  predictions = [];
  /** @type {((el: HTMLElement) => void) | null} called after the caption has changed, unless it narrates */
  onWords = null;
  /** @type {import("./guide-steps.js").GuideSteps | null} null until there is an example or a story */
  steps = null;
  /** @type {Story | null} the story at the last call of `render`, which dispatches `story` on the figure if it differs */
  #renderedStory = null;
  /** The caption for a run whose settings have changed the lesson, or "". */
  #explanation = "";
  commentary = new Commentary();
  /** @type {string[]} the highlights of a step in a page's prose, until the reader changes the run or moves the playhead */
  #proseHighlight = [];

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.words = h("p.serif", { role: "status" }, figure.caption);
    this.outcome = h("p.outcome", { role: "status", hidden: true });
    this.byline = h("p.byline", { hidden: true });
    this.asked = h("b", { hidden: true });
    this.answers = h("div.answers", { role: "group", hidden: true });
    this.count = h("small");
    this.back = button(tr("Back", {}, "step"), () => this.steps?.goTo(this.index - 1));
    this.forward = button(tr("Next", {}, "step"), () => this.steps?.next(), null, "button.go");
    this.skip = button(
      tr("Show me"),
      onFirstClick(() => this.steps?.predict("")),
    );
    /** The button beside the playback bar that starts or resumes a diagram's guide, and continues it on a page. */
    this.starter = button(this.startLabel, (event) => this.#continue(event), null, "button.go.guide-me.reserved");
    for (const el of [this.back, this.skip, this.forward]) el.hidden = true;
    this.el = h(
      "div.caption",
      { role: "group", "aria-label": tr("Guide", {}, "noun") },
      h("div.words", {}, this.byline, this.outcome, this.words, " ", this.asked),
      this.answers,
      h("div.steps", {}, this.back, this.count, this.skip, this.forward),
    );
  }

  /** True once an author's step is shown, which the diagram's own examples must not replace. */
  get isScripted() {
    return Boolean(this.steps?.isScripted);
  }

  /** @returns {Story | null} the author's story that is shown, with the links of its steps resolved */
  get story() {
    return this.example?.story ?? null;
  }

  /** The number of the story's current step, from 1. */
  get storyStep() {
    return Math.max(this.index, OPENING + 1);
  }

  /** @returns {Step | undefined} the current step, unless the reader has left its run */
  get step() {
    return this.active ? this.example?.steps[this.index] : undefined;
  }

  /** True if the reader is past the opening, so that playback pauses at each step. */
  get guiding() {
    return this.active && this.index > OPENING;
  }

  /** The text of the button that starts the guide of the open example, or else of the first example. */
  get startLabel() {
    const { page, examples } = this.figure;
    const count = ([this.example, examples[0]].find((it) => it?.steps[OPENING + 1])?.steps.length ?? 1) - 1;
    return page ? tr(["Explain it in {count} step", "Explain it in {count} steps"], { count }) : tr("Guide me");
  }

  /** True if the caption tells the result, or if a guided step leaves no room for a second sentence. */
  get tellsResult() {
    return this.guiding || this.commentary.tellsResult(this.figure, Boolean(this.step), Boolean(this.#explanation));
  }

  /** The time after which the playback bar must show no event, because a question is still to be answered. */
  get horizon() {
    const { index, predictions } = this;
    const isOpen = this.example?.steps.some(({ question }, at) => question && at >= index && predictions[at] == null);
    return (this.guiding && isOpen ? this.step?.at : null) ?? Infinity;
  }

  /** True if playback is paused at a step. */
  get waits() {
    return this.guiding && !this.figure.playing && this.figure.moment >= (this.step?.at ?? 0);
  }

  /** @param {MouseEvent} click a click on the main button. A double click must not skip the question that its first half has opened. */
  #continue(click) {
    if (!isRepeatedClick(click) || this.answers.hidden) this.steps?.next();
  }

  /** @param {Guide["frame"]} frame */
  setFrame(frame) {
    this.frame = frame;
  }

  /** Shows the example that the figure's link belongs to, if there is one. */
  recognize() {
    if (this.steps) return this.steps.recognize();
    this.commentary.restore(this.figure);
    this.render();
  }

  /** @param {string} explanation the sentences that replace the usage hint, or "" */
  explain(explanation) {
    this.#explanation = explanation;
    if (!this.step) this.render();
  }

  /** @param {string} sentence the narration at the playhead, which is shown while no step is */
  narrate(sentence) {
    const { figure } = this;
    if (!this.commentary.follow(figure, sentence) || this.guiding) return;
    this.keepHeight();
    this.render();
    // An embedded figure may hide its caption.
    if (this.commentary.isNarrating && !figure.page && !figure.cycle && !this.el.offsetParent) figure.voice.narrate(sentence);
  }

  /** Makes the caption narrate the playhead, because the reader has moved it. */
  startNarrating() {
    if (this.#proseHighlight.length) this.highlight([]);
    this.commentary.setSubject("moment");
  }

  /** Keeps a narrating caption from shrinking, so that the controls below it stay in place. */
  keepHeight() {
    if (this.commentary.isNarrating && !this.guiding) this.el.style.minHeight ||= `${this.el.offsetHeight}px`;
  }

  /** Makes the caption describe the whole run again, after a replay. */
  stopNarrating() {
    this.commentary.setSubject("run");
    this.render();
  }

  /** Makes the caption describe the view whose tab the reader has opened. */
  describeView() {
    this.commentary.setSubject("view");
  }

  /** Follows the reader's change of the run. A page's guide stays in its step, and any other guide pauses. */
  followChange() {
    if (!this.isFramed) return this.suspend();
    this.frame?.follow();
    this.stopNarrating();
  }

  /** Pauses the guide, because the reader has changed the run or asked for something else. */
  suspend() {
    if (this.isFramed || (this.guiding && !this.story)) this.steps?.restorePanes();
    this.active = this.isFramed = false;
    this.#proseHighlight = [];
    this.commentary.setSubject("run");
    this.render();
  }

  /** Shows the example's opening again, if the controls of a page have returned to its run. */
  resumeOpening() {
    const { page, playing, plain } = this.figure;
    const isRestored = this.index === OPENING && this.example?.steps[OPENING].link === plain;
    if (page && isRestored && !playing && !this.story) this.steps?.goTo(OPENING, true);
  }

  /** Forgets the open example, so that the caption describes only the run on the screen. */
  close() {
    this.suspend();
    this.example = null;
    this.index = OPENING;
    this.render();
  }

  /** Updates the caption, the buttons and the highlights. */
  render() {
    // A caption that changes its height under a pressed pointer would move the click's target.
    this.figure.controls.free(() => {
      this.figure.useLanguage();
      const focused = this.el.matches(":focus-within") || this.starter.matches(":focus");
      if (this.step) this.steps?.renderStep(this.step);
      else this.renderIdle();
      this.frame?.render();
      for (const el of [this.words, this.asked, this.answers]) assign(el, "lang", this.steps?.captionTag ?? this.figure.root.lang);
      this.figure.root.classList.toggle("guiding", this.guiding || this.isFramed);
      this.figure.root.classList.toggle("asking", !this.answers.hidden);
      const heading = this.example?.byline ?? "";
      text(this.byline, heading);
      show(this.byline, Boolean(heading));
      if (focused && !this.el.querySelector(":focus:not([hidden],[hidden] *)"))
        [this.starter, this.answers.hidden ? this.forward : this.answers.firstChild]
          .find((el) => !el.hidden)
          ?.focus({ preventScroll: true });
      if (this.guiding || !this.commentary.isNarrating) this.onWords?.(this.el);
    });
    if (this.story !== this.#renderedStory) {
      this.#renderedStory = this.story;
      this.figure.notify("story");
    }
    this.figure.transport.moments.conceal(this.horizon);
    this.#showHighlights();
    this.figure.notes?.showOpen(this.active ? this.example : null);
  }

  /** @param {string[]} items the items to highlight while the guide shows no step of its own */
  highlight(items) {
    this.#proseHighlight = items;
    this.#showHighlights();
  }

  #showHighlights() {
    const items = this.step ? [...this.step.highlight, ...(this.steps?.changed ?? [])] : this.#proseHighlight;
    this.figure.highlights.set(
      "guide",
      items.map((item) => (/^(result$|control:)/.test(item) ? item : `focus:${item}`)),
    );
  }

  renderIdle() {
    const { examples, entry, caption } = this.figure;
    const label = this.index > OPENING ? tr("Resume the guide") : this.startLabel;
    const paused = this.index > OPENING && !this.isFramed ? sentences(tr("The guide is paused."), entry.hint) : "";
    // The opening's caption is known before the examples have arrived.
    const early = examples.length || this.figure.touched ? "" : caption;
    const words = this.commentary.besides(early || this.#explanation || paused) || entry.hint;
    this.fill({ words, label, pending: !examples.length && (Boolean(early) || !this.#explanation) });
  }

  /**
   * Sets the texts, and hides the parts that have none. A `pending` button is invisible, but keeps its place.
   * @param {{ words: string | Node, asked?: string | Node, count?: string, label?: string, pending?: boolean }} texts
   */
  fill({ words, asked = "", count = "", label = "", pending = false }) {
    // A screen reader hears a playback that the reader has started, but not the sentences that a drag of the time slider passes.
    const isUnrequested = this.figure.voice.isMuted || (this.figure.cycle?.repeats && this.figure.playing);
    assign(this.words, "ariaLive", isUnrequested || this.figure.transport.range.matches(":active") ? "off" : "polite");
    content(this.words, words);
    content(this.asked, asked);
    text(this.count, count);
    // A story keeps its buttons in the caption, because an embedded story may have no playback bar.
    const starts = this.isFramed || (!this.guiding && !this.story);
    text(starts ? this.starter : this.forward, (this.isFramed && this.frame?.label) || label);
    show(this.asked, Boolean(asked));
    show(this.forward, Boolean(label) && !starts);
    show(this.starter, starts);
    this.starter.classList.toggle("reserved", pending);
    for (const el of [this.back, this.answers, this.skip, this.outcome]) show(el, false);
  }
}
