// The service worker's cache of this release. A file enters it only if it matches its digest.
//
// `bivalent site` writes the lists of files before the worker's script. web/types/sw.d.ts describes them.

export const SCOPE = registration.scope;
const PREFIX = `bivalent-site ${SCOPE} `;
export const CACHE = PREFIX + VERSION;
/** @type {Record<string, string>} */
const DIGESTS = Object.assign({}, FILES, EXTRAS, ON_DEMAND, ...Object.values(TRANSLATIONS));

/** @param {string} file */
export const isListed = (file) => Object.hasOwn(DIGESTS, file);

/**
 * Returns the name of a file in the lists, which name a page by its folder.
 * @param {string} address an address within the site
 */
export const listedName = (address) =>
  address
    .slice(SCOPE.length)
    .split(/[?#]/)[0]
    .replace(/(^|\/)index\.html$/, "$1");

/** @param {string} file */
export const isPage = (file) => /(^|\/)$/.test(file);

/** Returns the names of the caches of earlier releases, newest first. */
export const olderCaches = async () => (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE).reverse();

/**
 * Returns the names of the files in a cache.
 * @param {string} cacheName
 */
export const filesIn = async (cacheName) => (await (await caches.open(cacheName)).keys()).map(({ url }) => listedName(url));

/**
 * Returns a file from this release's cache.
 * @param {string} file
 */
export const cached = (file) => caches.match(SCOPE + file, { cacheName: CACHE });

/**
 * Downloads a listed file. The digest makes any copy in the browser's HTTP cache safe to use, so a file that a page has
 * just loaded is not downloaded twice.
 * @param {string} file
 * @param {{ address?: string, signal?: AbortSignal }} [options] `address` is the one that a page uses, with its query
 */
export function fetchListed(file, { address = SCOPE + file, signal } = {}) {
  /** @param {RequestCache} cache */
  const attempt = (cache) => fetch(address, { cache, signal, integrity: `sha256-${DIGESTS[file]}` });
  return attempt("force-cache").catch(() => attempt("reload"));
}

/**
 * @param {string} file
 * @param {Response} response
 */
export const put = async (file, response) => (await caches.open(CACHE)).put(SCOPE + file, response);

/**
 * Stores a listed file, unless the cache has it. Fails if the download fails or the disk is full.
 * @param {string} file
 * @param {Parameters<typeof fetchListed>[1]} [options]
 */
export async function store(file, options) {
  if (!(await cached(file))) await put(file, await fetchListed(file, options));
}

/** Deletes each stored file that differs from its digest, so that the next request downloads it again. */
export async function discardDamagedFiles() {
  const cache = await caches.open(CACHE);
  /** @param {[string, string]} entry */
  const check = async ([file, digest]) => {
    const response = await cache.match(SCOPE + file);
    if (response && (await digestOf(response)) !== digest) await cache.delete(SCOPE + file);
  };
  await Promise.all(Object.entries(DIGESTS).map(check));
}

/**
 * Returns the SHA-256 digest of a response's body, in Base64.
 * @param {Response} response
 */
async function digestOf(response) {
  const bytes = await crypto.subtle.digest("SHA-256", await response.arrayBuffer());
  return btoa(String.fromCharCode(...new Uint8Array(bytes)));
}
