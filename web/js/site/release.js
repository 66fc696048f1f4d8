// Detects that a page or a script came from a cache after the host has got another release, and explains failed downloads.

import { tr } from "../i18n.js";

/** The time after which a host that does not answer counts as unreachable, in milliseconds. */
const HOST_TIMEOUT = 5000;

/**
 * Returns true if the host does not answer. `navigator.onLine` misses a network that leads nowhere.
 * @param {URL} site the site's folder
 */
export async function isUnreachable(site) {
  const request = fetch(new URL("build.json", site), { mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(HOST_TIMEOUT) });
  return !(await request.catch(() => null));
}

/**
 * Returns true if the host now has another build. Without an answer, as when offline, it returns false.
 * @param {URL} site the site's folder
 * @param {string} build the id of the running build
 * @returns {Promise<boolean>}
 */
export async function isOutdated(site, build) {
  try {
    const response = await fetch(new URL("build.json", site), { cache: "no-cache" });
    const current = (await response.json()).build;
    return typeof current === "string" && current !== build;
  } catch {
    return false;
  }
}

/**
 * Replaces the browser's cached copy of `bivalent.js`, so that the next load of the page gets the host's release.
 * @param {URL} site the site's folder
 */
async function refreshElementScript(site) {
  try {
    // A browser caches a response only after its body has been read.
    await (await fetch(new URL("bivalent.js", site), { cache: "reload" })).arrayBuffer();
  } catch {
    // The next load of the page tries again.
  }
}

/**
 * Returns true if the host now has another build. The next load of the page then gets that build.
 * @param {URL} site the site's folder
 * @param {string} build the id of the running build
 */
export async function checkRelease(site, build) {
  const outdated = await isOutdated(site, build);
  if (outdated) await refreshElementScript(site);
  return outdated;
}

/** The reason that a figure gives if its release is no longer on the host. */
export const updatedReason = () => tr("its site has been updated, so please reload this page");

/** The reason that a figure or a tool gives if its files are not stored for offline use. */
export const offlineReason = () => tr("it needs a connection the first time");

/**
 * Throws the error of a failed import with a request to reload, because a browser does not repeat such an import.
 * @param {Error} error
 * @returns {never}
 */
export function askToReload(error) {
  if (navigator.onLine === false) throw new Error(offlineReason(), { cause: error });
  throw new Error(tr("a download failed ({reason}), so please reload this page", { reason: error.message }), { cause: error });
}
