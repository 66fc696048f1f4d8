// Changes a figure's picture for its guide. None of this counts as a change by the reader.

import { panesOf } from "./guide-steps.js";

/** @import { Figure } from "./figure.js" */

/**
 * Shows a moment of a run, paused.
 * @param {Figure} figure
 * @param {string} link the run's link, in the form that `plain` has
 * @param {number} at
 */
export function showMoment(figure, link, at) {
  figure.replay.cancel();
  figure.pause();
  figure.asked?.close();
  if (link !== figure.plain) {
    if (!figure.load(link)) return;
    figure.known();
    figure.voice.hush();
    figure.notice.showIssues([], true);
    figure.stage.frame();
    figure.refresh(at);
  }
  figure.controls.setOrigin(at);
  // `figure.seek` would limit the time to the end of the run, which may still be unknown.
  figure.playback.seek(at);
  figure.loop.followPlayback();
}

/**
 * Gives the picture other panes, and opens their initial tab.
 * @param {Figure} figure
 * @param {string} panes a value of the link key `panes`
 */
export function showPanes(figure, panes) {
  figure.stage.panes.open("");
  if (panesOf({ link: figure.plain }) === panes) return;
  figure.call("set_panes", panes);
  figure.known();
  figure.stage.frame();
  figure.loop.reportSoon();
}
