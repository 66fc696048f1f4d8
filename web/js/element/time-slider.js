// The time slider of a bare figure, and the dragging of its picture. Both follow the cycle's pace, so that idle time takes no room.

import { transportOf } from "./attributes.js";
import { make } from "./markup.js";
import { tr } from "../i18n.js";
import { isSideways, keepDrag, preventScrollWhile } from "../figure/drags.js";
import { drawsSketch } from "../figure/sketch-views.js";

/** @import { Figure } from "../figure/figure.js" */

/** The number of steps of the time slider. */
const STEPS = 200;

/** @type {Record<string, boolean | undefined>} */
const IS_FORWARD = { ArrowRight: true, ArrowUp: true, ArrowLeft: false, ArrowDown: false };

/** @param {Figure} figure @param {number} share a position in the cycle, from 0 to 1 */
const timeAt = ({ playback: { pace } }, share) => Math.round(pace.timeAfter(pace.duration * share));

/** @param {Figure} figure a figure whose position in the cycle is returned, from 0 to 1 */
const shareOf = ({ playback: { pace, moment } }) => pace.elapsedAt(moment) / (pace.duration || 1);

/** @param {Figure} figure @param {number} share */
function pauseAt(figure, share) {
  if (figure.playback.awaitsCycle) return;
  figure.pause();
  figure.seek(timeAt(figure, share));
}

/**
 * Adds the slider, between the step buttons.
 * @param {Figure} figure
 */
export function addTimeSlider(figure) {
  const { transport, stage } = figure;
  const range = make("input", { type: "range", min: 0, max: STEPS, value: 0, ariaLabel: tr("Time") });
  range.addEventListener("input", () => pauseAt(figure, range.value / STEPS));
  range.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const forward = IS_FORWARD[event.key];
    if (forward == null || !drawsSketch(stage) || event.shiftKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    figure.step(forward);
  });
  let shown = "";
  const follow = () => {
    // Several positions may round to the same time, and the keyboard must get past them.
    const position = String(Math.round(STEPS * shareOf(figure)));
    // Even an equal value would make the browser lay out the page again.
    if (position !== range.value && timeAt(figure, range.value / STEPS) !== figure.moment) range.value = position;
    if (shown !== range.value) range.style.setProperty("--part", range.value / STEPS);
    shown = range.value;
    if (!figure.playing || !range.ariaValueText) range.ariaValueText = figure.says(figure.moment);
  };
  for (const type of ["moved", "report"]) figure.addEventListener(type, follow);
  transport.stepper.firstChild.after(make("label", { className: "progress" }, make("span", {}, tr("Time")), range));
  joinTabStops(figure, range);
  dragPicture(figure);
}

/**
 * Makes the slider the only tab stop of the time controls, because a page may have dozens of bare figures. Its arrow keys
 * replace the step buttons, and Space or Enter replaces Play.
 * @param {Figure} figure
 * @param {HTMLInputElement} range
 */
function joinTabStops(figure, range) {
  const { transport, stage, host } = figure;
  for (const button of transport.stepper.querySelectorAll("button")) button.tabIndex = -1;
  range.setAttribute("aria-description", tr("The arrow keys move the time. Space plays or pauses."));
  range.addEventListener("keydown", (event) => {
    if (event.key !== " " && event.key !== "Enter") return;
    event.preventDefault();
    if (event.repeat) return;
    transport.playOrNext();
    figure.status(figure.playing ? tr("The figure is playing.") : tr("The figure is paused."));
  });
  // css/bare.css hides the slider under the same conditions.
  const hasSlider = () => transportOf(host) !== "none" && (transportOf(host) !== "quiet" || drawsSketch(stage));
  const update = () => {
    const index = hasSlider() ? -1 : 0;
    if (transport.play.tabIndex !== index) transport.play.tabIndex = index;
  };
  figure.addEventListener("report", update);
  update();
}

/**
 * Lets a sideways drag on a sketch or a sequence move the time. The browser keeps vertical swipes, and cancels their pointers.
 * @param {Figure} figure
 */
function dragPicture(figure) {
  const { stage, host } = figure;
  /** @type {HTMLElement} */
  const el = stage.pin;
  /** @type {{ x: number, y: number, share?: number } | null} */
  let start = null;
  el.addEventListener("pointerdown", (event) => {
    const { target, button, isPrimary, x, y } = event;
    start = target === el && !button && isPrimary && drawsSketch(stage) && transportOf(host) !== "none" ? { x, y } : null;
    if (start) keepDrag(event);
  });
  el.addEventListener("pointermove", ({ pointerId, x, y }) => {
    if (!start) return;
    if (start.share == null) {
      if (!isSideways(start, { x, y })) return;
      start.share = shareOf(figure);
      el.setPointerCapture(pointerId);
    }
    pauseAt(figure, start.share + (x - start.x) / el.getBoundingClientRect().width);
  });
  preventScrollWhile(el, () => start?.share != null);
  for (const type of ["pointerup", "pointercancel", "pointerleave"]) el.addEventListener(type, () => (start = null));
}
