// The playback bar: Play, the time slider, and a dropdown for stepping and speed. On a page, the slider fits the story, and
// the exact time is in the dropdown.

import { button, clamp, h, name, slide, text } from "./dom.js";
import { Dropdown } from "./dropdown.js";
import { switchLoops } from "./loop-switch.js";
import { Moments } from "./moments.js";
import { STEP, TrackScale } from "./track-scale.js";
import { tr } from "../i18n.js";
import { stepName } from "./wording.js";

/** The fixed speeds, in virtual seconds per second. */
export const SPEEDS = [1e-3, 2e-3, 5e-3, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];

const PLAY = "M4 2l10 6-10 6z";
const PAUSE = "M3.5 2h3v12h-3zM9.5 2h3v12h-3z";
const REPLAY = "M8 3a6 6 0 1 1-6 6h2a4 4 0 1 0 4-4v3L3.5 4 8 0z";
const DOTS = "M0 6.5h3v3H0zM6.5 6.5h3v3h-3zM13 6.5h3v3h-3z";

/** @import { Cue } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Transport {
  /** The icon that Play shows. */
  #path = "";
  /** @type {[number, number] | null} the times of the first and the last narrated event */
  #events = null;
  /** @type {number[]} the times beyond the story at which the reader has released the slider, until the run plays or changes */
  #visited = [];
  #scale = new TrackScale([0, 1], null);
  /** The times from which the scale was made. */
  #scaled = "";
  /** @type {number | undefined} the time that the slider shows */
  #now;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.play = button(tr("Play"), () => (figure.guide.isFramed ? this.#playStep() : this.playOrNext()), PLAY, "button.play");
    this.playLabel = this.play.appendChild(h("span", {}, tr("Play")));
    this.time = h("output.time", { "aria-live": "off" }, figure.says(0));
    this.range = h("input", { type: "range", min: 0, max: 1, step: STEP, value: 0, "aria-label": tr("Time in the run") });
    this.range.addEventListener("input", () => figure.seek(this.#chosenTime));
    this.range.addEventListener("change", () => this.#growToPlayhead());
    this.range.addEventListener("keydown", (event) => this.key(event));
    this.track = h("div.track", {}, this.range);
    this.moments = new Moments(this.track, (time) => figure.says(time));
    const more = new Dropdown(
      button(tr("Stepping and speed"), () => {}, DOTS),
      ...(figure.page ? [this.time] : []),
      this.makeSteps(),
      this.makeSpeed(),
    );
    /** The step buttons that a sketch and a sequence have outside the dropdown. */
    this.stepper = h("div.stepper", {}, ...this.makeStepButtons());
    const parts = [this.play, this.stepper, this.track, figure.page ? null : this.time, more.el];
    this.el = h("div.bar", { role: "group", "aria-label": tr("Playback") }, ...parts);
  }

  get #chosenTime() {
    return this.#scale.timeAt(Number(this.range.value));
  }

  /** @param {Cue[]} cues the narration of a run that is new or has changed */
  showCues(cues) {
    this.moments.show(cues.filter(({ name }) => name));
    if (!this.figure.page) return;
    this.#events = cues.length ? [cues[0].at, Math.max(...cues.map(({ until }) => until))] : null;
    this.#visited = [];
    this.update();
  }

  /** Gives the slider its full precision up to a playhead beyond the story. */
  #growToPlayhead() {
    const time = this.#chosenTime;
    if (!this.#scale.isBeyondStory(time)) return;
    this.#visited.push(time);
    this.update();
  }

  makeStepButtons() {
    return [
      button(tr("Step back one event"), () => this.figure.step(false), "M10 3L5 8l5 5", "button.line"),
      button(tr("Step forward one event"), () => this.figure.step(true), "M6 3l5 5-5 5", "button.line"),
    ];
  }

  makeSteps() {
    return h(
      "div.buttons",
      {},
      button(tr("Go to the start"), () => this.rewind(), "M2 2h2.5v12H2zM14 2v12L5.5 8z"),
      button(tr("Go to the previous moment"), () => this.jump(-1), "M8 3L3 8l5 5M13 3L8 8l5 5", "button.line.jump"),
      ...this.makeStepButtons(),
      button(tr("Go to the next moment"), () => this.jump(1), "M3 3l5 5-5 5M8 3l5 5-5 5", "button.line.jump"),
    );
  }

  makeSpeed() {
    /** @param {number} speed */
    const label = (speed) => {
      const factor = speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}×`;
      return stepName(this.figure) ? tr("{factor} steps/s", { factor }) : tr("{factor} real time", { factor });
    };
    const options = SPEEDS.map((speed) => h("option", { value: speed }, label(speed)));
    this.speed = h("select", { "aria-label": tr("Speed") }, h("option", { value: "" }, tr("automatic", {}, "speed")), ...options);
    // A setting can change the unit of the run.
    this.speed.addEventListener("focus", () => options.forEach((option, at) => text(option, label(SPEEDS[at]))));
    this.speed.addEventListener("change", () => this.setSpeed(Number(this.speed.value) || null));
    return h("label.speed", {}, h("span", {}, tr("Speed")), this.speed);
  }

  /** @param {number | null} speed one of the fixed speeds, or null for the automatic speed */
  setSpeed(speed) {
    this.figure.playback.setSpeed(speed);
    this.speed.value = speed ?? "";
  }

  /** Plays or pauses. If the guide waits at a step, it continues instead. */
  playOrNext() {
    const { figure } = this;
    if (figure.guide.waits) return void figure.guide.next();
    if (figure.guide.isFramed) return this.#playStep();
    if (!figure.replay.accept()) figure.toggle();
    // Measuring the caption during a frame would force a layout.
    figure.guide.caption.keepHeight();
    if (figure.cycle?.repeats) switchLoops(figure);
  }

  /** Plays, pauses or replays the step of a page's guide. */
  #playStep() {
    const { guide } = this.figure;
    if (guide.offersReplay) guide.replay();
    else this.figure.toggle();
  }

  /** Goes to the start of the story, or from there to the start of its preparation. */
  rewind() {
    const { figure } = this;
    const [stepStart] = figure.guide.span ?? [];
    if (stepStart) return figure.seek(stepStart);
    const start = figure.cycle ? 0 : figure.call("episode_start");
    figure.seek(figure.moment > start ? start : 0);
  }

  /** @param {number} direction 1 to move forward by a fiftieth of the slider, or -1 to move back */
  scrub(direction) {
    this.#fitScale();
    const [scale, step] = [this.#scale, Number(this.range.step)];
    const position = scale.positionOf(this.figure.moment) + direction * Math.max((scale.max - scale.min) / 50, step);
    this.figure.seek(scale.timeAt(clamp(Math.round(position / step) * step, scale.min, scale.max)));
  }

  key(event) {
    const step = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    if (event.shiftKey) this.figure.step(step > 0);
    else this.scrub(step);
  }

  /** @param {boolean} isTimeless true to hide the bar, because the picture does not depend on the playhead */
  setTimeless(isTimeless) {
    if (this.el.hidden !== isTimeless) this.el.hidden = isTimeless;
  }

  /** Makes the slider cover the step of a page's guide, or else the run. */
  #fitScale() {
    const { span } = this.figure.guide;
    const [start, end] = span ?? [0, this.figure.call("end")];
    const times = span || !this.#events ? [] : [...this.#events, ...this.#visited];
    const scaled = String([start, end, Boolean(span), times]);
    if (scaled === this.#scaled) return;
    [this.#scaled, this.#now] = [scaled, undefined];
    this.#scale = new TrackScale([start, end], times.length ? [Math.min(...times), Math.max(...times)] : null);
    // A step may last only a few milliseconds.
    Object.assign(this.range, { min: this.#scale.min, max: this.#scale.max, step: span ? 10 : STEP });
    this.el.classList.toggle("eventless", Boolean(span) && start === end);
    this.moments.setScale(this.#scale);
  }

  /** Shows the playhead, and the state of Play. */
  update() {
    const { figure } = this;
    const [now, { playing }, { span, offersReplay }] = [figure.call("now"), figure, figure.guide];
    if (playing) this.#visited.length = 0;
    this.#fitScale();
    if (this.#now !== now) {
      this.#now = now;
      slide(this.range, this.#scale.positionOf(now));
      text(this.time, figure.says(now));
    }
    const end = () => figure.says(span?.[1] ?? figure.call("end"), 1);
    if (!playing) this.range.ariaValueText = tr("{time} of {end}", { time: figure.says(now), end: end() });
    const path = playing ? PAUSE : offersReplay ? REPLAY : PLAY;
    if (this.#path === path) return;
    this.playing = playing;
    this.#path = path;
    const label = playing ? tr("Pause") : path === REPLAY ? tr("Replay") : tr("Play");
    this.play.querySelector("path").setAttribute("d", path);
    name(this.play, playing && this.figure.cycle?.repeats ? tr("Pause all repeating figures") : label);
    text(this.playLabel, label);
  }

  /** @param {number} direction 1 to go to the next named moment, or -1 to go to the previous one */
  jump(direction) {
    const { figure, moments } = this;
    const now = figure.moment;
    const found = direction > 0 ? moments.all.find(({ at }) => at > now) : moments.all.findLast(({ at }) => at < now);
    if (!found) return figure.status(direction > 0 ? tr("The run has no later named moment.") : tr("The run has no earlier named moment."));
    figure.pause();
    figure.seek(found.at);
    figure.status(`${figure.says(found.at)}: ${found.name}`);
  }
}
