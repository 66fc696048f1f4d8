// Smooths the picture of a run that counts steps. The playhead moves by whole steps at once, so results,
// links and saved images never show half a step. Only the picture on the canvas trails it for a moment.

/** The time in which the picture catches up with one step, in milliseconds. */
const STEP_DURATION = 400;
/** The time in which the picture catches up with a change of settings, in milliseconds. */
const CHANGE_DURATION = 800;

export class Glide {
  /** @type {number | null} the playhead's step in the last frame */
  #step = null;
  /** The value of `steps` at the start of the current glide. */
  #distance = 0;
  /** The remaining share of the current glide's duration. */
  #remaining = 0;
  #change = 0;

  /** The number of steps by which the picture trails the playhead. It is negative after a step back. */
  get steps() {
    return this.#remaining && this.#distance * this.#remaining ** 2;
  }

  /** The share of the last change of settings that the picture has yet to show. */
  get change() {
    return this.#change;
  }

  get isMoving() {
    return this.#remaining > 0 || this.#change > 0;
  }

  /** Starts the transition from the previous settings. */
  beginChange() {
    this.#change = 1;
  }

  /**
   * Moves the picture by one frame. Returns true if it must be painted again.
   * @param {number} step the playhead's step
   * @param {number} elapsed the real time since the last frame in milliseconds, or `Infinity` to arrive at once
   */
  advance(step, elapsed) {
    const moved = step - (this.#step ?? step);
    this.#step = step;
    if (moved) {
      // A longer seek passes steps that the picture never shows, so it does not glide.
      this.#distance = Math.max(-1, Math.min(1, this.steps + moved));
      this.#remaining = Math.abs(moved) === 1 ? 1 : 0;
    }
    const needsPaint = moved !== 0 || this.isMoving;
    this.#remaining = Math.max(0, this.#remaining - elapsed / STEP_DURATION);
    this.#change = Math.max(0, this.#change - elapsed / CHANGE_DURATION);
    return needsPaint;
  }
}
