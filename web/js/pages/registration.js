// Registers the service worker, and tells it which files the page needs.

import { offerDownload } from "./download.js";
import { pageLanguage, site, trusted } from "../site/basics.js";

export async function register() {
  const { serviceWorker } = navigator;
  const [registration] = await Promise.all([serviceWorker.register(trusted.createScriptURL(new URL("sw.js", site))), pageLanguage()]);
  // A tool that blocks service workers may register none, and report no error.
  if (!registration) return;
  /** @param {object} message */
  const send = (message) => registration.active?.postMessage(message);
  const showStatus = offerDownload((download) => send({ download }));
  serviceWorker.addEventListener("message", ({ data }) => data?.download && showStatus(data.download));
  // The browser's own list has a limited length.
  const loaded = new Set(loadedFiles(performance));
  // A download that began before the worker took control may end later.
  const observer = new PerformanceObserver((list) => {
    const used = loadedFiles(list).filter((address) => !loaded.has(address));
    for (const address of used) loaded.add(address);
    if (used.length) send({ used });
  });
  observer.observe({ entryTypes: ["resource", "mark"] });
  const reportVisit = () => send({ loaded: [...loaded], images: pageImages() });
  serviceWorker.addEventListener("controllerchange", reportVisit);
  reportVisit();
}

/**
 * Returns the addresses of the files that the page and its Web Workers have loaded. `Job` records the workers' files in marks.
 * @param {Performance | PerformanceObserverEntryList} timeline
 * @returns {string[]}
 */
function loadedFiles(timeline) {
  const marks = /** @type {PerformanceMark[]} */ (timeline.getEntriesByName("bivalent:loaded"));
  return [...timeline.getEntriesByType("resource").map(({ name }) => name), ...marks.flatMap(({ detail }) => detail)];
}

/** Returns the addresses of the page's images on this screen, including those that load only when they come into view. */
function pageImages() {
  return [...document.images].map((image) => {
    const sources = [...(image.closest("picture")?.querySelectorAll("source") ?? [])];
    const source = sources.find(({ media }) => matchMedia(media).matches);
    return source ? new URL(source.srcset, document.baseURI).href : image.src;
  });
}
