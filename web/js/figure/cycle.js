// The *cycle* of a bare, paired or repeating figure: the part of its run from the first event to the outcome, played without
// idle time. This script gets the cycle from the module, and playback.js follows it.

import { drawsSketch } from "./sketch-views.js";

/** @import { Figure } from "./figure.js" */
/** @typedef {{ repeats: boolean, isBare: boolean }} CycleOptions */

export class Cycle {
  #figure;
  /** @type {number | null} the view whose cycle is known, or null if the run has changed since */
  #view = null;
  #outcome = 0;
  /** @type {{ scene: string, points: [number, number][] } | null} the author's cycle, which applies again if the reader undoes a change */
  #opening = null;

  /** @param {Figure} figure @param {CycleOptions} options */
  constructor(figure, { repeats, isBare }) {
    this.#figure = figure;
    this.repeats = repeats;
    this.isBare = isBare;
  }

  /** True if nothing shows the results of auxiliary runs. */
  get skipsAuxiliaryRuns() {
    return this.isBare && drawsSketch(this.#figure.stage);
  }

  /** The time of the outcome. */
  get outcome() {
    return this.#outcome;
  }

  /** Records that the run is new or has changed. */
  invalidate() {
    this.#view = null;
  }

  /** Passes the cycle of the computed run to the playback if it is new, and then dispatches `cycle` on the figure. */
  update() {
    const figure = this.#figure;
    if (this.#view === figure.stage.view || !figure.stage.width) return;
    // A sequence may be complete only after the outcome of the previous view.
    if (this.#view != null && !figure.playing && figure.moment === this.#outcome && !figure.guide.isScripted && figure.stage.showsSequence)
      figure.playback.awaitCycle("setting");
    this.#view = figure.stage.view;
    figure.stage.frame();
    const scene = `${figure.plain} ${figure.call("partner_link")} ${this.#view}`;
    const pace = scene === this.#opening?.scene ? this.#opening.points : figure.call("cycle")?.pace;
    /** @type {[number, number][]} */
    const points = pace?.length ? pace : [[0, 0]];
    this.#opening ??= { scene, points };
    [this.#outcome] = points[points.length - 1];
    if (figure.stage.isTimeless) figure.pause();
    figure.playback.setCycle(points, this.repeats && !figure.still);
    figure.notify("cycle");
    figure.loop.reportSoon();
  }

  /**
   * Reads the run at a time, by default the outcome, without showing that moment.
   * @template T
   * @param {() => T} read
   */
  readAt(read, time = this.#outcome) {
    const figure = this.#figure;
    const now = figure.call("now");
    figure.call("seek", time);
    const result = read();
    figure.call("seek", now);
    return result;
  }

  /** Moves a playing figure to the outcome at once, for print. */
  showOutcome() {
    const { playback, loop } = this.#figure;
    if (!playback.isPlaying || playback.awaitsCycle) return;
    playback.seek(this.#outcome);
    loop.catchUp();
  }
}
