// The header's menu is a native popover, and its language switch is a link, so both work without scripts. This module
// adds two ways to close the menu, and makes the switch keep the reader's place.

/** Gives a link to another language the page's query and fragment, just before the reader follows or copies it. */
export function keepPlaceAcrossLanguages() {
  /** @param {Event} event */
  const update = ({ target }) => {
    const link = /** @type {HTMLAnchorElement} */ (target);
    if (link.matches?.(":is(.top,.foot-page) a[lang]")) link.href = link.pathname + location.search + location.hash;
  };
  for (const type of ["click", "focusin", "pointerdown"]) addEventListener(type, update, true);
}

/** Closes the menu when the reader chooses an entry, or moves the focus out of it. */
export function closeMenuAfterUse() {
  /** @param {Event} event */
  const close = ({ type, target }) => {
    const menu = document.getElementById("site-menu");
    if (!menu?.matches(":popover-open") || !(target instanceof Element)) return;
    const isChosen = type === "click" && menu.contains(target) && target.closest("a");
    const hasLeft = type === "focusin" && !target.closest("#site-menu,[popovertarget=site-menu]");
    if (isChosen || hasLeft) menu.hidePopover();
  };
  for (const type of ["click", "focusin"]) addEventListener(type, close, true);
}
