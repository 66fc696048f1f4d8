// Mouse, touch and keyboard input on the timeline.

import { isSideways, preventScrollWhile } from "../figure/drags.js";
import { shortcutOf, wheeled } from "../figure/shell.js";

/**
 * @typedef {object} Movable
 * @property {(dx: number, dy: number) => void} pan moves the window by CSS pixels
 * @property {(factor: number, x?: number) => void} zoom multiplies the visible span, and keeps the event at `x` in place
 * @property {() => void} showAll
 * @property {(x: number, y: number) => void} select
 */

/** A pointer that moves by fewer CSS pixels is a click. */
const CLICK_DISTANCE = 4;

/** The distance that an arrow key moves the window, in CSS pixels. */
const KEY_DISTANCE = 80;

/**
 * @param {HTMLElement} el
 * @param {Movable} view
 */
export function listen(el, view) {
  followPointers(el, view);
  el.addEventListener("wheel", (event) => wheel(event, el, view), { passive: false });
  el.addEventListener("keydown", (event) => press(event, el, view));
}

/**
 * One pointer drags or selects, and two pointers pinch.
 * @param {HTMLElement} el
 * @param {Movable} view
 */
function followPointers(el, view) {
  /** @type {Map<number, PointerEvent>} */
  const pointers = new Map();
  let travelled = 0;
  el.addEventListener("pointerdown", (event) => {
    if (event.button) return;
    if (!pointers.size) travelled = 0;
    pointers.set(event.pointerId, event);
    el.setPointerCapture(event.pointerId);
  });
  el.addEventListener("pointermove", (event) => {
    const before = pointers.get(event.pointerId);
    if (!before) return;
    // A single finger may be about to scroll the page.
    if (event.pointerType !== "mouse" && pointers.size === 1 && !travelled && !isSideways(before, event)) return;
    pointers.set(event.pointerId, event);
    const [dx, dy] = [before.clientX - event.clientX, before.clientY - event.clientY];
    travelled += Math.hypot(dx, dy);
    const other = [...pointers.values()].find(({ pointerId }) => pointerId !== event.pointerId);
    if (!other) return view.pan(dx, dy);
    const apart = (/** @type {PointerEvent} */ one) => Math.hypot(one.clientX - other.clientX, one.clientY - other.clientY) || 1;
    view.zoom(apart(before) / apart(event), other.clientX - el.getBoundingClientRect().x);
  });
  preventScrollWhile(el, () => pointers.size > 0 && travelled > 0);
  el.addEventListener("pointercancel", (event) => pointers.delete(event.pointerId));
  el.addEventListener("pointerup", (event) => {
    const { x, y } = el.getBoundingClientRect();
    if (pointers.delete(event.pointerId) && travelled < CLICK_DISTANCE) view.select(event.clientX - x, event.clientY - y);
  });
}

/**
 * The wheel zooms with Ctrl and pans sideways. Otherwise it scrolls the page.
 * @param {WheelEvent} event
 * @param {HTMLElement} el
 * @param {Movable} view
 */
function wheel(event, el, view) {
  const factor = wheeled(event);
  if (factor) view.zoom(factor, event.clientX - el.getBoundingClientRect().x);
  else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) view.pan(event.deltaX || event.deltaY, 0);
  else return;
  event.preventDefault();
}

/**
 * @param {KeyboardEvent} event
 * @param {HTMLElement} el
 * @param {Movable} view
 */
function press(event, el, view) {
  /** @type {Record<string, () => void>} */
  const actions = {
    ArrowLeft: () => view.pan(-KEY_DISTANCE, 0),
    ArrowRight: () => view.pan(KEY_DISTANCE, 0),
    ArrowUp: () => view.pan(0, -KEY_DISTANCE),
    ArrowDown: () => view.pan(0, KEY_DISTANCE),
    PageUp: () => view.pan(-0.8 * el.clientWidth, 0),
    PageDown: () => view.pan(0.8 * el.clientWidth, 0),
    Home: () => view.pan(-Infinity, 0),
    End: () => view.pan(Infinity, 0),
    "+": () => view.zoom(1 / 2),
    "=": () => view.zoom(1 / 2),
    "-": () => view.zoom(2),
    0: () => view.showAll(),
  };
  const shortcut = shortcutOf(event);
  if (!Object.hasOwn(actions, shortcut)) return;
  event.preventDefault();
  actions[shortcut]();
}
