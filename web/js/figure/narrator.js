// The narration of a figure's run: the sentence at the playhead, and the pace and the pauses that follow from it.

import { h, show, text } from "./dom.js";

/** The shortest time for which a sentence is shown during playback, in milliseconds. */
const SENTENCE_DURATION = 1500;

/** @import { Cue } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Narrator {
  #figure;
  /** @type {Cue[]} */
  #cues = [];
  /** True until the narration of the completely computed run is known. */
  #isStale = true;
  #view = 0;
  #sentence = "";
  /** The time of the frame in which the sentence appeared. */
  #since = 0;
  /** @type {(() => number) | null} returns the time at which the effect of the reader's last action is visible */
  #consequence = null;

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
    /** The sentence over the picture of a small figure, which has no caption. */
    this.subtitle = h("p.subtitle", { hidden: true });
  }

  /** True if the sentence at the playhead describes an outcome. */
  get isAtOutcome() {
    return Boolean(this.#cue?.is_outcome);
  }

  get #cue() {
    const { playback, moment } = this.#figure;
    if (!playback.isPlaying || playback.speed != null) return this.#cues.findLast(({ at }) => at <= moment);
    return (playback.cuesUntilPause ?? this.#cues).findLast(({ at, is_skipped }) => at <= moment && !is_skipped);
  }

  /** Records that the run is new or has changed. */
  invalidate() {
    this.#isStale = true;
  }

  /** @param {number} view the index of the shown view, which may have its own narration */
  followView(view) {
    if (view !== this.#view) this.invalidate();
    this.#view = view;
  }

  /**
   * Plays until the effect of an action is visible. With reduced motion, the playhead goes there at once.
   * @param {() => number} consequence returns that time, as far as the run is computed
   */
  playTo(consequence) {
    const figure = this.#figure;
    if (figure.playing) return;
    if (!figure.still) figure.toggle();
    this.#consequence = consequence;
  }

  /**
   * Makes the current playing pause at a time. The narration skips the sentences that there is no time to read.
   * @param {number} time
   * @param {number} duration the longest time until the pause at the automatic speed, in milliseconds
   */
  pauseWithin(time, duration) {
    const figure = this.#figure;
    const narration = figure.playing && duration < Infinity && figure.call("abridged_narration", figure.moment, time, duration);
    if (narration) figure.playback.pauseAfter(time, narration);
    else figure.playback.pauseAt(time);
  }

  /** Stops following an action, because the reader has taken over. */
  release() {
    this.#consequence = null;
  }

  /** @param {number} time the time of the current frame, in milliseconds */
  update(time) {
    const figure = this.#figure;
    if (figure.cycle?.isBare) return;
    if (this.#isStale) this.#refresh();
    const sentence = this.#cue?.text ?? "";
    // The automatic speed gives each sentence its time, but a fixed speed may rush past it.
    const isTooSoon = figure.playing && figure.playback.speed != null && time - this.#since < SENTENCE_DURATION;
    if (sentence !== this.#sentence && !isTooSoon) {
      [this.#sentence, this.#since] = [sentence, time];
      text(this.subtitle, sentence);
    }
    // A repeating figure never stops, so its subtitle would always hide a part of the picture.
    show(this.subtitle, figure.playing && !figure.cycle?.repeats && Boolean(this.#sentence));
    figure.guide.narrate(this.#sentence);
  }

  #refresh() {
    const figure = this.#figure;
    this.#isStale = figure.working;
    const narration = figure.call("narration");
    if (narration) {
      this.#cues = narration.cues;
      if (!figure.cycle) figure.playback.setPace(narration.pace);
      figure.transport.showCues(narration.cues);
    }
    const consequence = this.#consequence;
    if (!consequence) return;
    if (!figure.still) return figure.playback.pauseAt(consequence());
    if (figure.loop.isRunPending || (figure.working && figure.moment === Math.min(consequence(), figure.call("end")))) return;
    figure.seek(consequence());
    // An auxiliary run can still add a sentence.
    if (figure.working) this.#consequence = consequence;
  }
}
