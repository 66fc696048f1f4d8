// Hands over from a poster, which is a static image, to the live picture.
//
// A poster never waits for auxiliary or sampled runs to be computed. The live picture shows their progress instead.

import { h } from "./dom.js";
import { whenDownloaded } from "./texts.js";

/** @import { Figure } from "./figure.js" */

/**
 * Returns true if the picture shows the moment at which the figure opens.
 * @param {Figure} figure
 */
const hasArrived = ({ playback }) => !playback.isSeeking && !playback.awaitsCycle && !playback.awaitsLinkedMoment;

/**
 * Returns a text that changes with the run, the view and the moment.
 * @param {Figure} figure
 */
const stateOf = ({ plain, stage, playback }) => String([plain, stage.view, playback.linkedMoment ?? playback.moment]);

/**
 * Covers the pictures of some figures until they can draw. Any use of a figure removes the poster.
 * @param {Figure[]} figures
 * @param {object} poster
 * @param {Element | null} poster.content the poster, or null to cover the picture with its background
 * @param {boolean} poster.isExact true if it is the finished picture. It then stays until the figures have reached their
 *   moment, and while results that they draw are being downloaded.
 * @param {Promise<unknown>} [poster.opened] resolves once the figures have been sent to their run and their moment
 * @param {Element} [poster.place] the element to cover, by default the first figure's picture
 * @param {() => void} [poster.onRemove] called when the poster is gone
 */
export function keepPoster(figures, { content, isExact, opened, place = figures[0].stage.area, onRemove }) {
  const cover = place.appendChild(h("div.poster", { "aria-hidden": "true" }, content));
  const removed = new AbortController();
  const { signal } = removed;
  const remove = () => {
    removed.abort();
    cover.remove();
    for (const { root } of figures) root.classList.remove("covered", "unopened");
    onRemove?.();
  };
  addEventListener("beforeprint", remove, { signal });
  for (const { root, host, until } of figures) {
    root.classList.add("covered");
    root.classList.toggle("unopened", Boolean(opened));
    for (const type of ["click", "focusin"]) root.addEventListener(type, remove, { signal, capture: true });
    host.addEventListener("error", () => figures.some(({ player }) => !player) && remove(), { signal });
    until.signal.addEventListener("abort", remove, { signal });
  }
  let isDownloading = true;
  Promise.allSettled(figures.map(whenDownloaded)).then(() => {
    isDownloading = false;
    for (const { loop } of figures) loop.reportSoon();
  });
  /** @param {Figure} figure */
  const isReady = (figure) => (isExact ? hasArrived(figure) && !(isDownloading && figure.loop.isProvisional) : figure.loop.canPaint);
  Promise.allSettled([opened]).then(() => {
    if (signal.aborted) return;
    for (const figure of figures) {
      const state = stateOf(figure);
      const isUsed = () => !figure.playback.awaitsCycle && (figure.playing || stateOf(figure) !== state);
      figure.addEventListener("move", () => isUsed() && remove(), { signal });
      const onReport = () => {
        if (hasArrived(figure)) figure.root.classList.remove("unopened");
        if (isUsed() || figures.every(isReady)) remove();
      };
      figure.addEventListener("report", onReport, { signal });
      figure.loop.reportSoon();
    }
  });
}
