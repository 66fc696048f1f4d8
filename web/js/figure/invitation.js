// The note in a page's picture that invites the first click, such as "Click to read".

import { h, show } from "./dom.js";
import { byPointer } from "../i18n.js";

/** @import { Invitation } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * Shows the note in the opening picture of the first example, until the reader clicks in the picture.
 * In another run or at another moment, the object may not offer the action that the note names.
 * @param {Figure} figure
 * @param {Invitation} invitation
 */
export function invite(figure, invitation) {
  const [target, text] = [invitation.target, byPointer(invitation.text, invitation.touch || invitation.text)];
  const { stage, guide } = figure;
  // The objects have their own labels for a screen reader.
  const el = h("div.invitation", { "aria-hidden": "true", hidden: true }, text);
  stage.tip.before(el);
  const update = () => {
    const isBusy = figure.playing || figure.asked || guide.guiding || guide.el.hidden || stage.view !== 0;
    const [{ link, at }] = figure.examples[0].steps;
    const isOpening = figure.plain === link && figure.moment === at;
    const place = isOpening && !isBusy ? figure.call("invitation", target, text) : null;
    show(el, Boolean(place?.length));
    if (!place?.length) return;
    const [x, y, width, arrowX, arrowY, tipX, tipY] = place;
    const [dx, dy] = [tipX - arrowX, tipY - arrowY];
    el.style.setProperty("--angle", `${Math.atan2(dy, dx)}rad`);
    const lengths = { left: x, top: y, width, "--arrow-x": arrowX - x, "--arrow-y": arrowY - y, "--reach": Math.hypot(dx, dy) };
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
