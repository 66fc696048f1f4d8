// Maps the times of a run to the positions of its time slider, so that the story fills the track.
//
// The *story* lasts from the first narrated event to a little after the last. Within it, a position equals its time. The
// quiet times before and after it are compressed into the track's ends, so that the reader can still reach them.

/** The room before the story, after its last event, and for the rest of the run, as shares of the story's length. */
const [LEAD, AFTERMATH, TAIL] = [0.05, 0.03, 0.05];

/** The distance between two positions, in microseconds. */
export const STEP = 1000;

/** @param {number} time */
const roundUp = (time) => Math.ceil(time / STEP) * STEP;

export class TrackScale {
  #start;
  #end;
  #from;
  #to;

  /**
   * @param {[number, number]} span the times at the two ends of the track
   * @param {[number, number] | null} [events] the times of the story's first and last events, or null for an even scale
   */
  constructor([start, end], events) {
    const [first, last] = events && events[0] < Math.min(events[1], end) ? events : [start, end];
    const length = last - first;
    [this.#start, this.#end] = [start, end];
    this.#from = Math.max(start, Math.floor(first / STEP) * STEP);
    this.#to = Math.min(end, roundUp(last + AFTERMATH * length));
    /** The position of the track's left end. */
    this.min = Math.max(start, this.#from - roundUp(LEAD * length));
    /** The position of the track's right end. */
    this.max = Math.min(end, this.#to + roundUp(TAIL * length));
  }

  /** Returns true for a time outside the story, other than the two ends. @param {number} time */
  isBeyondStory(time) {
    return (this.#start < time && time < this.#from) || (this.#to < time && time < this.#end);
  }

  /** @param {number} time */
  positionOf(time) {
    if (time < this.#from) return stretch(time, [this.#start, this.#from], [this.min, this.#from]);
    return time > this.#to ? stretch(time, [this.#to, this.#end], [this.#to, this.max]) : time;
  }

  /** Returns a time's distance from the left end, as a share of the track. @param {number} time */
  shareOf(time) {
    return (this.positionOf(time) - this.min) / (this.max - this.min) || 0;
  }

  /** @param {number} position */
  timeAt(position) {
    if (position < this.#from) return stretch(position, [this.min, this.#from], [this.#start, this.#from]);
    return position > this.#to ? stretch(position, [this.#to, this.max], [this.#to, this.#end]) : position;
  }
}

/**
 * Maps a value from one interval to another. A value outside the first is mapped to the nearest end.
 * @param {number} value
 * @param {[number, number]} source
 * @param {[number, number]} target
 */
function stretch(value, [low, high], [from, to]) {
  if (value <= low) return from;
  return value >= high ? to : from + Math.round(((value - low) * (to - from)) / (high - low));
}
