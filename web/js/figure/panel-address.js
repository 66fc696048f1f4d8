// Records the open panel in the page's address, so that a link leads to it.

import { currentAddress, currentPanel, currentState, fragment, replaceAddress } from "./shell.js";
import { Link } from "../link.js";

/**
 * Names a panel in the page's address, or none for "".
 * @param {string} panel
 */
export const setPanel = (panel) => replaceAddress(location.pathname + currentAddress().search + fragment(panel), currentState());

/**
 * Calls a function with the panel that the address names, now and whenever the reader follows a link within the page.
 * @param {(panel: string) => void} open
 */
export function followPanel(open) {
  addEventListener("hashchange", () => open(currentPanel()));
  open(currentPanel());
}

/** Has the address name what was opened last, so that a link leads to it; or no longer. */
export function mark(name, open) {
  const named = new Link(currentPanel()).diagram === name;
  if (named !== open) setPanel(open ? name : "");
}
