// Downloads the *rest* of the site: EXTRAS, and the translations into the languages that the reader has opened.
//
// The reader's choice in the footer decides whether the rest is stored. Without a choice, any visit on a later day than
// the first one stores it, unless the browser saves data. The record of the reader outlasts a release, so each new
// release is stored by the same rule.

import { CACHE, filesIn, isPage, SCOPE, store } from "./sw-cache.js";
import { usedEarlier } from "./sw-earlier.js";

/** @import { DownloadStatus } from "../../types/download.d.ts" */

/**
 * @typedef {object} Reader
 * @property {number} firstVisit the time of the first visit, in milliseconds since 1970
 * @property {string[]} languages the tags of the translations that the reader has opened
 * @property {boolean} [wantsRest] true if the reader last started the download, and false if they cancelled it
 */

/** The name of the cache that holds the record of the reader. */
const READER_CACHE = `bivalent-reader ${SCOPE}`;
const READER_KEY = `${SCOPE}reader.json`;

/** The least time between visits on two days, in milliseconds. A visit that lasts past midnight is still one visit. */
const NIGHT = 6 * 3600 * 1000;

/** The number of files that are downloaded at once. */
const PARALLEL_FILES = 3;

/** The number of failed files at which the download stops, because the connection or the disk must have failed. */
const FAILURES_MAX = 10;

/** @type {AbortController | null} the download that is in progress */
let running = null;

/** True if the last download has left out a file. */
let hasFailed = false;

/** @type {Promise<unknown>} the last change of the record. The next change waits for it. */
let lastChange = Promise.resolve();

/** @returns {Promise<Reader | undefined>} */
const savedReader = async () => (await caches.match(READER_KEY, { cacheName: READER_CACHE }))?.json();

/**
 * Changes the record of the reader, and returns it.
 * @param {(reader: Reader) => Partial<Reader>} change
 */
function updateReader(change) {
  const updated = lastChange.then(async () => {
    const reader = (await savedReader().catch(() => null)) ?? { firstVisit: Date.now(), languages: [] };
    const before = JSON.stringify(reader);
    const after = JSON.stringify(Object.assign(reader, change(reader)));
    // A full disk must not keep the footer from reporting the failure.
    const save = async () => (await caches.open(READER_CACHE)).put(READER_KEY, new Response(after));
    if (after !== before || !(await caches.has(READER_CACHE))) await save().catch(() => {});
    return reader;
  });
  lastChange = updated.catch(() => {});
  return updated;
}

/** Creates the record of the reader, unless it exists. */
export const recordFirstVisit = () => updateReader(() => ({}));

/**
 * Notes a visit, which also permits another attempt after a failed download.
 * @param {string | undefined} language the tag of the page's language, unless it is English
 */
export async function recordVisit(language) {
  hasFailed = false;
  if (language) await updateReader(({ languages }) => ({ languages: [...new Set([...languages, language])] }));
}

/** @param {boolean} wantsRest */
export async function recordChoice(wantsRest) {
  hasFailed = false;
  await updateReader(() => ({ wantsRest }));
  if (wantsRest) return;
  running?.abort();
  running = null;
}

/** @param {Reader} reader */
function isRestWanted({ firstVisit, wantsRest }) {
  const isLaterDay = Date.now() - firstVisit > NIGHT && new Date().toDateString() !== new Date(firstVisit).toDateString();
  const { connection } = /** @type {{ connection?: { saveData: boolean } }} */ (navigator);
  return wantsRest ?? (isLaterDay && !connection?.saveData);
}

/**
 * Reports the state of the download, and starts it if it is due. The browser may stop a worker at any time, so every
 * request for the state also resumes the download. Resolves when a download that this call has started ends.
 * @param {(status: DownloadStatus) => void} report
 */
export async function continueDownload(report) {
  const stored = new Set(await filesIn(CACHE));
  const reader = await updateReader(() => ({}));
  const rest = [EXTRAS, ...reader.languages.map((tag) => TRANSLATIONS[tag] ?? {})].flatMap(Object.keys);
  const missing = rest.filter((file) => !stored.has(file));
  const download = missing.length && !running && !hasFailed && isRestWanted(reader) && downloadFiles(missing);
  const state = !missing.length ? "complete" : running ? "running" : hasFailed ? "failed" : "idle";
  report({ state, total: sizeOf(rest), remaining: sizeOf(missing) });
  await download;
}

/** @param {string[]} files */
const sizeOf = (files) => files.reduce((sum, file) => sum + SIZES[file], 0);

/** @param {string[]} missing */
async function downloadFiles(missing) {
  const { signal } = (running = new AbortController());
  // A new page replaces the visited one, so it needs the tools that the reader has used there.
  const files = [...(await usedEarlier().catch(() => [])), ...missing];
  // The pages come last. Until then, a page of the previous release opens offline, with that release's modules.
  const queue = [...files.filter((file) => !isPage(file)), ...files.filter(isPage)].values();
  let failures = 0;
  const work = async () => {
    for (const file of queue) {
      if (signal.aborted || failures >= FAILURES_MAX) return;
      await store(file, { signal }).catch(() => failures++);
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_FILES }, work));
  if (signal.aborted) return;
  running = null;
  hasFailed = failures > 0;
}
