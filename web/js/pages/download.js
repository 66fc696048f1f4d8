// The footer's entry that saves the rest of the site for offline use. The service worker does the download.

import { h, text } from "../figure/dom.js";
import { tr } from "../i18n.js";

/** @import { DownloadRequest, DownloadStatus } from "../../types/download.d.ts" */

/** The time between two requests for the progress, in milliseconds. The requests also keep the worker running. */
const POLL_INTERVAL = 500;

/**
 * Returns a size in megabytes, rounded up to one decimal place.
 * @param {number} bytes
 */
const megabytes = (bytes) => (Math.ceil(bytes / 100_000) / 10).toFixed(1);

/**
 * Returns the function that shows the worker's status. Its first call adds the entry, so a browser without a worker has none.
 * @param {(request: DownloadRequest) => void} send sends a request to the worker
 * @returns {(status: DownloadStatus) => void}
 */
export function offerDownload(send) {
  const outcome = h("span", { tabIndex: -1 });
  const onclick = () => {
    // Only a download that the reader has asked for is announced.
    outcome.setAttribute("role", "status");
    send(entry.dataset.state === "running" ? "cancel" : "start");
  };
  const button = h("button", { type: "button", onclick });
  const bar = h("progress", { "aria-label": tr("Progress of the download") });
  const rest = h("span");
  const expiry = h(
    "span",
    {},
    tr("Safari deletes saved pages and drafts after seven days of browsing without a click, a tap or a key press on this site."),
  );
  const entry = h("p.offline", {}, button, bar, rest, outcome, expiry);
  let timer = 0;
  return ({ state, total, remaining }) => {
    const isRunning = state === "running";
    const size = megabytes(remaining);
    entry.dataset.state = state;
    text(button, isRunning ? tr("Cancel the download") : tr("Save the site for offline use ({size} MB)", { size }));
    Object.assign(bar, { hidden: !isRunning, max: total, value: total - remaining });
    text(rest, isRunning ? tr("{size} MB left", { size }) : "");
    text(outcome, outcomeOf(state));
    if (state === "complete" && document.activeElement === button) outcome.focus({ preventScroll: true });
    button.hidden = state === "complete";
    if (!entry.isConnected) document.querySelector(".foot-page")?.append(entry);
    clearInterval(timer);
    if (isRunning) timer = setInterval(send, POLL_INTERVAL, "status");
  };
}

/** @param {DownloadStatus["state"]} state */
function outcomeOf(state) {
  if (state === "failed") return tr("The download failed. Check the connection and the free disk space, and try again.");
  if (state !== "complete") return "";
  return tr("The diagrams and the chapter are saved for offline use. The tools and the manual need a connection the first time.");
}
