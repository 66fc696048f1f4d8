// What a figure follows without being asked: sight, width, theme, reduced motion, and printing.

import { permalink } from "./address.js";

import { onTheme } from "./theme.js";

/** @import { Figure } from "./figure.js" */

/** As wide as this, readout and controls stand open beside the picture. */
const WIDE = 760;

export const stillness = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * Has a figure follow its surroundings until it is closed.
 * @param {Figure} figure
 */
export function follow(figure) {
  const { until } = figure;
  const sight = new IntersectionObserver((entries) => {
    figure.seen = Boolean(entries.at(-1)?.isIntersecting);
    figure.sighted();
  });
  for (const observer of [sight, folding(figure)]) {
    observer.observe(figure.root);
    until.signal.addEventListener("abort", () => observer.disconnect());
  }
  figure.stage.watch(until.signal);
  document.addEventListener("visibilitychange", () => figure.loop.wake(), until);
  onTheme(() => figure.changed(), until, figure.themed);
  stillness.addEventListener("change", () => figure.still && figure.pause(), until);
  figure.controls.listen(until);
  addEventListener("beforeprint", () => figure.player && plate(figure), until);
  addEventListener("afterprint", () => (figure.status(""), figure.sighted()), until);
}

/**
 * Folds readout and controls where they do not fit beside the picture.
 * @param {Figure} figure
 */
function folding(figure) {
  let before;
  return new ResizeObserver(() => {
    const wide = figure.root.clientWidth >= WIDE;
    if (wide === before) return;
    before = wide;
    for (const section of figure.sections) section.open = wide || figure.unfolded;
    // What stands open for good, the guide does not close after a caption.
    if (wide) figure.guide.opened = [];
  });
}

/**
 * A still plate for paper: light, with the address of this moment.
 * @param {Figure} figure
 */
function plate(figure) {
  figure.status(figure.address(permalink(figure, true)));
  figure.sections[0].open = true;
  figure.stage.paint(false);
}
