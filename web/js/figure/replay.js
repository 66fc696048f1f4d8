// The replay of a changed run, which shows the cause of its new result. The module decides whether a change replays
// (`Figure::react`) and from which time (`Figure::replay_start`). This script keeps the replay's state.

import { Link } from "../link.js";

/** @import { Figure } from "./figure.js" */

/** The longest playing time of a choice's replay, in milliseconds. With the computation, it stays below eight seconds. */
const DURATION_MAX = 7500;

/**
 * - `offered`: the playhead rests on the result, and Play starts the replay.
 * - `due`: the replay starts as soon as the run is computed and its result is reported.
 * - `running`: the playhead is on its way to the result, although the reader may have paused it.
 * @typedef {"none" | "offered" | "due" | "running"} Phase
 */

export class Replay {
  #figure;
  #isPermitted;
  /** @type {Phase} */
  #phase = "none";
  /** The time of the result. */
  #result = 0;
  /** @type {number | null} the longest time until the pause at the result, or null if playback continues there */
  #duration = null;
  #isRequested = true;
  /** @type {(() => number) | null} returns the start of a guide's step, if the replay plays one */
  #stepStart = null;

  /** @param {Figure} figure @param {() => boolean} [isPermitted] returns false if the element's attributes rule replays out */
  constructor(figure, isPermitted = () => true) {
    this.#figure = figure;
    this.#isPermitted = isPermitted;
  }

  /** False if an author directs the playhead, or if nothing travels. The controls then have neither a replay nor Undo. */
  get isAllowed() {
    const { cycle, guide, stage } = this.#figure;
    return !cycle && !guide.isScripted && !stage.panes.isStill && this.#isPermitted();
  }

  get isDue() {
    return this.#phase === "due";
  }

  get isRunning() {
    return this.#phase === "running";
  }

  /** True if the playhead rests on the result, and Play starts the replay. */
  get isOffered() {
    const { playing, moment } = this.#figure;
    return this.#phase === "offered" && !playing && moment === this.#result;
  }

  /** The time of the result that a running replay leads to, or else null. */
  get result() {
    return this.isRunning ? this.#result : null;
  }

  /** True if the playhead only passes by on its way to the result. A reader who pauses a replay has chosen that moment. */
  get isPassing() {
    return this.isDue || (this.isRunning && this.#figure.playing);
  }

  /**
   * Gives a link the time of the result in place of a time that the replay only passes.
   * @param {string} link
   */
  linkToResult(link) {
    if (!link || !this.isPassing) return link;
    const passing = new Link(link);
    return passing.has("t") ? String(passing.with({ t: this.#result / 1e6 })) : link;
  }

  /** Takes the present moment as the result, to which Play replays the run. */
  offer() {
    [this.#phase, this.#result, this.#stepStart] = ["offered", this.#figure.moment, null];
  }

  /**
   * Replays the run up to the present moment, and pauses there.
   * @param {number} [duration] the longest playing time at the automatic speed, in milliseconds
   * @param {boolean} [isRequested] false if the page starts the replay by itself, so that it is not announced
   */
  playToResult(duration = DURATION_MAX, isRequested = true) {
    this.offer();
    this.#request(duration, isRequested);
  }

  /** Replays a run that was just opened. It has no earlier run, so the replay shows the whole episode. */
  playToLinkedMoment() {
    const { stage, still, playback } = this.#figure;
    if (!this.isAllowed || stage.isTimeless || playback.linkedMoment == null) return;
    playback.seek(playback.linkedMoment);
    if (still) this.offer();
    else this.playToResult();
  }

  /**
   * Plays a guide's step up to the present moment, and pauses there. It skips no event, because its caption is not narrated.
   * @param {() => number} start returns the time from which to play, once the run is computed
   * @param {number} duration the longest playing time at the automatic speed, in milliseconds
   */
  playFrom(start, duration) {
    this.playToResult(duration);
    this.#stepStart = start;
  }

  /** Starts the offered replay, which continues beyond the result. Returns false if there is no offer. */
  accept() {
    if (!this.isOffered) return false;
    this.#request(null);
    return true;
  }

  /** @param {number | null} duration */
  #request(duration, isRequested = true) {
    [this.#phase, this.#duration, this.#isRequested] = ["due", duration, isRequested];
    this.#figure.playback.pause();
    this.#figure.loop.reportSoon();
  }

  /** Starts a replay that is due, or ends one that has reached its result. The loop calls it after each report. */
  update() {
    const { loop, playback, moment } = this.#figure;
    if (loop.isRunPending || playback.isSeeking) return;
    // A changed run may end before the time that was expected.
    this.#result = Math.min(this.#result, this.#figure.call("end"));
    if (this.isDue) return this.#start();
    if (!this.isRunning || moment < this.#result) return;
    if (this.#duration == null) this.#phase = "none";
    else this.skip();
  }

  #start() {
    const figure = this.#figure;
    const start = this.#stepStart?.() ?? figure.call("replay_start", this.#result);
    this.#phase = "none";
    if (start >= this.#result) return this.#duration == null ? figure.toggle() : undefined;
    figure.seek(start);
    this.#phase = "running";
    figure.toggle();
    if (!this.#isRequested) figure.voice.mute();
    // The result must not appear for a frame before its cause.
    figure.loop.catchUp();
  }

  /** Follows a start or a pause of the playback. A paused replay resumes with its stop at the result. */
  followPlayback() {
    if (this.isDue) this.#phase = "offered";
    if (!this.isRunning || this.#duration == null) return;
    if (this.#stepStart) this.#figure.playback.pauseAt(this.#result, this.#duration);
    else this.#figure.narrator.pauseWithin(this.#result, this.#duration);
  }

  /** Ends a replay on its result at once. Play can then repeat it. */
  skip() {
    if (this.isDue) this.#phase = "offered";
    if (!this.isRunning) return;
    const figure = this.#figure;
    const { guide, playback } = figure;
    this.#phase = "offered";
    playback.pause();
    playback.seek(this.#result);
    // The next change may come before the next frame, and it starts from the module's playhead.
    figure.call("seek", this.#result);
    if (guide.active && !guide.guiding) playback.startPreview();
    guide.stopNarrating();
    figure.loop.followPlayback();
  }

  /** Like `skip`, but leaves a playback alone if the reader has started it with Play. */
  skipAutomatic() {
    if (this.#duration != null) this.skip();
  }

  /** Forgets the replay and leaves the playhead where it is, because the reader has moved on. */
  cancel() {
    if (this.isRunning && this.#duration != null) this.#figure.playback.pause();
    this.#phase = "none";
  }
}
