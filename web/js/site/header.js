// The header's menu is a native popover, which opens and closes without scripts. This module adds two
// ways to close it.

/** Closes the menu when the reader chooses an entry, or moves the focus out of it. */
export function closeMenuAfterUse() {
  /** @param {Event} event */
  const close = ({ type, target }) => {
    const menu = document.getElementById("site-menu");
    if (!menu?.matches(":popover-open") || !(target instanceof Element)) return;
    // The theme's button has three states, so it leaves the menu open.
    const isChosen = type === "click" && menu.contains(target) && target.closest("a,button:not(#theme,.theme)");
    const hasLeft = type === "focusin" && !target.closest("#site-menu,[popovertarget=site-menu]");
    if (isChosen || hasLeft) menu.hidePopover();
  };
  // The menu closes before an entry opens its dialog, which then returns the focus to the menu's button.
  for (const type of ["click", "focusin"]) addEventListener(type, close, true);
}
