// Registers the service worker, which stores the site for offline use. Every page loads this script.

import { trusted } from "../figure/dom.js";
import { site } from "../site/addresses.js";

/** The time between two checks whether the page's figure has loaded, in milliseconds. */
const POLL_INTERVAL = 250;

// An embedded figure must not download the whole site.
if (!new URLSearchParams(location.search).has("embed")) {
  if (document.readyState === "complete") registerWhenLive();
  else addEventListener("load", registerWhenLive);
}

/** Waits for the page's figure, so that the worker's downloads do not delay it. */
function registerWhenLive() {
  if (document.querySelector(".loading")) setTimeout(registerWhenLive, POLL_INTERVAL);
  // Without a service worker, the site still works online.
  else register().catch(() => {});
}

async function register() {
  const { serviceWorker } = navigator;
  await serviceWorker.register(trusted.createScriptURL(new URL("sw.js", site)));
  /** @param {ServiceWorker | null} worker */
  const requestDownloads = (worker) =>
    worker?.postMessage({ loaded: [...performance.getEntriesByType("resource").map(({ name }) => name), ...loadedByWorkers(performance)] });
  serviceWorker.addEventListener("controllerchange", () => requestDownloads(serviceWorker.controller));
  const registration = await serviceWorker.ready;
  requestDownloads(registration.active);
  // A Web Worker that started before the service worker took control may finish a download later.
  new PerformanceObserver((list) => registration.active?.postMessage({ used: loadedByWorkers(list) })).observe({ type: "mark" });
}

/**
 * Returns the addresses of the files that the page's Web Workers have loaded. `Job` records them in marks.
 * @param {Performance | PerformanceObserverEntryList} timeline
 * @returns {string[]}
 */
function loadedByWorkers(timeline) {
  return /** @type {PerformanceMark[]} */ (timeline.getEntriesByName("bivalent:loaded")).flatMap(({ detail }) => detail);
}
