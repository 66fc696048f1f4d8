// Decides who gets a drag. A gesture that ends as a scroll belongs to the page, and changes no slider. A drag that a control
// or a picture handles does not reach the page, where it might turn a slide.

/** The sideways distance after which a press is a drag, in CSS pixels. */
const DRAG_DISTANCE = 8;

/** The events that follow `pointerdown` in one gesture. A host page may listen to any of the three families. */
const REST_OF_GESTURE = [
  ...["pointermove", "pointerup", "pointercancel"],
  ...["touchstart", "touchmove", "touchend", "touchcancel"],
  ...["mousedown", "mousemove", "mouseup"],
];

/** @typedef {{ x: number, y: number }} Point */

/**
 * @typedef {object} SliderTouch
 * @property {HTMLInputElement} range
 * @property {PointerEvent} start
 * @property {"undecided" | "drag" | "scroll"} kind
 * @property {string} before the slider's value when the finger landed
 * @property {string} [withheld] the value under the finger, while the gesture is undecided
 */

/** @param {Point} from @param {Point} to */
export const isSideways = (from, to) => Math.abs(to.x - from.x) >= Math.max(DRAG_DISTANCE, Math.abs(to.y - from.y));

/**
 * Keeps the browser from scrolling during a drag. `touch-action: pan-y` is not enough, because iOS cancels the pointer
 * as soon as a sideways drag strays up or down. The listener must exist before the finger lands.
 * @param {HTMLElement} el
 * @param {() => boolean} isDragging
 */
export function preventScrollWhile(el, isDragging) {
  el.addEventListener("touchmove", (event) => isDragging() && event.cancelable && event.preventDefault(), { passive: false });
}

/**
 * Stops all events of a gesture at the element that handles it.
 * @param {Event} press the event `pointerdown`, in a listener of that element
 */
export function keepDrag(press) {
  const next = new AbortController();
  const options = { signal: next.signal, passive: true };
  /** @param {Event & { buttons?: number }} event */
  const stop = (event) => {
    const isHover = event.type.endsWith("move") && event.buttons === 0;
    if (!isHover) event.stopPropagation();
  };
  press.stopPropagation();
  for (const type of REST_OF_GESTURE) press.currentTarget?.addEventListener(type, stop, options);
  // A tap sends its mouse events after the finger has lifted, so only the next gesture marks the end of this one.
  addEventListener("pointerdown", ({ isPrimary }) => isPrimary && next.abort(), { ...options, capture: true });
}

/**
 * Makes every slider in a tree ignore scrolls. The browser moves a slider as soon as a finger lands on it, so that change is
 * withheld until the finger lifts or moves sideways. The sliders' own listeners need no special case for it.
 * @param {Document | ShadowRoot} root
 */
export function guardSliders(root) {
  /** @type {SliderTouch | null} */
  let touch = null;
  /** @param {string} type @param {(event: any) => unknown} listener */
  const on = (type, listener) => root.addEventListener(type, listener, { capture: true, passive: true });
  /** @param {PointerEvent} event */
  const touchOf = (event) => (touch?.start.pointerId === event.pointerId ? touch : null);
  /** @param {SliderTouch | null} held */
  const accept = (held) => {
    if (held?.kind !== "undecided") return;
    held.kind = "drag";
    moveSlider(held.range, held.withheld);
  };
  on("pointerdown", (start) => {
    const range = start.target;
    if (canStartScroll(start, root)) touch = { range, start, kind: "undecided", before: range.value };
    else if (start.isPrimary) touch = null;
  });
  on("pointermove", (event) => touch && isSideways(touch.start, event) && accept(touchOf(event)));
  on("pointerup", (event) => accept(touchOf(event)));
  on("pointercancel", (event) => {
    const held = touchOf(event);
    if (held?.kind === "drag") moveSlider(held.range, held.before);
    if (held) held.kind = "scroll";
  });
  /** @param {Event} event */
  const withhold = (event) => {
    if (touch?.range !== event.target || touch.kind === "drag") return;
    event.stopPropagation();
    if (event.type === "input") touch.withheld = touch.range.value;
    touch.range.value = touch.before;
  };
  for (const type of ["input", "change"]) on(type, withhold);
  // A slider still follows the finger after its pointer is cancelled.
  for (const type of ["touchend", "touchcancel", "keydown"]) on(type, ({ target }) => target === touch?.range && (touch = null));
}

/**
 * Returns true if a finger or a pen has landed on a slider of a tree, and the browser may still scroll.
 * @param {PointerEvent} press
 * @param {Document | ShadowRoot} root
 */
function canStartScroll({ target, pointerType }, root) {
  const el = /** @type {HTMLInputElement} */ (target);
  return pointerType !== "mouse" && el.type === "range" && el.getRootNode() === root && getComputedStyle(el).touchAction !== "none";
}

/** @param {HTMLInputElement} range @param {string | undefined} value */
function moveSlider(range, value) {
  if (value == null || value === range.value) return;
  range.value = value;
  range.dispatchEvent(new Event("input", { bubbles: true, composed: true }));
}
