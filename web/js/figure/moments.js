// The named moments below the time slider, and the shading of the run's partitions.

import { attribute, clamp, cssZoomOf, h, s, show, text, windowRect } from "./dom.js";
import { lengthOf, tr } from "../i18n.js";

/** Half the width of the slider's thumb, by which the ends of the track are inset. */
const INSET = 9;
/** An upper estimate of a character's width in a name, which saves measuring the text. */
const CHARACTER_WIDTH = 6.6;
/** The distance between a name and its tick, in CSS pixels. */
const GAP = 4;
/** The y coordinates of the slider's track and of the names' baseline. */
const [TRACK, BASELINE] = [14, 37];

/** @import { Cue, Mark } from "../../types/page.d.ts" */

export class Moments {
  /** @type {Cue[]} */
  #allCues = [];
  /** The time after which nothing is marked. */
  #horizon = Infinity;
  /** @type {Mark[]} */
  #marks = [];
  #computed = 0;
  #end = 1;
  /** The width of the track. Reading it from the element would force a layout during a frame. */
  #width = 0;
  #paths = { cuts: s("path", { class: "cuts" }), done: s("path", { class: "done" }), ticks: s("path", { class: "ticks" }) };
  #names = s("g", {});
  /** @type {number | undefined} the time of the outcome before the reader changed the network */
  #earlierOutcome;
  #earlierMark = s("circle", { class: "earlier", cy: TRACK, r: 7 });
  #tip = h("div.tip", { hidden: true });

  /**
   * @param {HTMLElement} track the element that holds the slider
   * @param {(time: number) => string} format returns a time as text
   */
  constructor(track, format) {
    track.prepend(s("svg", { class: "marks", "aria-hidden": "true" }, ...Object.values(this.#paths), this.#earlierMark, this.#names));
    track.append(this.#tip);
    track.addEventListener("pointermove", ({ clientX }) => this.#hover((clientX - windowRect(track).left) / cssZoomOf(track), format));
    new ResizeObserver(([{ contentRect }]) => {
      this.#width = contentRect.width;
      this.#draw();
    }).observe(track);
  }

  get #cues() {
    return this.#allCues.filter(({ at }) => at <= this.#horizon);
  }

  /** @param {number} horizon the time after which nothing is marked, because a mark would answer a question */
  conceal(horizon) {
    if (this.#horizon === horizon) return;
    this.#horizon = horizon;
    this.#draw();
  }

  /** The named moments, in order of time. */
  get all() {
    return this.#cues;
  }

  /** @param {Cue[]} cues the cues that have a name */
  show(cues) {
    this.#allCues = cues;
    this.#draw();
  }

  /** @param {Mark[]} marks */
  showPartitions(marks) {
    this.#marks = marks;
    this.#drawPartitions();
  }

  /** @param {number | undefined} time the time of the outcome before the reader changed the network, if it has moved */
  showEarlierOutcome(time) {
    this.#earlierOutcome = time;
    attribute(this.#earlierMark, "visibility", time == null ? "hidden" : "visible");
    attribute(this.#earlierMark, "cx", String(this.#x(time ?? 0)));
  }

  /** @param {number} end the time at the right end of the track */
  setEnd(end) {
    this.#end = end;
    this.#draw();
  }

  /** @param {number} computed the time up to which the run is computed */
  showComputed(computed) {
    if (this.#computed === computed) return;
    this.#computed = computed;
    this.#drawComputed();
  }

  /** @param {number} time */
  #x(time) {
    return Math.round(INSET + (clamp(time / this.#end, 0, 1) || 0) * (this.#width - 2 * INSET));
  }

  #draw() {
    const ticks = this.#cues.map(({ at }) => this.#x(at));
    const names = placeNames(ticks, this.#cues, this.#width);
    attribute(
      this.#paths.ticks,
      "d",
      ticks.map((x, index) => `M${x} ${TRACK}V${names[index] == null ? TRACK + 7 : BASELINE + 1}`).join(""),
    );
    const label = (/** @type {Cue} */ { name }, /** @type {number} */ index) => {
      const x = names[index];
      if (x == null) return [];
      return s("text", { x, y: BASELINE, "text-anchor": x < ticks[index] ? "end" : "start" }, new Text(name));
    };
    this.#names.replaceChildren(...this.#cues.flatMap(label));
    this.showEarlierOutcome(this.#earlierOutcome);
    this.#drawPartitions();
    this.#drawComputed();
  }

  #drawComputed() {
    attribute(this.#paths.done, "d", `M${INSET} ${TRACK}H${this.#x(this.#computed)}`);
  }

  #drawPartitions() {
    const changes = this.#marks.filter(({ kind, at }) => at <= this.#horizon && (kind === "cut" || kind === "heal"));
    const shades = changes.map(({ kind, at }, index) => {
      const [from, to] = [this.#x(at), this.#x(changes[index + 1]?.at ?? Math.min(this.#horizon, this.#end))];
      return kind === "cut" ? `M${from} ${TRACK - 6}H${to}v12H${from}z` : "";
    });
    attribute(this.#paths.cuts, "d", shades.join(""));
  }

  /** @param {number} x @param {(time: number) => string} format */
  #hover(x, format) {
    const earlier = this.#earlierOutcome == null ? [] : [{ at: this.#earlierOutcome, name: tr("the outcome before your change") }];
    const near = [...this.#cues, ...earlier].find(({ at }) => Math.abs(this.#x(at) - x) < 6);
    show(this.#tip, Boolean(near));
    if (near) text(this.#tip, `${format(near.at)}: ${near.name}`);
    this.#tip.style.left = `${x}px`;
  }
}

/**
 * Returns the x coordinate at which each name is anchored, or null if it has no room. A name is right of its
 * tick, unless it would reach the next tick or the end and has room on the left.
 * @param {number[]} ticks
 * @param {{ name: string }[]} cues
 * @param {number} width
 * @returns {(number | null)[]}
 */
export function placeNames(ticks, cues, width) {
  let free = 0;
  return ticks.map((tick, index) => {
    const length = lengthOf(cues[index].name, 2) * CHARACTER_WIDTH + 2 * GAP;
    const fitsLeft = tick - length >= free;
    if (fitsLeft && tick + length > (ticks[index + 1] ?? width)) {
      free = tick;
      return tick - GAP;
    }
    if (tick < free || tick + length > width) return null;
    free = tick + length;
    return tick + GAP;
  });
}
