// The named moments below the time slider, and the shading of the run's partitions.

import { attribute, clamp, cssZoomOf, h, s, show, text, windowRect } from "./dom.js";
import { TrackScale } from "./track-scale.js";
import { lengthOf } from "../i18n.js";

/** Half the width of the slider's thumb, by which the ends of the track are inset. */
const INSET = 9;
/** An upper estimate of a character's width in a name, which saves measuring the text. */
const CHARACTER_WIDTH = 6.2;
/** The smallest distance between two names, in CSS pixels. */
const GAP = 10;
/** The y coordinates of the slider's track and of the names' baseline. */
const [TRACK, BASELINE] = [14, 35];

/** @import { Cue, Mark } from "../../types/page.d.ts" */

export class Moments {
  /** @type {Cue[]} */
  #allCues = [];
  /** The time after which nothing is marked. */
  #horizon = Infinity;
  /** @type {Mark[]} */
  #marks = [];
  #computed = 0;
  #scale = new TrackScale([0, 1], null);
  /** The width of the track. Reading it from the element would force a layout during a frame. */
  #width = 0;
  #paths = { cuts: s("path", { class: "cuts" }), done: s("path", { class: "done" }), ticks: s("path", { class: "ticks" }) };
  #names = s("g", {});
  #tip = h("div.tip", { hidden: true });

  /**
   * @param {HTMLElement} track the element that holds the slider
   * @param {(time: number) => string} format returns a time as text
   */
  constructor(track, format) {
    track.prepend(s("svg", { class: "marks", "aria-hidden": "true" }, ...Object.values(this.#paths), this.#names));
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

  /** @param {TrackScale} scale */
  setScale(scale) {
    this.#scale = scale;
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
    return Math.round(INSET + clamp(this.#scale.shareOf(time), 0, 1) * (this.#width - 2 * INSET));
  }

  #draw() {
    const ticks = this.#cues.map(({ at }) => this.#x(at));
    const names = placeNames(ticks, this.#cues, this.#width);
    attribute(this.#paths.ticks, "d", ticks.map((x) => `M${x} ${TRACK}v6`).join(""));
    const label = (/** @type {Cue} */ { name }, /** @type {number} */ index) =>
      names[index] == null ? [] : s("text", { x: names[index], y: BASELINE, "text-anchor": "middle" }, new Text(name));
    this.#names.replaceChildren(...this.#cues.flatMap(label));
    this.#drawPartitions();
    this.#drawComputed();
  }

  #drawComputed() {
    attribute(this.#paths.done, "d", `M${INSET} ${TRACK}H${this.#x(this.#computed)}`);
  }

  #drawPartitions() {
    const changes = this.#marks.filter(({ kind, at }) => at <= this.#horizon && (kind === "cut" || kind === "heal"));
    const shades = changes.map(({ kind, at }, index) => {
      const [from, to] = [this.#x(at), this.#x(changes[index + 1]?.at ?? this.#horizon)];
      return kind === "cut" ? `M${from} ${TRACK - 6}H${to}v12H${from}z` : "";
    });
    attribute(this.#paths.cuts, "d", shades.join(""));
  }

  /** @param {number} x @param {(time: number) => string} format */
  #hover(x, format) {
    const near = this.#cues.find(({ at }) => Math.abs(this.#x(at) - x) < 6);
    show(this.#tip, Boolean(near));
    if (near) text(this.#tip, `${format(near.at)}: ${near.name}`);
    this.#tip.style.left = `${x}px`;
  }
}

/**
 * Returns the x coordinate of each name's middle, or null if it has no room. A name is below its tick, and moves aside
 * only as far as it still reaches that tick. Later names come first, because a story ends with its point.
 * @param {number[]} ticks
 * @param {{ name: string }[]} cues
 * @param {number} width
 * @returns {(number | null)[]}
 */
export function placeNames(ticks, cues, width) {
  let free = width;
  const halves = cues.map(({ name }) => (lengthOf(name, 2) * CHARACTER_WIDTH) / 2);
  /** @param {number} tick @param {number} index */
  const place = (tick, index) => {
    const half = halves[index];
    const besideEarlier = index ? Math.max(ticks[index - 1], halves[index - 1]) + halves[index - 1] + GAP + half : half;
    const x = Math.min(Math.max(tick, half, Math.min(besideEarlier, tick + half)), free - half);
    if (x < half || x + half < tick) return null;
    free = x - half - GAP;
    return Math.round(x);
  };
  return [...ticks.entries()].reduceRight((later, [index, tick]) => [place(tick, index), ...later], /** @type {(number | null)[]} */ ([]));
}
