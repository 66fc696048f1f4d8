// Keeps figures with the same `clock` attribute at the same time. One figure leads, and the others follow.

/** @import { Figure } from "../figure/figure.js" */

/** @type {Map<Figure, string>} the name of each figure's clock */
const clocks = new Map();
/** @type {Map<string, Figure>} */
const leaders = new Map();

/**
 * Puts a figure on a clock, or takes it off its clock.
 * @param {Figure} figure
 * @param {string | null} name
 */
export function setClock(figure, name) {
  const before = clocks.get(figure);
  if (before != null && leaders.get(before) === figure) leaders.delete(before);
  clocks.delete(figure);
  figure.removeEventListener("move", moved);
  if (name == null) return;
  clocks.set(figure, name);
  figure.addEventListener("move", moved);
  const leader = leaders.get(name);
  if (leader?.player) follow(figure, leader.moment);
}

/** @param {Event} event */
function moved(event) {
  const figure = /** @type {Figure} */ (event.target);
  const [name, time] = [clocks.get(figure), figure.playback.shownTime];
  if (name == null || time == null) return;
  if (!leaders.get(name)?.player) leaders.set(name, figure);
  if (leaders.get(name) !== figure) return;
  for (const [other, clock] of clocks) if (clock === name && other !== figure && other.player) follow(other, time);
}

/** @param {Figure} figure @param {number} time */
function follow(figure, time) {
  if (figure.playing) figure.pause();
  figure.seek(time);
  // A screen reader hears only the leader.
  figure.voice.mute();
}

/**
 * Makes a figure the leader of its clock. If the previous leader was playing, this figure continues.
 * @param {Figure} figure
 */
export function takeLead(figure) {
  const name = clocks.get(figure);
  if (name == null) return;
  const before = leaders.get(name);
  leaders.set(name, figure);
  if (before === figure || !before?.playing) return;
  before.pause();
  figure.transport.setSpeed(before.playback.speed);
  figure.toggle();
}
