// A *subject* is what a diagram is about, such as a protocol. One subject's script seldom suits another, so a control or
// a phrase that picks another subject opens that subject's example. The module chooses the example.

import { Link } from "../link.js";

/** @import { Figure } from "./figure.js" */

/**
 * Opens the example of the subject that a change picks. Returns false if the change applies to the present run instead.
 * @param {Figure} figure
 * @param {string} query the keys of a control or of a phrase
 */
export function openSubject(figure, query) {
  const link = !keepsScript(figure) && figure.call("subject_link", query);
  if (!link) return false;
  figure.markTouched();
  figure.open(new Link(link).with(keptKeys(figure)), true);
  // A subject without an example has no moment to rest on, so the figure plays until its point is made.
  if (figure.player && !figure.cycle && figure.playing && !figure.opened.has("t")) {
    figure.pause();
    figure.narrator.playTo(() => figure.call("representative_time"));
  }
  return true;
}

/**
 * Returns true if the script is that of a task, a story, a guide's step or an author.
 * @param {Figure} figure
 */
function keepsScript({ guide, keepsTimes, notes, opening, page }) {
  return keepsTimes || !(page || opening.hasShownExample) || notes?.tasks?.isActive || guide.isScripted || guide.isFramed;
}

/**
 * Returns the keys for the display that survive the change.
 * @param {Figure} figure
 */
function keptKeys({ page, stage, cycle, playing }) {
  const keys = stage.viewKeys();
  if (page) return stage.showsManyRuns ? keys : { tab: keys.tab };
  // An author has chosen the view of an embedded figure.
  return { ...keys, view: stage.tabs.idOf(stage.view), play: cycle && (cycle.repeats && playing ? true : "off") };
}
