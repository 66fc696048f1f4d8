// Relates the lines of a scenario to the parts of its picture.
//
// A *band* is the area of one event time in a sequence. A line owns the bands from its start to its end.

/** @import { CompiledLine } from "../../types/page.d.ts" */
/** @typedef {[at: number, x: number, y: number, w: number, h: number]} Band */
/** @typedef {{ x: number, y: number, w: number, h: number }} Area */

/**
 * Returns the line that is in progress at a time. A line that takes time is preferred to one that does not.
 * @param {CompiledLine[]} lines
 * @param {number} time
 */
export function lineAt(lines, time) {
  const current = lines.filter(({ startUs, endUs, expectation }) => !expectation && startUs <= time && time <= endUs);
  return current.findLast(({ startUs, endUs }) => startUs < endUs) ?? current.at(-1);
}

/**
 * Returns the line that explains a point of the picture: the only line about the object there, or else the line of its time.
 * @param {CompiledLine[]} lines
 * @param {{ target?: string, time?: number }} point
 */
export function lineOf(lines, { target = "", time }) {
  const about = lines.filter(({ targets, expectation }) => !expectation && targets.includes(target));
  return about.length === 1 || time == null ? about.at(-1) : (lineAt(about, time) ?? lineAt(lines, time));
}

/**
 * Returns the areas of a line, one for each row of the sequence that it touches.
 * @param {CompiledLine} line
 * @param {Band[]} bands
 */
export function areasOf({ startUs, endUs }, bands) {
  /** @type {Area[]} */
  const areas = [];
  for (const [, x, y, w, h] of bands.filter(([at]) => startUs <= at && at <= endUs)) {
    const last = areas.at(-1);
    if (last?.y === y) last.w = x + w - last.x;
    else if (last?.x === x && last.w === w) last.h = y + h - last.y;
    else areas.push({ x, y, w, h });
  }
  return areas;
}
