// The service worker, which stores the site so that its pages open offline.
//
// A page comes from the host whenever the host answers, so a link always opens in the newest release.
// The page names its other files by their build, and those come from the cache. A new worker can
// therefore take over at once, and never needs to reload a page.
//
// `bivalent site` writes the lists of files before this script. web/types/sw.d.ts describes them.

import { legacyCaches, reopenLegacyPage, restoredAddress } from "./sw-legacy.js";

const SCOPE = registration.scope;
const PREFIX = `bivalent-site ${SCOPE} `;
const CACHE = PREFIX + VERSION;
/** @type {Record<string, string>} */
const DIGESTS = Object.assign({}, FILES, EXTRAS, ON_DEMAND, ...Object.values(TRANSLATIONS));

/** The time for which a stored file waits for the host's answer, in milliseconds. */
const HOST_TIMEOUT = 3000;

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(activate()));
addEventListener("fetch", (event) => {
  const response = event.request.method === "GET" && respond(event.request);
  if (response) event.respondWith(response);
});
addEventListener("message", (event) => {
  if (event.data === "check") event.waitUntil(discardDamagedFiles());
  else if (event.data?.loaded) event.waitUntil(storeExtras(event.data.loaded, /** @type {Client} */ (event.source).url));
  else if (event.data?.used) event.waitUntil(storeUsed(event.data.used));
});

/** Stores all of FILES, or fails if one is missing or differs from its digest. */
async function install() {
  const requests = Object.keys(FILES).map((file) => new Request(SCOPE + file, { cache: "no-cache", integrity: integrityOf(file) }));
  const existed = await caches.has(CACHE);
  try {
    await (await caches.open(CACHE)).addAll(requests);
  } catch (error) {
    if (!existed) await caches.delete(CACHE);
    throw error;
  }
  await skipWaiting();
}

/** Deletes the older caches. The previous one stays, because an open page may still load its files. */
async function activate() {
  await reopenLegacyPage();
  const older = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all([...older.slice(0, -1), ...(await legacyCaches())].map((name) => caches.delete(name)));
  await clients.claim();
}

/**
 * Returns the response to a request, or null to leave the request to the browser.
 * @param {Request} request
 * @returns {Response | Promise<Response> | null}
 */
function respond(request) {
  const { origin, pathname, search, searchParams } = new URL(request.url);
  const address = origin + pathname;
  if (!address.startsWith(SCOPE)) return null;
  const restored = restoredAddress(request);
  if (restored) return Response.redirect(restored);
  const file = listedName(address);
  const isAsset = file.startsWith("assets/");
  if (Object.hasOwn(DIGESTS, file)) return isAsset || searchParams.get("build") === BUILD ? stored(file) : newest(request, file);
  if (Object.hasOwn(DIGESTS, `${file}/`)) return withSlash(request, `${address}/${search}`);
  return isAsset ? caches.match(address).then((response) => response ?? fetch(request)) : null;
}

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
 * Returns the name of a file in the lists, which name a page by its folder.
 * @param {string} address an address within the site, without a query or a fragment
 */
function listedName(address) {
  return address.slice(SCOPE.length).replace(/(^|\/)index\.html$/, "$1");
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
  return (await caches.match(SCOPE + file, { cacheName: CACHE })) ?? fetched;
}

/**
 * Returns a listed file from the cache. It downloads and stores a file that is not there yet.
 * @param {string} file
 */
async function stored(file) {
  const cache = await caches.open(CACHE);
  const cached = await cache.match(SCOPE + file);
  if (cached) return cached;
  /** @param {RequestCache} mode */
  const download = (mode) => fetch(SCOPE + file, { cache: mode, integrity: integrityOf(file) });
  const response = await download("default").catch(() => download("reload"));
  // A full disk must not stop the page.
  await cache.put(SCOPE + file, response.clone()).catch(() => {});
  return response;
}

/**
 * Stores the open page and the files that it has loaded. Unless the reader saves data, it then stores the other files in
 * the page's language, and EXTRAS.
 * @param {string[]} loaded the addresses of the page's files
 * @param {string} address the address of the page
 */
async function storeExtras(loaded, address) {
  const page = listedName(address.split(/[?#]/)[0]);
  await storeUsed([SCOPE + page, ...loaded]);
  const { connection } = /** @type {{ connection?: { saveData: boolean } }} */ (navigator);
  if (connection?.saveData) return;
  for (const file of Object.keys({ ...TRANSLATIONS[page.split("/")[0]], ...EXTRAS })) await stored(file).catch(() => {});
}

/**
 * Stores the files that a page or its Web Workers have loaded.
 * @param {string[]} addresses
 */
async function storeUsed(addresses) {
  for (const file of Object.keys(DIGESTS)) if (addresses.includes(SCOPE + file)) await stored(file).catch(() => {});
}

/** Deletes each stored file that differs from its digest, so that the next request downloads it again. */
async function discardDamagedFiles() {
  const cache = await caches.open(CACHE);
  /** @param {[string, string]} entry */
  const check = async ([file, digest]) => {
    const response = await cache.match(SCOPE + file);
    if (response && (await digestOf(response)) !== digest) await cache.delete(SCOPE + file);
  };
  await Promise.all(Object.entries(DIGESTS).map(check));
}

/** @param {string} file */
function integrityOf(file) {
  return `sha256-${DIGESTS[file]}`;
}

/**
 * Returns the SHA-256 digest of a response's body, in Base64.
 * @param {Response} response
 */
async function digestOf(response) {
  const bytes = await crypto.subtle.digest("SHA-256", await response.arrayBuffer());
  return btoa(String.fromCharCode(...new Uint8Array(bytes)));
}
