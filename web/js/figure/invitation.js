// The note in a page's picture that invites the first click, such as "Click to read".

import { h, show } from "./dom.js";

/** @import { Invitation } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * Shows the note while the diagram's first example is paused, until the reader clicks in the picture.
 * @param {Figure} figure
 * @param {Invitation} invitation
 */
export function invite(figure, { target, text }) {
  const { stage, guide } = figure;
  // The objects have their own labels for a screen reader.
  const el = h("div.invitation", { "aria-hidden": "true", hidden: true }, text);
  stage.tip.before(el);
  const update = () => {
    const isBusy = figure.playing || figure.asked || guide.guiding || guide.el.hidden || stage.view !== 0;
    const place = !isBusy && guide.example === figure.examples[0] ? figure.call("invitation", target, text) : null;
    show(el, Boolean(place?.length));
    if (!place?.length) return;
    const [x, y, width, arrowX, arrowY] = place;
    const lengths = { left: x, top: y, width, "--arrow-x": arrowX - x, "--arrow-y": arrowY - y };
    for (const [name, length] of Object.entries(lengths)) el.style.setProperty(name, `${length}px`);
  };
  // The stage repaints in its own observer, which is older and therefore runs first.
  const size = new ResizeObserver(update);
  const end = () => {
    size.disconnect();
    figure.removeEventListener("report", update);
    el.remove();
  };
  size.observe(stage.area);
  figure.addEventListener("report", update);
  stage.area.addEventListener("click", end, { capture: true, once: true });
}
