// The script of the page that `cargo xtask serve` shows in place of a page that is not built yet. It is not bundled, so it
// imports nothing.

/** The time between two requests for the page, in milliseconds. */
const POLL_INTERVAL = 1000;

/**
 * Returns true if the server now has the real page.
 * @returns {Promise<boolean>}
 */
async function isBuilt() {
  try {
    const response = await fetch(location.href, { cache: "no-cache" });
    return response.ok && !(await response.text()).includes("data-placeholder");
  } catch {
    return false;
  }
}

async function reloadWhenBuilt() {
  if (await isBuilt()) location.reload();
  else setTimeout(reloadWhenBuilt, POLL_INTERVAL);
}

await reloadWhenBuilt();

export {};
