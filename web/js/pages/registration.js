// Registers the service worker, and tells it which files the page has loaded.

import { site, trusted } from "../site/basics.js";

export async function register() {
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
