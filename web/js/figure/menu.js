// Native popovers and dialogs: what can be done to a thing in the picture.

import { cssZoomOf } from "./dom.js";
import { button, clamp, h } from "./shell.js";
import { tr } from "../i18n.js";

/**
 * Opens a menu in a figure at a rectangle of the window; `choices` are `{ label, pick }`, and may have a `point` for their focus.
 * The item "More" reveals the choices whose `level` is "more", unless the menu has no others.
 */
export function menu({ root }, { rect, title, choices, closed }) {
  const opener = root.getRootNode().activeElement;
  const itemOf = ({ label, pick, point }) => {
    const item = button(label, () => {
      popover.hidePopover();
      // A browser gives the focus back by itself, but not into a shadow root.
      opener?.focus({ preventScroll: true });
      pick();
    });
    item.setAttribute("role", "menuitem");
    item.addEventListener("focus", () => point?.());
    return item;
  };
  const first = choices.filter(({ level }) => level !== "more");
  const rest = first.length ? choices.filter(({ level }) => level === "more").map(itemOf) : [];
  const items = (first.length ? first : choices).map(itemOf);
  const more = button(tr("More"), () => {
    items.splice(-1, 1, ...rest);
    more.after(h("hr"), ...rest);
    rest[0].focus({ preventScroll: true });
    more.remove();
    place(rect, popover);
  });
  Object.assign(more, { className: "reveal", role: "menuitem", ariaExpanded: "false" });
  if (rest.length) items.push(more);
  const popover = h("div.menu", { popover: "auto", role: "menu", "aria-label": title }, h("p", { role: "presentation" }, title), ...items);
  popover.addEventListener("keydown", (event) => {
    if (event.key === "ArrowRight" && event.target === more) return more.click();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const at = items.indexOf(popover.getRootNode().activeElement);
    items[(at + step + items.length) % items.length].focus();
  });
  openAt(root, rect, popover, closed);
  items[0]?.focus();
}

/** Shows a popover below or above a rectangle of the window; it is removed when it closes. */
export function openAt(host, rect, popover, closed) {
  popover.addEventListener("toggle", (event) => {
    if (event.newState !== "closed") return;
    popover.remove();
    closed?.();
  });
  host.append(popover);
  popover.showPopover();
  place(rect, popover);
}

/** Moves a popover below a rectangle of the window, or above it if there is no room. */
function place(rect, popover) {
  // The popover's own lengths are enlarged with it, as in a presentation.
  const zoom = cssZoomOf(popover);
  const room = { x: innerWidth / zoom - popover.offsetWidth - 8, y: innerHeight / zoom - popover.offsetHeight - 8 };
  const below = rect.bottom / zoom + 6;
  const top = below <= room.y ? below : rect.top / zoom - popover.offsetHeight - 6;
  popover.style.setProperty("left", `${clamp(rect.left / zoom, 8, Math.max(room.x, 8))}px`);
  popover.style.setProperty("top", `${clamp(top, 8, Math.max(room.y, 8))}px`);
}

/** Opens a modal dialog with a heading. */
export function openDialog(host, title, ...content) {
  const close = button(tr("Close"), () => dialog.close());
  const dialog = h("dialog", { "aria-label": title }, h("h2", {}, title), ...content, close);
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  host.append(dialog);
  dialog.showModal();
  return dialog;
}
