// One switch for all repeating figures of a page. The pause button of each of them operates it.

/** @import { Figure } from "./figure.js" */

/** @type {Set<Figure>} the page's repeating figures */
const loops = new Set();
/** @type {WeakSet<Figure>} the figures that would play if the reader had not paused the page */
const held = new WeakSet();
let isPaused = false;

/**
 * Connects a repeating figure that has just opened a link. It does not start if the reader has paused the page.
 * @param {Figure} figure
 */
export function addLoop(figure) {
  if (!loops.has(figure)) figure.until.signal.addEventListener("abort", () => loops.delete(figure));
  loops.add(figure);
  if (!isPaused || !figure.playing) return;
  figure.playback.pause();
  held.add(figure);
}

/** @param {Figure} figure a figure that is paused for a reason of its own, so that the switch must not start it */
export const forgetLoop = (figure) => void held.delete(figure);

/** @param {Figure} pressed a repeating figure that the reader has just paused or started, and that the others follow */
export function switchLoops(pressed) {
  isPaused = !pressed.playing;
  if (isPaused && !pressed.still) held.add(pressed);
  for (const figure of loops) {
    if (isPaused && figure.playing) hold(figure);
    else if (!isPaused && held.delete(figure) && figure.player && !figure.playing) figure.toggle();
  }
  pressed.useLanguage();
}

/** @param {Figure} figure a figure that is to rest on its outcome, which the text around it describes */
function hold(figure) {
  figure.pause();
  if (figure.cycle && !figure.playback.awaitsCycle && !figure.guide.isScripted) figure.seek(figure.cycle.outcome);
  held.add(figure);
}
