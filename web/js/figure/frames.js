// One animation frame for all figures of a page. Every figure paints its canvas before any of them changes its elements.
// Drawing a text on a canvas makes the browser update the page's styles and layout, so each earlier change would cost an update.

/** @typedef {(time: number) => (() => void) | void} Frame paints a figure, and may return a function that updates its elements */

/** @type {Set<Frame>} */
const scheduled = new Set();
let request = 0;

/** @param {Frame} frame a function to call once, in the next animation frame */
export function scheduleFrame(frame) {
  scheduled.add(frame);
  request ||= requestAnimationFrame(runFrames);
}

/** @param {Frame} frame */
export function cancelFrame(frame) {
  if (!scheduled.delete(frame) || scheduled.size) return;
  cancelAnimationFrame(request);
  request = 0;
}

/** @param {number} time */
function runFrames(time) {
  request = 0;
  const updates = [...scheduled].map((frame) => scheduled.delete(frame) && isolate(() => frame(time)));
  for (const update of updates) if (update) isolate(update);
}

/**
 * Reports an error of one figure, without stopping the others.
 * @template T
 * @param {() => T} action
 * @returns {T | void}
 */
function isolate(action) {
  try {
    return action();
  } catch (error) {
    reportError(error);
  }
}
