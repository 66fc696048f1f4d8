// The only script that changes the page's address. Browsers limit the rate of these changes, and Safari throws an
// error beyond 100 in 30 seconds. A short burst of changes applies at once. After that, only the latest change of an
// entry applies, once in each interval.

/** The number of changes that may follow each other without a pause. */
const BURST = 10;

/** The time between two changes after a burst, in milliseconds. */
const INTERVAL = 400;

/**
 * A change that has yet to apply. `from` is the address that it replaces. If it adds an entry, `last` is a waiting change
 * of the entry before.
 * @typedef {{ from: string, to: string, state: unknown, addsEntry: boolean, last?: Change | null }} Change
 */

/** @type {Change | null} */
let pending = null;

/** The number of recent changes. It falls by one in each interval. */
let recent = 0;

/** A reader who has moved to another address, as with the Back button, has overtaken the pending change. */
const validChange = () => (pending?.from === location.href ? pending : null);

/** Returns the page's address, including a change that has yet to apply. */
export const currentAddress = () => new URL(validChange()?.to ?? location.href);

/** @returns {any} the state of the present entry, including a change that has yet to apply */
export const currentState = () => (validChange() ?? history).state;

/**
 * Changes the address of the present entry in the browser's history.
 * @param {string} address an address relative to the current one
 * @param {unknown} [state] the data that a reload restores with it
 */
export const replaceAddress = (address, state = null) => request(address, state, Boolean(validChange()?.addsEntry));

/**
 * Adds an entry to the browser's history.
 * @param {string} address an address relative to the current one
 * @param {unknown} [state]
 */
export const pushAddress = (address, state = null) => request(address, state, true);

/**
 * Removes the page's canonical address once the real one has a query or a fragment, which may hold a run. The Share
 * button of a phone's browser would send the canonical one.
 */
export function dropCanonicalAddress() {
  if (location.search || location.hash) document.querySelector("link[rel=canonical]")?.remove();
}

/** @param {string} address @param {unknown} state @param {boolean} addsEntry */
function request(address, state, addsEntry) {
  const waiting = validChange();
  const last = waiting?.addsEntry ? waiting.last : addsEntry ? waiting : null;
  pending = { from: location.href, to: new URL(address, currentAddress()).href, state, addsEntry, last };
  applyPending();
}

function applyPending() {
  if (recent >= BURST) return;
  const change = validChange();
  pending = null;
  if (change?.last) apply(change.last);
  if (change) apply(change);
}

/** @param {Change} change */
function apply({ from, to, state, addsEntry }) {
  if (!addsEntry && to === from && JSON.stringify(state) === JSON.stringify(history.state)) return;
  history[addsEntry ? "pushState" : "replaceState"](state, "", to);
  dropCanonicalAddress();
  if (recent++ === 0) setTimeout(endInterval, INTERVAL);
}

function endInterval() {
  if (--recent > 0) setTimeout(endInterval, INTERVAL);
  applyPending();
}
