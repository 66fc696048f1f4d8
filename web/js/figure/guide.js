// The guide of a figure: the reader's position among the steps of an example or of a story, and the moves between them.

import { Caption } from "./caption.js";
import { Commentary } from "./commentary.js";
import { storyKeys } from "./fragment.js";
import { showMoment, showPanes } from "./guide-picture.js";
import { addedPane, changedControls, followingStep, OPENING, panesOf, playStart, recognizedStep, stepAt } from "./guide-steps.js";
import { linkedStep } from "./place.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** The longest time for which a step plays, in milliseconds. A step in a page's frame plays from its own start. */
const STEP_DURATION = { plain: 3500, framed: 6000 };

/** @import { Example, Step, Story } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * An example, or an author's story. A story has no opening moment and ends without a task. Its
 * `byline` says who wrote it, and may be empty. `tag` is the language of its captions.
 * @typedef {Example & { story?: Story, byline?: string, tag?: string }} Guided
 */

/**
 * - `shown`: the figure shows the run of the current step.
 * - `changed`: the reader is still in the step, but has changed its run. Only a step in a page's frame allows that.
 * - `paused`: the reader has left the step.
 * @typedef {"shown" | "changed" | "paused"} Phase
 */

/** Other scripts call its methods, and never assign its fields. */
export class Guide {
  #figure;
  /** @type {Guided | null} */
  #example = null;
  #index = OPENING;
  /** @type {Phase} */
  #phase = "paused";
  /** @type {string[]} the reader's predictions, by the index of their step; empty for a skipped question */
  #predictions = [];
  /** @type {string[]} */
  #changedControls = [];
  #isScripted = false;
  /** The story as it is written in a link, or "". */
  #storyData = "";
  /** @type {Story | null} the story at the last rendering, which dispatches `story` on the figure if it differs */
  #renderedStory = null;
  /** The caption for a run whose settings have changed the lesson, or "". */
  #explanation = "";
  /** @type {string[]} the highlights of a step in a page's prose, until the reader changes the run or moves the playhead */
  #proseHighlight = [];
  /** @type {import("./guide-frame.js").GuideFrame | null} the layout of the steps, which only a diagram's page has */
  #frame = null;
  /** @type {{ step: Step, time: number } | undefined} the time from which a framed step plays, once its run is computed */
  #start;
  commentary = new Commentary();

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
    this.caption = new Caption(figure, this);
    this.el = this.caption.el;
    this.starter = this.caption.starter;
    figure.addEventListener("report", () => this.#followRun() && this.#render());
  }

  /** The example that is open, or that was open before the reader changed the run. */
  get example() {
    return this.#example;
  }

  /** The index of the current step in `example.steps`. */
  get index() {
    return this.#index;
  }

  /** @returns {Step[]} */
  get #steps() {
    return this.#example?.steps ?? [];
  }

  /** True while the figure shows the run of the current step. */
  get active() {
    return this.#phase === "shown";
  }

  /** @returns {Step | undefined} the current step, unless the reader has left its run */
  get step() {
    return this.active ? this.#steps[this.#index] : undefined;
  }

  /** True if the reader is past the opening, so that playback pauses at each step. */
  get guiding() {
    return this.active && this.#index > OPENING;
  }

  /** True if the reader has interrupted a step, which the main button then resumes. */
  get isPaused() {
    return this.#index > OPENING && this.#phase === "paused";
  }

  /** True while the reader is in a step that has a page's frame, even after a change of its run. */
  get isFramed() {
    return this.#phase !== "paused" && this.#hasFrame(this.#index);
  }

  /** @param {number} index a step of the open example */
  #hasFrame(index) {
    return Boolean(this.#frame) && !this.story && index > OPENING;
  }

  /** True once an author's step is shown, which the diagram's own examples must not replace. */
  get isScripted() {
    return this.#isScripted;
  }

  /** @returns {Story | null} the author's story that is shown, with the links of its steps resolved */
  get story() {
    return this.#example?.story ?? null;
  }

  /** The number of the story's current step, from 1. */
  get storyStep() {
    return Math.max(this.#index, OPENING + 1);
  }

  /** The fragment that opens the shown story at its current step on the diagram's page, or "". */
  get storyFragment() {
    return this.story && this.#storyData ? `#${storyKeys({ data: this.#storyData, step: this.storyStep })}` : "";
  }

  /** The panes of the open example's opening, in link syntax. */
  get openingPanes() {
    return panesOf(this.#steps[OPENING]);
  }

  /** @returns {readonly string[]} the controls that the guide changed on its way to the current step, as highlights */
  get changedControls() {
    return this.#changedControls;
  }

  /** @returns {readonly string[]} */
  get predictions() {
    return this.#predictions;
  }

  /** True if the current step has a question that is still to be answered. */
  get isAsking() {
    return Boolean(this.step?.question) && this.#predictions[this.#index] == null;
  }

  /** True if the caption tells the result, or if a guided step leaves no room for a second sentence. */
  get tellsResult() {
    return this.guiding || this.commentary.tellsResult(this.#figure, Boolean(this.step), Boolean(this.#explanation));
  }

  /** The time after which the playback bar must show no event, because a question is still to be answered. */
  get horizon() {
    const isOpen = this.#steps.some(({ question }, at) => question && at >= this.#index && this.#predictions[at] == null);
    return (this.guiding && isOpen ? this.step?.at : null) ?? Infinity;
  }

  /** True if playback is paused at a step. */
  get waits() {
    return this.guiding && !this.#figure.playing && this.#figure.moment >= (this.step?.at ?? 0);
  }

  /** @returns {[number, number] | null} the part of the run that a framed step plays */
  get span() {
    const { step } = this;
    if (!step || !this.isFramed) return null;
    return [this.#figure.loop.isRunPending ? Math.min(step.from ?? 0, step.at) : this.#startOf(step), step.at];
  }

  /** True if Play repeats what the reader has just seen in a framed step. */
  get offersReplay() {
    const { playing, moment, replay } = this.#figure;
    if (!this.isFramed || playing || replay.isDue) return false;
    return this.step ? moment >= this.step.at : replay.isOffered;
  }

  /** @returns {Step | undefined} the next step, if playback of the current run leads into it */
  get #following() {
    return this.guiding && !this.isFramed ? followingStep(this.#steps, this.#index) : undefined;
  }

  /** @param {import("./guide-frame.js").GuideFrame} frame */
  setFrame(frame) {
    this.#frame = frame;
  }

  // Opening an example or a story

  /**
   * Shows the task, the step or the example that the figure's link belongs to, if there is one. The figure calls this
   * method when it has opened a link, and when the examples have arrived.
   */
  recognize() {
    const figure = this.#figure;
    const { opened, notes, examples } = figure;
    [this.#phase, this.#predictions] = ["paused", []];
    notes?.tasks?.leave();
    const isTask = notes?.tasks?.resume(opened.get("task"));
    const place = this.#frame && linkedStep(examples, opened.get("guide"));
    this.commentary.restore(figure);
    if (isTask) this.#render();
    else if (place) this.#resumeStep(place);
    else this.#recognizeExample();
    // The link's tab takes precedence over that of a highlight.
    if (opened.has("tab")) figure.stage.panes.reveal([]);
  }

  /** @param {{ example: Example, index: number }} place a framed step, whose run the reader may have changed */
  #resumeStep({ example, index }) {
    const figure = this.#figure;
    const { link, at } = example.steps[index];
    [this.#example, this.#index, this.#phase] = [example, index, "changed"];
    if (link === figure.plain && (figure.playback.isDefaultMoment || figure.opening.inheritsMoment)) this.goTo(index);
    const origin = new figure.Player(link);
    figure.controls.setOrigin(at, origin);
    origin.free();
    const tab = figure.opened.get("tab") ?? addedPane(example.steps, index);
    if (tab) figure.stage.panes.open(tab);
    this.#followRun();
    this.#findChangedControls();
    this.#render();
  }

  #recognizeExample() {
    const { playback, touched } = this.#figure;
    const { example, index, match } = recognizedStep(this.#figure, Boolean(this.#frame));
    [this.#example, this.#index, this.#phase] = [example, index, match === "step" ? "shown" : "paused"];
    this.#findChangedControls();
    if (match === "step" && index === OPENING && !touched) playback.startPreview();
    if (match === "run" && playback.isDefaultMoment) this.goTo(OPENING, true);
    else this.#render();
  }

  /** @param {Example} example @param {number} index the step to show */
  openStep(example, index) {
    this.#example = example;
    this.goTo(index);
  }

  /**
   * Starts an author's story.
   * @param {Story} story
   * @param {{ byline: string, tag: string, data: Promise<string>, step: number }} options `data` is the story as it is
   *   written in a link, and `step` is the number of the step to show
   */
  startStory(story, { byline, tag, data, step }) {
    this.#figure.notes?.tasks?.leave();
    if (this.isFramed) this.#figure.stage.panes.open("");
    [this.#isScripted, this.#predictions] = [true, []];
    // The guide's first entry is an opening moment, which a story skips.
    this.#example = { id: "", title: story.title, steps: [story.steps[0], ...story.steps], story, byline, tag };
    this.goTo(step);
    data.then((ready) => {
      this.#storyData = ready;
      this.#figure.notify("storylink");
    });
  }

  /**
   * Shows the moment of an author's step that has no caption in the guide.
   * @param {string} link
   * @param {number} at
   */
  showScriptedMoment(link, at) {
    this.#isScripted = true;
    this.suspend();
    showMoment(this.#figure, link, at);
  }

  // Moving between the steps

  /**
   * Shows a step at once. A framed step then plays.
   * @param {number} index
   * @param {boolean} [keepView] true to stay in the current view, unless the step is framed
   */
  goTo(index, keepView = false) {
    const figure = this.#figure;
    const step = this.#steps[index];
    if (!step) return;
    const [wasFramed, isFramed] = [this.isFramed, this.#hasFrame(index)];
    if (step.link !== figure.plain && !this.story) figure.notes?.edits.keep();
    if (isFramed) this.#frame?.fadeTo(step);
    // Opening another run ends the current step.
    this.#phase = wasFramed && isFramed ? "changed" : "paused";
    showMoment(figure, step.link, step.at);
    if (isFramed || !keepView) figure.stage.lookAt(step.view);
    // Where the panes have tabs, a framed step shows the pane that it adds.
    const added = isFramed ? addedPane(this.#steps, index) : undefined;
    if (added || wasFramed !== isFramed) figure.stage.panes.open(added ?? "");
    if (index === OPENING) figure.playback.startPreview();
    this.#enter(index);
    if (!isFramed) return;
    if (!figure.still) this.replay();
    this.#frame?.scrollIntoView();
  }

  /** @param {number} index the step that the figure has reached */
  #enter(index) {
    if (index < this.#index) this.#predictions.length = index;
    [this.#index, this.#phase] = [index, "shown"];
    this.#findChangedControls();
    this.#figure.notes?.tasks?.leave();
    this.commentary.setSubject("run");
    this.caption.releaseHeight();
    this.#render();
  }

  #findChangedControls() {
    this.#changedControls = this.active && !this.story ? changedControls(this.#figure, this.#steps, this.#index) : [];
  }

  /** Does what the main button says: starts, resumes, continues or ends the guide. */
  next() {
    const figure = this.#figure;
    const [index, following] = [this.#index + 1, this.#following];
    if (this.isFramed && this.isAsking) return this.predict("");
    if (this.isFramed) return this.#steps[index] ? this.goTo(index) : figure.notes?.tasks?.startNext();
    if (!this.guiding && !this.story) figure.notes?.edits.depart("guide");
    if (this.isPaused) return this.goTo(this.#index);
    if (this.#index === OPENING || !this.#steps[index]) return this.#startSteps();
    if (following && !figure.still && !figure.playing) this.#playInto(index);
    else this.goTo(index);
  }

  /** Starts the steps of the open example, or else of the diagram's first example. */
  #startSteps() {
    const [figure, first] = [this.#figure, OPENING + 1];
    if (!this.#steps[first]) this.#example = figure.examples[0] ?? null;
    // A story opens on its first step, which must therefore be a still picture.
    if (!this.#steps[first] || this.story || this.#frame || figure.still) return this.goTo(first);
    this.#phase = "paused";
    showMoment(figure, this.#steps[first].link, 0);
    this.#playInto(first);
  }

  /** @param {number} index a step whose sentence appears while the present run plays up to its moment */
  #playInto(index) {
    const { stage, playback, loop } = this.#figure;
    const { view, at } = this.#steps[index];
    stage.lookAt(view);
    if (stage.isTimeless || playback.moment >= at) return this.goTo(index);
    playback.play();
    playback.pauseAt(at, STEP_DURATION.plain);
    loop.followPlayback();
    this.#enter(index);
  }

  /** Plays a framed step's event again, or the events that lead to the result of its changed run. */
  replay() {
    const { replay, stage, playback } = this.#figure;
    const { step } = this;
    if (!this.isFramed || stage.isTimeless) return;
    if (!step) return replay.playToResult();
    playback.seek(step.at);
    replay.playFrom(() => this.#startOf(step), STEP_DURATION.framed);
  }

  /** @param {Step} step the current step, whose run is computed */
  #startOf(step) {
    if (this.#start?.step !== step) this.#start = { step, time: playStart(this.#figure, this.#steps, this.#index) };
    return this.#start.time;
  }

  /** @param {string} answer the reader's prediction; empty to see the answer without predicting */
  predict(answer) {
    const [step, question] = [this.#index, this.step?.question];
    this.#predictions[step] = answer;
    this.#render();
    this.caption.focusMainButton();
    if (this.#steps[step + 1]) this.next();
    if (question && answer) this.#figure.emit("answer", { step, question: question.text, answer, correct: answer === question.correct });
  }

  /** @param {readonly string[]} predictions the answers that the reader has given earlier in the open example */
  restorePredictions(predictions) {
    this.#predictions = [...predictions];
    this.#render();
  }

  /** @param {boolean} [keepsExample] true to leave a framed step for the example's opening, and not for the run before the guide */
  leave(keepsExample = false) {
    this.#frame?.fadeTo();
    if (keepsExample || !this.#figure.notes?.edits.returnHome()) this.goTo(OPENING);
    this.caption.focusMainButton();
  }

  /** Pauses the guide, because the reader has changed the run or asked for something else. */
  suspend() {
    if (this.isFramed || (this.guiding && !this.story)) showPanes(this.#figure, this.openingPanes);
    [this.#phase, this.#proseHighlight] = ["paused", []];
    this.stopNarrating();
  }

  /** Shows the example's opening again, if the controls of a page have returned to its run. */
  resumeOpening() {
    const { page, playing, plain } = this.#figure;
    const isRestored = this.#index === OPENING && this.#steps[OPENING]?.link === plain;
    if (page && isRestored && !playing && !this.story) this.goTo(OPENING, true);
  }

  /** Forgets the open example, so that the caption describes only the run on the screen. */
  close() {
    this.suspend();
    [this.#example, this.#index] = [null, OPENING];
    this.#render();
  }

  // Following the run and the playhead

  /** Follows the reader's change of the run. A framed step stays, and any other pauses. */
  followChange() {
    if (!this.isFramed) return this.suspend();
    this.#followRun();
    this.stopNarrating();
  }

  /** Lets a framed step's caption apply only to its own run, up to its moment. Returns true if the caption must change. */
  #followRun() {
    if (!this.isFramed) return false;
    const [before, { link, at }] = [this.#phase, this.#steps[this.#index]];
    this.#phase = this.#figure.plain === link && this.#figure.moment <= at ? "shown" : "changed";
    return this.#phase !== before;
  }

  /** @param {number} now the time of the playhead. Returns the time at which playback must pause, or null if it may go on. */
  stopAfter(now) {
    return (this.guiding ? [this.step?.at, this.#following?.at].find((at) => at != null && at > now) : null) ?? null;
  }

  /** @param {number} now the time of a playhead that is played or dragged, with which the caption keeps in step */
  followPlayhead(now) {
    const index = this.guiding && !this.isFramed ? stepAt(this.#steps, this.#index, now) : this.#index;
    if (index === this.#index) return;
    this.#figure.stage.lookAt(this.#steps[index].view);
    this.#enter(index);
  }

  // The caption outside the steps

  /** @param {string} explanation the sentences that replace the usage hint, or "" */
  explain(explanation) {
    this.#explanation = explanation;
    if (!this.step) this.#render();
  }

  /** @param {string} sentence the narration at the playhead, which is shown while no step is */
  narrate(sentence) {
    const figure = this.#figure;
    if (!this.commentary.follow(figure, sentence) || this.guiding) return;
    this.caption.keepHeight();
    this.#render();
    // An embedded figure may hide its caption.
    if (this.commentary.isNarrating && !figure.page && !figure.cycle && !this.el.offsetParent) figure.voice.narrate(sentence);
  }

  /** Makes the caption narrate the playhead, because the reader has moved it. */
  startNarrating() {
    if (this.#proseHighlight.length) this.highlight([]);
    this.commentary.setSubject("moment");
  }

  /** Makes the caption describe the whole run again. */
  stopNarrating() {
    this.commentary.setSubject("run");
    this.#render();
  }

  /** @param {string[]} items the items to highlight while the guide shows no step of its own */
  highlight(items) {
    this.#proseHighlight = items;
    this.#showHighlights();
  }

  #showHighlights() {
    const items = this.step ? [...this.step.highlight, ...this.#changedControls] : this.#proseHighlight;
    const targets = items.map((item) => (/^(result$|control:)/.test(item) ? item : `focus:${item}`));
    this.#figure.highlights.set("guide", targets);
  }

  /** Updates the caption, the frame and the highlights. */
  #render() {
    const figure = this.#figure;
    // A caption that changes its height under a pressed pointer would move the click's target.
    figure.controls.free(() => {
      figure.useLanguage();
      const isPaused = this.#index > OPENING && !this.isFramed;
      const remark = this.#explanation || (isPaused ? sentences(tr("The guide is paused."), figure.entry.hint) : "");
      this.caption.render(remark, Boolean(this.#explanation), () => this.#frame?.render());
    });
    if (this.story !== this.#renderedStory) {
      this.#renderedStory = this.story;
      figure.notify("story");
    }
    figure.transport.moments.conceal(this.horizon);
    this.#showHighlights();
    figure.notes?.showOpen(this.active ? this.#example : null);
  }
}
