// The playback of one figure, as a state machine. It decides where the playhead goes, and never touches
// the page or changes the run: loop.js calls `advance` in each frame and shows the result.
// Times are virtual microseconds.

import { Pace } from "./pace.js";

/** @import { Cue, Narration } from "../../types/page.d.ts" */

/** The speed at which automatic playback starts while the pace is still unknown. */
const PROVISIONAL_SPEED = 0.1;

/** The time for which a repeating figure rests on its outcome, in milliseconds. */
const REST = 2000;

/**
 * A read-only view of the run.
 * @typedef {object} Run
 * @property {() => number} now the time that the run is set to
 * @property {() => number} [start] the time at which its story starts, if that can be later than zero
 * @property {() => number} end the time of its end, which may change while it is computed
 * @property {() => number} computed the time up to which it is computed
 * @property {() => boolean} isComputing
 */

/**
 * The reader's intent. A seek does not change it, so playback continues after the seek.
 * @typedef {"paused" | "playing"} Motion
 */

/**
 * The moment that a newly opened run waits for until it is computed.
 * - `linked`: the moment that the link names. Playback does not start before.
 * - `representative`: the moment that makes the run's point, which is shown in place of an animation.
 * @typedef {"nothing" | "linked" | "representative"} Awaited
 */

/**
 * The origin of the moment that is shown.
 * - `default`: nobody has chosen a moment, so an example's opening may replace it.
 * - `defaultPreview`: the figure chose a preview, and an example's opening may still replace it.
 * - `preview`: the moment is a preview that stays, such as an example's opening.
 * - `chosen`: the reader, the link or an author chose the moment.
 *
 * Playback from either kind of preview starts at the beginning of the run's story.
 * @typedef {"default" | "defaultPreview" | "preview" | "chosen"} Origin
 */

/**
 * The result of one frame.
 * @typedef {object} Advance
 * @property {number} time the time to show
 * @property {"seek" | "play" | "run"} cause `run` if the playhead only follows the run's own time
 * @property {boolean} stopped true if playback has just paused at a stop or at the end
 */

export class Playback {
  #run;
  /** @type {Motion} */
  #motion = "paused";
  /** @type {Awaited} */
  #awaited = "nothing";
  /** @type {Origin} */
  #origin = "chosen";
  /** @type {number | null} the time that a seek has yet to reach */
  #target = null;
  /** The playhead's time during playback, before it is rounded for display. */
  #position = 0;
  /** @type {number | null} */
  #shownTime = null;
  /** @type {number | null} */
  #linkedTime = null;
  /** @type {{ target: number, end: number } | null} the last seek, if the run ended before its target */
  #shortened = null;
  /** @type {number | null} */
  #speed = null;
  #pace = new Pace([]);
  /**
   * The pause that ends this playing, and the longest time until then. It may have its own narration.
   * @type {{ time: number, duration: number, pace?: Pace, cues?: Cue[] } | null}
   */
  #pause = null;
  /** @type {{ start: number, outcome: number, repeats: boolean } | null} the part of the run that plays: see cycle.js */
  #cycle = null;
  /** @type {"opening" | "setting" | "action" | "seek" | null} the last event while the run's cycle is still unknown */
  #beforeCycle = null;
  /** The time for which the playhead has been at the outcome, in milliseconds. */
  #rested = 0;

  /** @param {Run} run */
  constructor(run) {
    this.#run = run;
  }

  get isPlaying() {
    return this.#motion === "playing";
  }

  get isSeeking() {
    return this.#target != null;
  }

  get awaitsLinkedMoment() {
    return this.#awaited === "linked";
  }

  get awaitsRepresentativeMoment() {
    return this.#awaited === "representative";
  }

  get awaitsCycle() {
    return this.#beforeCycle != null;
  }

  get pace() {
    return this.#pace;
  }

  /** The cues of the narration that leads to the next pause, if it has its own. */
  get cuesUntilPause() {
    return this.#pause?.cues;
  }

  get #currentPace() {
    return this.#pause?.pace ?? this.#pace;
  }

  get isPreview() {
    return this.#origin === "preview" || this.#origin === "defaultPreview";
  }

  /** True if an example's opening may replace the moment. */
  get isDefaultMoment() {
    return this.#origin === "default" || this.#origin === "defaultPreview";
  }

  /** The time of the playhead, or the time that it is seeking. */
  get moment() {
    return this.#target ?? this.#run.now();
  }

  /** Like `moment`, but a run that ends too early does not lower it. The next run can then show that time again. */
  get intendedMoment() {
    const shortened = this.#shortened;
    return shortened && shortened.end === this.moment ? shortened.target : this.moment;
  }

  /** The time that the link names, or null if it names none or the playhead has left that time. */
  get linkedMoment() {
    return this.awaitsLinkedMoment || this.moment === this.#linkedTime ? this.#linkedTime : null;
  }

  /** The time that was last shown, or null if the run is new or has changed since. */
  get shownTime() {
    return this.#shownTime;
  }

  /** Virtual seconds per second, or null for the automatic speed. */
  get speed() {
    return this.#speed;
  }

  /** @param {number | null} speed virtual seconds per second, or null for the automatic speed */
  setSpeed(speed) {
    this.#speed = speed;
  }

  /** @param {[number, number][]} points the pace of the run's narration, which the automatic speed follows */
  setPace(points) {
    this.#pace = new Pace(points);
  }

  /**
   * Holds the playhead until the cycle of a new or changed run is known.
   * @param {"opening" | "setting" | "action"} cause
   */
  awaitCycle(cause) {
    this.#awaited = "nothing";
    if (this.#beforeCycle !== "opening") this.#beforeCycle = cause;
  }

  /**
   * Limits playback to a cycle. If the cycle was awaited, a paused figure shows the outcome. So does a figure whose settings
   * changed while it rested, because the reader is comparing outcomes.
   * @param {[number, number][]} points the pace, from the start to the outcome
   * @param {boolean} repeats false to pause at the outcome
   */
  setCycle(points, repeats) {
    const [[start], [outcome]] = [points[0], points[points.length - 1]];
    const [cause, wasResting] = [this.#beforeCycle, this.#position >= (this.#cycle?.outcome ?? Infinity)];
    this.setPace(points);
    this.#cycle = { start, outcome, repeats };
    this.#beforeCycle = null;
    if (!cause || cause === "seek") return;
    if (!this.isPlaying || (cause === "setting" && wasResting)) this.seek(outcome);
    else this.seek(cause === "opening" ? start : Math.min(this.moment, outcome));
  }

  /**
   * Makes the current playing pause at a time. A pause or a seek cancels it.
   * @param {number} time
   * @param {number} [duration] the longest time until the pause at the automatic speed, in milliseconds
   */
  pauseAt(time, duration = Infinity) {
    if (this.isPlaying) this.#pause = { time: Math.max(time, this.#position), duration };
  }

  /**
   * Like `pauseAt`, but the automatic speed follows another narration until then.
   * @param {number} time
   * @param {Narration} narration
   */
  pauseAfter(time, { cues, pace }) {
    this.pauseAt(time);
    if (this.#pause) Object.assign(this.#pause, { cues, pace: new Pace(pace) });
  }

  /**
   * Starts again with a run that was just opened. Only the speed is kept.
   * @param {object} link
   * @param {boolean} link.autoplay true if the run plays without being asked
   * @param {boolean} link.reducedMotion true to show a representative moment in place of autoplay
   * @param {boolean} [link.previews] true to show a representative moment in any case, unless the link names a time
   * @param {number | null} link.linkedTime the time that the link names
   * @param {boolean} link.explicit true if the link asks for playback or an explanation, which no example may replace
   */
  open({ autoplay, reducedMotion, previews, linkedTime, explicit }) {
    const isLinked = linkedTime != null;
    this.#motion = autoplay && !reducedMotion ? "playing" : "paused";
    this.#awaited = isLinked ? "linked" : previews || (autoplay && reducedMotion) ? "representative" : "nothing";
    this.#origin = isLinked || explicit ? "chosen" : "default";
    this.#linkedTime = linkedTime;
    this.#target = this.#shownTime = this.#shortened = this.#pause = null;
    this.#position = this.#run.now();
  }

  /** Plays or pauses at the reader's request. From a preview or from the end, playback starts with the story. */
  toggle() {
    if (this.isPlaying) {
      this.#origin = this.isPreview ? "preview" : "chosen";
      return this.pause();
    }
    const isAtEnd = !this.awaitsCycle && this.moment >= (this.#cycle?.outcome ?? this.#run.end());
    if (this.isPreview || isAtEnd) this.seek(this.#cycle?.start ?? this.#run.start?.() ?? 0);
    this.play();
  }

  /** Plays from the current moment. */
  play() {
    this.#markChosen();
    this.#position = this.moment;
    this.#motion = "playing";
  }

  pause() {
    this.#motion = "paused";
    this.#pause = null;
  }

  /**
   * Sends the playhead to a time. It gets there as soon as the run is computed that far.
   * @param {number} time
   */
  seek(time) {
    this.#beforeCycle &&= "seek";
    this.#rested = 0;
    this.#awaited = "nothing";
    this.#origin = "chosen";
    this.#pause = null;
    this.#position = this.#target = time;
  }

  /** Pauses and abandons any seek, so that the playhead follows the run as it steps from event to event. */
  beginStep() {
    this.pause();
    this.#markChosen();
    this.#target = null;
  }

  /**
   * Continues at a time in a run that has changed, and must therefore be computed and shown again.
   * @param {number} time
   */
  continueAt(time) {
    this.#markChosen();
    this.#position = this.#target = time;
    this.#shownTime = null;
  }

  /** Marks the current moment as a preview. */
  startPreview() {
    this.#origin = this.isDefaultMoment ? "defaultPreview" : "preview";
  }

  /** Makes the previewed moment an ordinary one, from which playback continues. */
  endPreview() {
    this.#origin = this.isDefaultMoment ? "default" : "chosen";
  }

  /**
   * Seeks to the representative moment as a preview. This does not count as a choice of a moment.
   * @param {number} time
   */
  previewAt(time) {
    const origin = this.#origin;
    this.seek(time);
    this.#origin = origin;
    this.startPreview();
  }

  /**
   * Moves the playhead by one frame.
   * @param {number} elapsed the real time since the last frame, in milliseconds
   * @param {number | null} [stop] a time at which playback must pause
   * @returns {Advance}
   */
  advance(elapsed, stop = null) {
    if (this.awaitsLinkedMoment && !this.#run.isComputing()) this.#awaited = "nothing";
    if (this.#target != null) return this.#approach(this.#target);
    if (!this.isPlaying || !elapsed || this.awaitsLinkedMoment || this.awaitsCycle)
      return { time: this.#run.now(), cause: "run", stopped: false };
    const pause = Math.min(stop ?? Infinity, this.#pause?.time ?? Infinity);
    const cycle = this.#cycle;
    // The step of a guide takes precedence over the cycle.
    if (!cycle || pause < Infinity) return this.#play(elapsed, pause);
    if (!cycle.repeats) return this.#play(elapsed, cycle.outcome);
    if (this.#position >= cycle.outcome) return this.#rest(elapsed, cycle.start);
    const { time, stopped } = this.#play(elapsed, cycle.outcome);
    if (stopped) [this.#motion, this.#position] = ["playing", cycle.outcome];
    return { time, cause: "play", stopped: false };
  }

  /** @param {number} elapsed @param {number} start the time at which the next repetition starts @returns {Advance} */
  #rest(elapsed, start) {
    this.#rested += elapsed;
    if (this.#rested < REST) return { time: this.#run.now(), cause: "run", stopped: false };
    this.seek(start);
    return this.#approach(start);
  }

  /** @param {number} time the time that the figure now shows */
  markShown(time) {
    this.#shownTime = time;
  }

  /** @param {number} target @returns {Advance} */
  #approach(target) {
    const [computed, isComputing] = [this.#run.computed(), this.#run.isComputing()];
    if (computed >= target || !isComputing) this.#target = null;
    // A run that was changed may end before the target.
    const time = Math.min(target, computed, isComputing ? Infinity : this.#run.end());
    this.#shortened = time < target && !isComputing ? { target, end: time } : null;
    return { time, cause: "seek", stopped: false };
  }

  /** @param {number} elapsed @param {number} stop @returns {Advance} */
  #play(elapsed, stop) {
    const computed = this.#run.computed();
    const [from, to] = [this.#position, this.#positionAfter(elapsed)];
    this.#position = Math.min(to, computed, stop);
    // Round times make short links. Slow playback needs finer ones to stay smooth.
    const speed = this.#speed ?? (to - from) / elapsed / 1000;
    const resolution = speed >= 0.2 ? 1000 : speed >= 0.02 ? 100 : 10;
    // A sentence starts where the automatic speed changes, so the rounding must stay on this side of that time.
    const rounded =
      this.#speed == null
        ? Math.max(Math.floor(this.#position / resolution) * resolution, this.#currentPace.lastChange(this.#position), Math.floor(from))
        : Math.min(Math.round(this.#position / resolution) * resolution, computed);
    const atStop = Math.max(this.#position, rounded) >= stop;
    const stopped = atStop || (!this.#run.isComputing() && this.#position >= this.#run.end());
    if (stopped) this.pause();
    return { time: atStop ? stop : rounded, cause: "play", stopped };
  }

  /** @param {number} elapsed the real time since the last frame, in milliseconds */
  #positionAfter(elapsed) {
    const [pace, pause] = [this.#currentPace, this.#pause];
    if (this.#speed != null || !pace.covers(this.#position)) return this.#position + elapsed * 1000 * (this.#speed ?? PROVISIONAL_SPEED);
    const watched = pace.elapsedAt(this.#position);
    if (!pause) return pace.timeAfter(watched + elapsed);
    const haste = Math.max(1, (pace.elapsedAt(pause.time) - watched) / Math.max(pause.duration, elapsed));
    pause.duration -= elapsed;
    return pause.duration > 0 ? pace.timeAfter(watched + elapsed * haste) : pause.time;
  }

  /** Records that the reader has taken over, so that no preview may move the playhead later. */
  #markChosen() {
    this.#origin = "chosen";
    if (this.awaitsRepresentativeMoment) this.#awaited = "nothing";
  }
}
