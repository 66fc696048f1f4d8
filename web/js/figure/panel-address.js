// Records the open panel in the page's address, so that a link leads to it.

import { currentPanel, fragment } from "./shell.js";

/**
 * Names a panel in the page's address, or none for "".
 * @param {string} panel
 */
export const setPanel = (panel) => history.replaceState(null, "", location.pathname + location.search + fragment(panel));

/** Has the address name what was opened last, so that a link leads to it; or no longer. */
export function mark(name, open) {
  const named = currentPanel().split("?")[0] === name;
  if (named !== open) setPanel(open ? name : "");
}
