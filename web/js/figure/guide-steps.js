// Leads through the steps of an example or of a story. This script loads with a diagram's texts or with a story,
// because a guide has no steps before that.

import { FORMULAS, withFormulas } from "./formulas.js";
import { OPENING } from "./guide.js";
import { button, content, h, linkedStep, onFirstClick, show, storyKeys } from "./shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** The longest time that playback takes from one step to the next, in milliseconds. */
const STEP_DURATION = 3500;

/** @import { Example, Question, Span, Step, Story } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * Returns the steps of a figure's guide, which the first call creates.
 * @param {Figure} figure
 */
export const guideSteps = (figure) => (figure.guide.steps ??= new GuideSteps(figure));

export class GuideSteps {
  /** True once an author's step is shown, which the diagram's own examples must not replace. */
  isScripted = false;
  /** The story as it is written in a link, or "". */
  #storyData = "";
  /** @type {string[]} the controls that the guide changed on its way to the current step */
  changed = [];

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.guide = figure.guide;
  }

  /** The fragment that opens the shown story at its current step on the diagram's page, or "". */
  get storyFragment() {
    const { story, storyStep } = this.guide;
    return story && this.#storyData ? `#${storyKeys({ data: this.#storyData, step: storyStep })}` : "";
  }

  /** The language of the current step's texts. Only the site's own languages have translated lessons. */
  get captionTag() {
    const { language, root } = this.figure;
    return this.guide.guiding ? (this.guide.example?.tag ?? (language?.folder ? root.lang : "en")) : root.lang;
  }

  /** The panes of the open example's opening, in link syntax. */
  get ownPanes() {
    return new Link(this.guide.example?.steps[OPENING].link ?? "").get("panes") ?? "";
  }

  /** Gives the picture the example's own panes in place of a step's, because the reader leaves the guide. */
  restorePanes() {
    const { figure, ownPanes } = this;
    figure.stage.panes.open("");
    if ((new Link(figure.plain).get("panes") ?? "") === ownPanes) return;
    figure.call("set_panes", ownPanes);
    figure.known();
    figure.stage.frame();
    figure.loop.reportSoon();
  }

  /**
   * Returns true if a step of the open example has the frame of a page's guide.
   * @param {number} index
   */
  #isFramed(index) {
    return Boolean(this.guide.frame) && !this.guide.story && index > OPENING;
  }

  /**
   * Shows the task, the step or the example that the figure's link belongs to, if there is one. The figure calls this
   * method when it has opened a link, and when the examples have arrived.
   */
  recognize() {
    const { figure, guide } = this;
    const { opened, notes, examples } = figure;
    guide.active = guide.isFramed = false;
    guide.predictions = [];
    notes?.tasks?.leave();
    const isTask = notes?.tasks?.resume(opened.get("task"));
    const place = guide.frame && linkedStep(examples, opened.get("guide"));
    guide.commentary.restore(figure);
    if (isTask) guide.render();
    else if (place) this.#resumeStep(place);
    else this.#recognizeExample();
    // The link's tab takes precedence over that of a highlight.
    if (opened.has("tab")) figure.stage.panes.reveal([]);
  }

  /** @param {{ example: Example, index: number }} place a step of a page's guide, whose run the reader may have changed */
  #resumeStep({ example, index }) {
    const { figure, guide } = this;
    const { link, at } = example.steps[index];
    Object.assign(guide, { example, index, isFramed: true });
    if (link === figure.plain && (figure.playback.isDefaultMoment || figure.opening.inheritsMoment)) this.goTo(index);
    const origin = new figure.Player(link);
    figure.controls.setOrigin(at, origin);
    origin.free();
    const tab = figure.opened.get("tab") ?? guide.frame?.addedPane(index);
    if (tab) figure.stage.panes.open(tab);
    guide.frame?.follow();
    this.changed = this.#changedControls();
    guide.render();
  }

  /** Shows the opening or the step that has the figure's run and moment. */
  #recognizeExample() {
    const { examples, plain, playback, touched, stage, opened, opening } = this.figure;
    const moment = playback.linkedMoment;
    /** @param {Step} step */
    const isAt = ({ link, at }) => link === plain && at === moment;
    /** A page's guide has no tabs, so a link to one of its steps also has the step's view. @param {Step} step */
    const isStep = (step) => isAt(step) && (!this.guide.frame || (stage.tabs.indexOf(step.view) ?? 0) === stage.view);
    // A link that names its caption was made outside the guide, and one without its own moment means an opening.
    const guided = opened.has("caption") || opening.inheritsMoment ? [] : examples;
    const run = new Link(plain).without("panes");
    /** Other panes change no run. @param {Example} example */
    const isOpening = ({ steps: [{ link, at }] }) => at === moment && run.equals(new Link(link).without("panes"));
    // One example's opening may also be a step of another example's guide.
    const exact =
      examples.find(({ steps }) => isAt(steps[OPENING])) ?? guided.find(({ steps }) => steps.some(isStep)) ?? examples.find(isOpening);
    const own = exact ?? examples.find(({ steps }) => steps[OPENING].link === plain);
    // A reader who changes an example's settings keeps its guide, and so does a link that changes them.
    this.guide.example = own ?? examples.find(({ id }) => id === this.figure.call("example")) ?? null;
    // A step may differ from the opening only in its view.
    this.guide.index = exact && guided.length ? Math.max(exact.steps.findIndex(isStep), OPENING) : OPENING;
    this.guide.isFramed = this.#isFramed(this.guide.index);
    this.guide.active = Boolean(exact);
    this.changed = this.#changedControls();
    if (exact && this.guide.index === OPENING && !touched) playback.startPreview();
    if (own && !exact && playback.isDefaultMoment) this.goTo(OPENING, true);
    else this.guide.render();
  }

  /**
   * Starts an author's story.
   * @param {Story} story
   * @param {{ byline: string, tag: string, data: Promise<string>, step: number }} options `data` is the story as it is
   *   written in a link, and `step` is the number of the step to show
   */
  startStory(story, { byline, tag, data, step }) {
    this.isScripted = true;
    this.figure.notes?.tasks?.leave();
    // The guide's first entry is an opening moment, which a story skips.
    this.guide.example = { id: "", title: story.title, steps: [story.steps[0], ...story.steps], story, byline, tag };
    this.guide.predictions = [];
    this.goTo(step);
    data.then((ready) => {
      this.#storyData = ready;
      this.figure.notify("storylink");
    });
  }

  /**
   * Shows the moment of an author's step that has no caption in the guide.
   * @param {string} link
   * @param {number} at
   */
  showScriptedMoment(link, at) {
    this.isScripted = true;
    this.guide.suspend();
    this.showMoment(link, at);
  }

  /**
   * Shows a step at once. A page's guide then plays it.
   * @param {number} index
   * @param {boolean} [keepView] true to stay in the current view
   */
  goTo(index, keepView = false) {
    const step = this.guide.example?.steps[index];
    if (!step) return;
    if (this.#isFramed(index)) return this.guide.frame?.play(index);
    if (this.guide.isFramed) this.figure.stage.panes.open("");
    // Opening another run ends the current step.
    this.guide.active = this.guide.isFramed = false;
    this.showMoment(step.link, step.at);
    if (!keepView) this.figure.stage.lookAt(step.view);
    if (index === OPENING) this.figure.playback.startPreview();
    this.enter(index);
  }

  /**
   * Shows a moment of a run, paused, without counting as a change by the reader.
   * @param {string} link the run's link, in the form that `plain` has
   * @param {number} at
   */
  showMoment(link, at) {
    const { figure } = this;
    figure.replay.cancel();
    figure.pause();
    figure.asked?.close();
    if (link !== figure.plain) {
      if (!figure.load(link)) return;
      figure.known();
      figure.voice.hush();
      figure.notice.showIssues([], true);
      figure.stage.frame();
      figure.refresh(at);
    }
    figure.controls.setOrigin(at);
    // `figure.seek` would limit the time to the end of the run, which may still be unknown.
    figure.playback.seek(at);
    figure.loop.followPlayback();
  }

  /** @param {number} index the step that the figure has reached */
  enter(index) {
    if (index < this.guide.index) this.guide.predictions.length = index;
    this.guide.index = index;
    this.guide.active = true;
    this.guide.isFramed = this.#isFramed(index);
    this.changed = this.#changedControls();
    this.figure.notes?.tasks?.leave();
    this.guide.commentary.setSubject("run");
    this.guide.el.style.minHeight = "";
    this.guide.render();
  }

  /** Does what the main button says: starts, resumes or continues the guide. */
  next() {
    const { figure, step } = this.guide;
    if (this.guide.isFramed) return this.guide.frame?.next();
    if (this.guide.index === OPENING) return this.start();
    if (!step) return this.goTo(this.guide.index);
    const following = this.guide.example?.steps[this.guide.index + 1];
    if (!following) return this.start();
    if (figure.still || figure.playing || !this.following) return this.goTo(this.guide.index + 1);
    this.#playStep(this.guide.index + 1, following);
  }

  /**
   * Shows a step's sentence, and then plays the run up to the step's moment.
   * @param {number} index
   * @param {Step} step
   */
  #playStep(index, { view, at }) {
    const { figure } = this;
    figure.stage.lookAt(view);
    if (figure.stage.isTimeless || figure.moment >= at) return this.goTo(index);
    figure.playback.play();
    figure.playback.pauseAt(at, STEP_DURATION);
    figure.loop.followPlayback();
    this.enter(index);
  }

  /** Starts the guide of the open example, or else of the diagram's first example. */
  start() {
    if (!this.guide.example?.steps[OPENING + 1]) [this.guide.example] = this.figure.examples;
    const first = this.guide.example?.steps[OPENING + 1];
    // A story opens on its first step, which must therefore be a still picture.
    if (!first || this.guide.story || this.guide.frame || this.figure.still) return this.goTo(OPENING + 1);
    this.guide.active = false;
    this.showMoment(first.link, 0);
    this.#playStep(OPENING + 1, first);
  }

  /** @returns {Step | undefined} the next step, if playback of the current run reaches it */
  get following() {
    const { step } = this.guide;
    const next = this.guide.example?.steps[this.guide.index + 1];
    return this.guide.guiding && !this.guide.isFramed && step && next?.link === step.link && next.at > step.at ? next : undefined;
  }

  /**
   * Returns the time at which playback must pause, or null if it may go on.
   * @param {number} from the time of the playhead
   */
  stop(from) {
    const times = [this.guide.step?.at, this.following?.at];
    return (this.guide.guiding ? times.find((at) => at != null && at > from) : null) ?? null;
  }

  /**
   * Keeps the caption in step with a playhead that is played or dragged.
   * @param {number} now
   */
  followPlayhead(now) {
    const { index: before, example } = this.guide;
    if (!this.guide.guiding || this.guide.isFramed || !example) return;
    // A step's sentence describes the events that lead up to its moment.
    while (this.following && example.steps[this.guide.index].at < now) this.guide.index++;
    /** @param {Step} earlier @param {Step} current */
    const isEarlier = (earlier, current) => now < earlier.at && earlier.link === current.link && earlier.at < current.at;
    while (this.guide.index > OPENING + 1 && isEarlier(example.steps[this.guide.index - 1], example.steps[this.guide.index]))
      this.guide.index--;
    if (this.guide.index === before) return;
    const reached = this.guide.index;
    this.guide.index = before;
    this.figure.stage.lookAt(example.steps[reached].view);
    this.enter(reached);
  }

  /** @param {string} answer the reader's prediction; empty to see the answer without predicting */
  predict(answer) {
    const { index: step } = this.guide;
    const question = this.guide.step?.question;
    this.guide.predictions[step] = answer;
    this.guide.render();
    (this.guide.isFramed ? this.guide.starter : this.guide.forward).focus({ preventScroll: true });
    if (this.guide.example?.steps[step + 1]) this.next();
    if (question && answer) this.figure.emit("answer", { step, question: question.text, answer, correct: answer === question.correct });
  }

  /** Returns the visible controls that a diagram's guide has changed since the previous step. A story, or a step that names a control, has none. */
  #changedControls() {
    const { figure, index, step } = this.guide;
    const before = this.guide.example?.steps[index - 1]?.link;
    if (this.guide.story || index <= OPENING + 1 || !step || !before || before === step.link) return [];
    if (step.highlight.some((item) => item.startsWith("control:"))) return [];
    const player = new figure.Player(before);
    const [earlier, current] = [player.values(), figure.call("values")];
    player.free();
    const { specs, controls } = figure.entry;
    return specs.flatMap(({ id }, at) => (controls.includes(id) && earlier[at].text !== current?.[at].text ? [`control:${id}`] : []));
  }

  /** @param {Step} step */
  renderStep(step) {
    const { question } = step;
    const { index, predictions } = this.guide;
    const steps = this.guide.example?.steps ?? [];
    const isStory = Boolean(this.guide.story);
    const last = steps.length - 1;
    const asking = question && predictions[index] == null ? question : null;
    const label = index === OPENING ? this.guide.startLabel : index === last ? tr("Start again") : tr("Next", {}, "step");
    this.guide.fill({
      words: (index === OPENING && this.guide.commentary.replacingOpening) || captionOf(step),
      asked: asking ? withFormulas(asking.text, step[FORMULAS]?.question) : "",
      count: this.guide.index === OPENING ? "" : tr("Step {number} of {total}", { number: this.guide.index, total: last }),
      label: asking ? "" : label,
    });
    show(this.guide.back, !this.guide.isFramed && index > OPENING + Number(isStory));
    // A formula appears only in the first slot with its name, so hidden answers and outcomes must not stay.
    this.guide.answers.replaceChildren(
      ...(asking?.answers ?? []).map((answer) =>
        button(
          h("span", {}, answerOf(step, answer)),
          onFirstClick(() => this.predict(answer)),
        ),
      ),
    );
    if (asking) {
      this.guide.answers.setAttribute("aria-label", asking.text);
      show(this.guide.answers, true);
      show(this.guide.skip, !this.guide.isFramed);
    }
    // The step after a question reveals its answer. The last step reveals its own.
    const revealed = index === last && question && !asking ? index : index - 1;
    const prediction = predictions[revealed];
    if (steps[revealed]?.question && prediction != null && (prediction || isStory)) this.#showOutcome(steps[revealed], prediction);
    else content(this.guide.outcome);
  }

  /** @param {Step} step a step with a question @param {string} prediction the chosen answer, or "" */
  #showOutcome(step, prediction) {
    const { answers, correct, feedback } = /** @type {Question} */ (step.question);
    const isRight = prediction === correct;
    const isGood = isRight || !prediction;
    const words = isRight ? [tr("Your prediction was right.")] : tr("The answer is: {answer}.", { answer: answerOf(step, correct) });
    const chosen = isRight ? [] : [" ", ...tr("You chose “{answer}”.", { answer: answerOf(step, prediction) })];
    const reply = feedback?.[answers.indexOf(prediction)];
    this.guide.outcome.classList.toggle("good", isGood);
    content(
      this.guide.outcome,
      isGood ? "✓ " : "✕ ",
      ...words,
      reply ? h("span.feedback", { lang: this.captionTag }, ...chosen, ` ${reply}`) : "",
    );
    show(this.guide.outcome, true);
  }
}

/** @param {Step} step @param {string} answer */
const answerOf = (step, answer) => withFormulas(answer, step[FORMULAS]?.answers[step.question?.answers.indexOf(answer) ?? 0]);

/**
 * Creates a step's caption, with its emphasis, links and formulas.
 * @param {Step} step
 */
function captionOf(step) {
  const caption = new DocumentFragment();
  let offset = 0;
  for (const span of step.spans ?? [{ text: step.caption }]) {
    caption.append(styled(span, withFormulas(span.text, step[FORMULAS]?.caption, offset)));
    offset += span.text.length;
  }
  return caption;
}

/**
 * Creates a part of a caption.
 * @param {Span} span a span whose link `showStory` has checked
 * @param {Node} text
 * @returns {Node}
 */
function styled(span, text) {
  const { href } = span;
  const content = ["code", "em", "strong"].reduce((inner, tag) => (span[tag] ? h(tag, {}, inner) : inner), text);
  if (!href) return content;
  // Only a link within the site may replace the page, and no link may replace the figure in its frame.
  const isLocal = window === top && href.startsWith(`${location.origin}/`);
  return h("a", isLocal ? { href } : { href, target: "_blank", rel: "noopener noreferrer" }, content);
}
