// What a figure follows without being asked: sight, theme, reduced motion, and printing.

import { permalink } from "./address.js";
import { h } from "./dom.js";
import { onTheme } from "./theme.js";
import { hasWholeSite } from "../site/addresses.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "./figure.js" */

export const stillness = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * Has a figure follow its surroundings until it is closed.
 * @param {Figure} figure
 */
export function follow(figure) {
  const { until } = figure;
  const sight = new IntersectionObserver((entries) => figure.loop.setVisible(Boolean(entries.at(-1)?.isIntersecting)));
  sight.observe(figure.root);
  until.signal.addEventListener("abort", () => sight.disconnect());
  figure.stage.watch(until.signal);
  document.addEventListener("visibilitychange", () => figure.loop.wake(), until);
  onTheme(() => figure.changed(), until, figure.themed);
  stillness.addEventListener("change", () => followMotion(figure), until);
  followPixelRatio(figure);
  figure.controls.listen(until);
  addEventListener("beforeprint", () => figure.player && plate(figure), until);
  addEventListener("afterprint", () => returnToScreen(figure), until);
}

/** @param {Figure} figure */
function followMotion(figure) {
  figure.cycle?.invalidate();
  if (!figure.still) return;
  figure.cycle?.showOutcome();
  figure.pause();
}

/**
 * Paints again after a zoom or a move to another screen, which need not change the picture's size.
 * @param {Figure} figure
 */
function followPixelRatio(figure) {
  const changed = () => {
    figure.changed();
    followPixelRatio(figure);
  };
  matchMedia(`(resolution:${devicePixelRatio}dppx)`).addEventListener("change", changed, { once: true, signal: figure.until.signal });
}

/**
 * A still plate for paper: light, with the address of this moment.
 * @param {Figure} figure
 */
function plate(figure) {
  // An element cancels this event if it prints a static image instead.
  if (!figure.dispatchEvent(new Event("print", { cancelable: true }))) return;
  figure.loop.finish();
  if (hasWholeSite) figure.status(figure.address(permalink(figure, true)));
  figure.call("set_print", true);
  figure.stage.panes.setPrinting(true);
  figure.stage.paint(false, false);
  markUnfinished(figure, figure.loop.isRunPending || figure.loop.isProvisional);
}

/**
 * Puts a notice in the place of a picture that could not be completed for print, or removes that notice.
 * @param {Figure} figure
 * @param {boolean} isUnfinished
 */
function markUnfinished({ stage }, isUnfinished) {
  stage.area.querySelector(".unfinished")?.remove();
  if (!isUnfinished) return;
  const notice = tr("This picture was still being computed. Wait until it is complete on the screen, and print again.");
  stage.canvas.before(h("p.unfinished", {}, notice));
}

/** @param {Figure} figure */
function returnToScreen(figure) {
  markUnfinished(figure, false);
  figure.status("");
  figure.call("set_print", false);
  figure.stage.panes.setPrinting(false);
  figure.loop.setVisible(figure.seen);
}
