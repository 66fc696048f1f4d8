// Keeps the control that a reader is using at its place in the window. If the figure has to grow above that control, the
// page scrolls by the same distance.

/** @import { Figure } from "../figure/figure.js" */

/**
 * Returns the parent of an element in the rendered tree, which continues through slots and shadow roots.
 * @param {Element} el
 */
const parentOf = (el) => el.assignedSlot ?? el.parentElement ?? /** @type {ShadowRoot} */ (el.getRootNode()).host;

/** @param {Element} el */
const topOf = (el) => el.getBoundingClientRect().top;

/**
 * Scrolls the boxes around an element, from the innermost, until it has a position in the window.
 * @param {Element} el
 * @param {number} top
 */
function scrollBack(el, top) {
  for (let box = parentOf(el); box && Math.abs(topOf(el) - top) >= 1; box = parentOf(box)) {
    const isScrollable = box === el.ownerDocument.scrollingElement || /auto|scroll/.test(getComputedStyle(box).overflowY);
    if (isScrollable) box.scrollBy({ top: topOf(el) - top, behavior: "instant" });
  }
}

/** @param {Figure} figure */
export function anchorControls({ root, host, stage, until: { signal } }) {
  /** @type {{ el: Element, top: number, height: number } | null} the control, its position, and the figure's height then */
  let anchor = null;
  /** @param {Element | null | undefined} el */
  const hold = (el) => {
    const top = el ? topOf(el) : NaN;
    anchor = el && top > 0 && top < innerHeight ? { el, top, height: host.offsetHeight } : null;
  };
  /** @param {Event} event */
  const onUse = (event) => {
    const target = /** @type {Element} */ (event.composedPath()[0]);
    hold(root.contains(target) ? target.closest(".controls .row input,.controls .row select") : null);
  };
  const options = { signal, capture: true, passive: true };
  for (const type of ["pointerdown", "keydown", "input"]) addEventListener(type, onUse, options);
  // A scroll that comes with a new height is the browser's reaction to it, and not the reader's.
  addEventListener("scroll", () => anchor?.height === host.offsetHeight && hold(anchor?.el), options);
  let width = 0;
  const sizes = new ResizeObserver(() => {
    if (width !== host.offsetWidth) anchor = null;
    width = host.offsetWidth;
    if (anchor?.el.getClientRects().length) scrollBack(anchor.el, anchor.top);
    hold(anchor?.el);
  });
  for (const el of [host, stage.area]) sizes.observe(el);
  signal.addEventListener("abort", () => sizes.disconnect());
}
