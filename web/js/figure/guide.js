// A narrated run: captions that wait for the reader, and what each names lit.

import { button, h, show, text } from "./dom.js";

/** Seconds that the run takes from one caption to the next, about. */
const WALK = 2.5;

/** @import { Preset } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Guide {
  /** @type {Preset["steps"]} */
  steps = [];
  /** @type {Preset["question"]} */
  question;
  /** The caption shown; -1 before the first. */
  step = -1;
  /** @type {number | null} the answer that the reader chose, by its place */
  chosen = null;
  /** @type {import("./notes.js").Notes["tasks"][0] | null} the task that is proposed, once the captions are read */
  task = null;
  /** @type {HTMLDetailsElement[]} what is folded open for what a caption names */
  opened = [];
  /** @type {((el: HTMLElement) => void) | null} called with a caption that was written anew */
  onWords = null;
  /** @type {(() => void) | null} asks the question, and says whether it was answered right: see question.js */
  asks = null;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.words = h("p.serif", { role: "status" });
    this.outcome = h("p.outcome", { role: "status", hidden: true });
    this.count = h("small");
    this.back = button("Previous", () => this.go(-1));
    this.on = button("Continue", () => this.next());
    this.on.classList.add("go");
    this.skip = button("Skip", () => this.end());
    this.skip.title = "Leave the guide, and see all there is";
    this.asked = h("b", { hidden: true });
    this.answers = h("div.answers", { role: "group", hidden: true });
    this.el = h(
      "div.caption",
      { role: "group", "aria-label": "Guided run", hidden: true },
      this.outcome,
      this.words,
      this.asked,
      h("div.steps", {}, this.count, this.answers, this.back, this.on, this.skip),
    );
  }

  /**
   * Narrates the run by an example, or not at all.
   * @param {Preset | null | undefined} preset
   */
  narrate(preset) {
    if (preset?.steps.length) this.task = null;
    this.el.classList.toggle("brief", this.task != null);
    this.id = preset?.id;
    this.steps = preset?.steps ?? [];
    this.question = preset?.question;
    this.step = -1;
    this.chosen = null;
    this.light([]);
    // Who follows a link to a moment has the captions beside all else; a run told from its start has the screen.
    const told = this.steps.length > 0;
    const whole = told && !this.figure.arriving;
    this.figure.controls.free(() => {
      show(this.el, told || this.task != null);
      this.figure.root.classList.toggle("guided", whole);
    });
    if (!whole) return;
    // The picture is that of which the first caption speaks.
    this.figure.playing = false;
    if (this.steps[0].at > 0) this.figure.seek(this.steps[0].at);
  }

  /**
   * Takes the words of the narrations, which come after the run.
   * @param {Preset[]} presets
   */
  learn(presets) {
    const preset = presets.find(({ id }) => id === this.id);
    if (!preset || !this.steps.length) return;
    this.steps = preset.steps;
    this.question = preset.question;
    if (this.step < 0) return;
    this.step = -1;
    this.showAt(this.figure.moment);
  }

  /** The moment at which the run is to wait, if it comes from `from`. */
  stop(from) {
    return this.steps.find(({ at }) => at > from)?.at ?? null;
  }

  /** Whether the run stands at a caption that the reader has not gone on from. */
  get waits() {
    return this.steps.length > 0 && !this.figure.playing;
  }

  /** Shows the caption that belongs to the playhead; on the way to the first one that one. */
  showAt(now) {
    if (!this.steps.length) return;
    const step = Math.max(
      this.steps.findLastIndex(({ at }) => at <= now),
      0,
    );
    if (step === this.step) return;
    this.step = step;
    const { length } = this.steps;
    text(this.count, `${step + 1} of ${length}`);
    text(this.words, this.steps[step].words || (step ? "" : this.figure.caption));
    this.onWords?.(this.el);
    this.light(this.steps[step].see);
    this.asks?.();
    this.back.disabled = step <= 0;
    text(this.on, step === length - 1 ? "Now you" : "Continue");
    text(this.skip, "Skip");
  }

  /** Goes on to the next caption; from the last one to what the reader can try, and to hints for that. */
  next() {
    if (this.task) return this.figure.notes?.hint();
    const next = this.steps[this.step + 1];
    if (!next) return this.finish();
    if (this.figure.still) return this.figure.seek(next.at);
    // Who has read the first caption need not wait for its moment.
    const { at } = this.steps[this.step];
    if (this.figure.moment < at) this.figure.seek(at);
    this.pace();
    if (!this.figure.playing) this.figure.toggle();
  }

  /** Sets a speed that takes the run to the next caption in a few seconds. */
  pace() {
    const from = this.steps[this.step]?.at ?? 0;
    const to = this.steps[this.step + 1]?.at ?? from;
    if (to > from) this.figure.transport.setSpeed((to - from) / WALK / 1e6);
  }

  go(way) {
    const step = this.steps[this.step + way];
    if (!step) return;
    this.figure.pause();
    this.figure.seek(step.at);
  }

  /** Leaves the run to the reader. */
  end() {
    const { task } = this;
    this.task = null;
    this.narrate(null);
    if (task) return this.figure.notes?.invite();
    if (!this.figure.playing && !this.figure.still) this.figure.toggle();
  }

  finish() {
    const { report, notes } = this.figure;
    this.narrate(null);
    // What she was led through need not be done again.
    notes?.showTasks(report.tasks, "Seen");
    notes?.propose();
  }

  /** Lights up what the caption names, and brings it into sight: its view, or what it is folded into. */
  light(targets) {
    const { figure } = this;
    figure.light("guide", targets);
    figure.stage.turnTo(targets);
    for (const el of this.opened) el.open = false;
    /** @type {NodeListOf<HTMLElement>} */
    const lit = figure.root.querySelectorAll(".lit");
    const folded = [...lit].map((el) => el.parentElement?.closest("details:not([open])"));
    this.opened = /** @type {HTMLDetailsElement[]} */ (folded.filter(Boolean));
    for (const el of this.opened) el.open = true;
  }
}
