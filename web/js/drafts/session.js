// Storage that lasts until the tab is closed.

/**
 * Uses the tab's session storage, which may be full or blocked.
 * @template T
 * @param {(session: Storage) => T} use
 */
export function inSession(use) {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}
