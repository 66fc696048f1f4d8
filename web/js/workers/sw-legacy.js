// Takes over from the service workers of releases up to 0.2.0.
//
// Those workers serve their own pages even when the host has newer ones. Such a page removes the keys
// that it does not know from its address, and reloads itself when a new worker takes over. Without
// help, a link with a newer key would therefore open another run.

/** The time for which the old page's own reload is redirected, in milliseconds. */
const REDIRECT_PERIOD = 10_000;

/** @type {{ address: string, until: number } | null} the address with which the old page was opened */
let reopening = null;

/** Returns the names of the caches of those workers. */
export async function legacyCaches() {
  return (await caches.keys()).filter((name) => name.startsWith(`bivalent ${registration.scope} `));
}

/** Opens the link that the reader has just followed again, if an old worker has answered it. */
export async function reopenLegacyPage() {
  // The most recently focused window comes first. Its `url` is the address with which it was opened.
  const [page, ...others] = await clients.matchAll({ type: "window" });
  if (!page || !new URL(page.url).search || !(await isLegacyPage(page.url))) return;
  // The reloads of two windows with the same page cannot be told apart.
  if (!others.some((other) => pageOf(other.url) === pageOf(page.url)))
    reopening = { address: page.url, until: Date.now() + REDIRECT_PERIOD };
  // The navigation waits for this worker's activation, so the activation must not wait for it.
  page.navigate(page.url).catch(() => {});
}

/**
 * Returns the address to which a request must be redirected because it is the old page's reload, or null.
 * @param {Request} request
 */
export function restoredAddress(request) {
  const isReload = request.mode === "navigate" && request.cache === "no-cache";
  if (!reopening || !isReload || pageOf(request.url) !== pageOf(reopening.address)) return null;
  const { address, until } = reopening;
  reopening = null;
  return Date.now() < until ? address : null;
}

/** @param {string} address */
async function isLegacyPage(address) {
  const copies = await Promise.all((await legacyCaches()).map((cacheName) => caches.match(pageOf(address), { cacheName })));
  return copies.some(Boolean);
}

/** @param {string} address */
const pageOf = (address) => address.replace(/(index\.html)?([?#].*)?$/, "");
