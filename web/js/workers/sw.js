// The service worker, which stores the pages that a reader visits, so that they open offline. sw-download.js stores the others.
//
// A page comes from the host whenever the host answers, so a link always opens in the newest release.
// The page names its other files by their build, and those come from the cache. A new worker can
// therefore take over at once, and never needs to reload a page.

import { CACHE, cached, discardDamagedFiles, fetchListed, isListed, listedName, put, SCOPE, store } from "./sw-cache.js";
import { continueDownload, recordChoice, recordFirstVisit, recordVisit } from "./sw-download.js";
import { deleteReplacedCaches, storedCopy } from "./sw-earlier.js";

/** @import { DownloadRequest } from "../../types/download.d.ts" */

/** The time for which a stored file waits for the host's answer, in milliseconds. */
const HOST_TIMEOUT = 3000;

/** The page that appears offline in place of a page that is not stored. Each language has one. */
const FALLBACK_PAGE = "offline.html";

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(activate()));
addEventListener("fetch", (event) => {
  const response = event.request.method === "GET" && respond(event.request);
  if (response) event.respondWith(response);
});
addEventListener("message", (event) => {
  const page = /** @type {Client} */ (event.source);
  if (event.data === "check") event.waitUntil(discardDamagedFiles());
  else if (event.data?.loaded) event.waitUntil(storeVisit(page.url, event.data).then(() => answer(page, "status")));
  else if (event.data?.used) event.waitUntil(storeUsed(event.data.used));
  else if (event.data?.download) event.waitUntil(answer(page, event.data.download));
});

/** Stores all of FILES, or fails if one is missing or differs from its digest. */
async function install() {
  const existed = await caches.has(CACHE);
  const results = await Promise.allSettled(Object.keys(FILES).map((file) => store(file)));
  const failure = results.find((result) => result.status === "rejected");
  if (failure && !existed) await caches.delete(CACHE);
  if (failure) throw failure.reason;
  await recordFirstVisit();
  await skipWaiting();
}

async function activate() {
  await deleteReplacedCaches();
  await clients.claim();
}

/**
 * Returns the response to a request, or null to leave the request to the browser.
 * @param {Request} request
 * @returns {Response | Promise<Response> | null}
 */
function respond(request) {
  const { origin, pathname, search } = new URL(request.url);
  const address = origin + pathname;
  if (!address.startsWith(SCOPE)) return null;
  const file = listedName(address);
  if (isListed(file)) return namesThisBuild(request.url) ? fromCache(request, file) : newest(request, file);
  if (isListed(`${file}/`)) return withSlash(request, `${address}/${search}`);
  if (file.startsWith("assets/")) return caches.match(address).then((response) => response ?? fetch(request));
  // A page of an earlier release may have an image that this release lacks.
  return buildOf(request.url) ? newest(request, file) : null;
}

/**
 * Returns the build that the query of an address names, or null.
 * @param {string} address
 */
const buildOf = (address) => new URL(address).searchParams.get("build");

/**
 * Returns true if an address belongs to this build, so that its file can never change.
 * @param {string} address
 */
const namesThisBuild = (address) => address.startsWith(`${SCOPE}assets/${BUILD}/`) || buildOf(address) === BUILD;

/**
 * Redirects to a page's address with the final slash, which its relative addresses need. If the host removes that slash,
 * the two redirects would repeat forever, so the host then answers the request.
 * @param {Request} request
 * @param {string} address
 */
async function withSlash(request, address) {
  const answer = await fetch(address, { method: "HEAD", redirect: "manual", signal: AbortSignal.timeout(HOST_TIMEOUT) }).catch(() => null);
  return answer?.type === "opaqueredirect" ? fetch(request) : Response.redirect(address);
}

/**
 * Returns the host's file, or the stored one if the host fails or is slow.
 * @param {Request} request
 * @param {string} file
 */
async function newest(request, file) {
  const fetched = fetch(request, { cache: "no-cache" });
  /** @type {Promise<null>} */
  const timeout = new Promise((resolve) => {
    setTimeout(resolve, HOST_TIMEOUT, null);
  });
  const response = await Promise.race([fetched.catch(() => null), timeout]);
  if (response?.ok || response?.type === "opaqueredirect") return response;
  const copy = await storedCopy(file, buildOf(request.url));
  return copy ?? (request.mode === "navigate" ? fetched.catch(() => fallbackPage(file)) : fetched);
}

/**
 * Returns the page that asks for a connection, in the language of the missing page if that version is stored.
 * @param {string} file the missing page
 */
async function fallbackPage(file) {
  const language = languageOf(file);
  const folder = language && (await cached(`${language}/${FALLBACK_PAGE}`)) ? `${language}/` : "";
  const page = await cached(folder + FALLBACK_PAGE);
  if (!page) return Response.error();
  // The page's relative addresses start at its own folder.
  const base = `<base href="${(SCOPE + folder).replaceAll("&", "&amp;")}">`;
  const html = (await page.text()).replace("<head>", (head) => head + base);
  return new Response(html, { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
}

/**
 * Returns the tag of a page's language, unless it is English.
 * @param {string} file
 */
const languageOf = (file) => Object.keys(TRANSLATIONS).find((tag) => file.startsWith(`${tag}/`));

/**
 * Returns a listed file from the cache. It downloads and stores a file that is not there yet.
 * @param {Request} request
 * @param {string} file
 */
async function fromCache(request, file) {
  const copy = await cached(file);
  if (copy) return copy;
  const response = await fetchListed(file, { address: request.url }).catch(() => null);
  // Neither a host that alters the file nor a full disk must stop the page.
  if (!response) return fetch(request);
  await put(file, response.clone()).catch(() => {});
  return response;
}

/**
 * Stores an open page, the files that it has loaded, and its images.
 * @param {string} address the address of the page
 * @param {{ loaded: string[], images: string[] }} visit the addresses of those files
 */
async function storeVisit(address, { loaded, images }) {
  const page = listedName(address);
  const language = languageOf(page);
  await recordVisit(language);
  // A page of another release has not loaded the files that this release's page needs.
  if (!loaded.some(namesThisBuild)) return;
  await storeUsed([...loaded, SCOPE + page, ...(language ? [`${SCOPE}${language}/${FALLBACK_PAGE}`] : [])]);
  // The page is stored first, because the reader may leave before all of its images have arrived.
  await storeUsed(images);
}

/**
 * Stores the files that a page or its Web Workers have loaded.
 * @param {string[]} addresses
 */
async function storeUsed(addresses) {
  for (const address of new Set(addresses)) {
    const file = listedName(address);
    if (address.startsWith(SCOPE) && isListed(file)) await store(file, { address }).catch(() => {});
  }
}

/**
 * Carries out a request of a page's footer, and reports the state of the download to that page.
 * @param {Client} page
 * @param {DownloadRequest} request
 */
async function answer(page, request) {
  if (request !== "status") await recordChoice(request === "start");
  await continueDownload((download) => page.postMessage({ download }));
}
