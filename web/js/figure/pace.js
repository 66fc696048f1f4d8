// The automatic speed of a run: a map between the run's time and the time spent watching it.

export class Pace {
  #points;

  /** @param {[number, number][]} points times in the run, each with the milliseconds after which playback reaches it */
  constructor(points) {
    this.#points = points;
  }

  /** The milliseconds after which playback reaches the last point. */
  get duration() {
    return this.#points.at(-1)?.[1] ?? 0;
  }

  /**
   * Returns true if the pace extends beyond a time. It does not while the run is still being computed there.
   * @param {number} time
   */
  covers(time) {
    return time < (this.#points.at(-1)?.[0] ?? 0);
  }

  /**
   * Returns the milliseconds after which playback reaches a time.
   * @param {number} time
   */
  elapsedAt(time) {
    return this.#interpolate(time, 0, 1);
  }

  /**
   * Returns the time that playback reaches after some milliseconds.
   * @param {number} elapsed
   */
  timeAfter(elapsed) {
    return this.#interpolate(elapsed, 1, 0);
  }

  /**
   * Returns the last time at or before `time` at which the speed changes.
   * @param {number} time
   */
  lastChange(time) {
    return this.#points.findLast(([at]) => at <= time)?.[0] ?? 0;
  }

  /**
   * @param {number} value
   * @param {0 | 1} known the column of `value`
   * @param {0 | 1} wanted the column of the result
   */
  #interpolate(value, known, wanted) {
    const index = this.#points.findIndex((point) => point[known] > value);
    if (index < 1) return this.#points.at(index)?.[wanted] ?? 0;
    const [from, to] = [this.#points[index - 1], this.#points[index]];
    return from[wanted] + ((value - from[known]) * (to[wanted] - from[wanted])) / (to[known] - from[known]);
  }
}
