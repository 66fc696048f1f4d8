// Keeps a poster, which is a static image, over a live figure's picture until that picture is complete.

import { h } from "./dom.js";

/** @import { Figure } from "./figure.js" */

/**
 * Returns true if the picture shows the moment at which the figure opens.
 * @param {Figure} figure
 */
const hasArrived = (figure) =>
  !figure.playback.isSeeking && !figure.playback.awaitsCycle && (!figure.playback.awaitsLinkedMoment || figure.call("has_fingerprint"));

/**
 * Returns true if the picture also has the results of all auxiliary and sampled runs.
 * @param {Figure} figure
 */
function isComplete(figure) {
  if (figure.working || !hasArrived(figure)) return false;
  const { showsManyRuns, width, height } = figure.stage;
  return !showsManyRuns || (figure.call("chart", width, height)?.progress ?? "final") === "final";
}

/**
 * Returns a text that changes with the run, the view and the moment.
 * @param {Figure} figure
 */
const stateOf = ({ plain, stage, playback }) => String([plain, stage.view, playback.linkedMoment ?? playback.moment]);

/**
 * Covers the pictures of some figures. The figures can be used meanwhile, and any use removes the poster.
 * @param {Figure[]} figures
 * @param {object} poster
 * @param {Element | null} poster.content the poster, or null to cover the picture with its background
 * @param {boolean} poster.isExact true if it shows the same as the figures will. Any other poster stays only
 *   until they have reached their moment.
 * @param {Promise<unknown>} [poster.opened] resolves once the figures have been sent to their run and their moment
 * @param {Element} [poster.place] the element to cover, by default the first figure's picture
 * @returns {Promise<void>} resolves when the poster is gone
 */
export async function keepPoster(figures, { content, isExact, opened, place = figures[0].stage.area }) {
  const cover = h("div.poster", { "aria-hidden": "true" }, content);
  const removed = new AbortController();
  const { signal } = removed;
  const remove = () => removed.abort();
  place.append(cover);
  for (const { root, host, until } of figures) {
    root.classList.add("covered");
    root.classList.toggle("unopened", Boolean(opened));
    for (const type of ["click", "focusin"]) root.addEventListener(type, remove, { signal, capture: true });
    host.addEventListener("error", () => figures.some(({ player }) => !player) && remove(), { signal });
    until.signal.addEventListener("abort", remove, { signal });
  }
  Promise.allSettled([opened]).then(() => {
    if (signal.aborted) return;
    for (const figure of figures) {
      const state = stateOf(figure);
      const isUsed = () => !figure.playback.awaitsCycle && (figure.playing || stateOf(figure) !== state);
      figure.addEventListener("move", () => isUsed() && remove(), { signal });
      const onReport = () => {
        if (hasArrived(figure)) figure.root.classList.remove("unopened");
        if (isUsed() || figures.every(isExact ? isComplete : hasArrived)) remove();
      };
      figure.addEventListener("report", onReport, { signal });
      figure.loop.reportSoon();
    }
  });
  await new Promise((resolve) => {
    signal.addEventListener("abort", resolve);
  });
  cover.remove();
  for (const { root } of figures) root.classList.remove("covered", "unopened");
}
