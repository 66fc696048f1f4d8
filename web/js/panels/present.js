// A figure for a room: nothing else is on the screen, and its type is large.

import { styles } from "./share.js";
import { mark } from "../figure/panel-address.js";
import { button, currentPanel } from "../figure/shell.js";
import { tr } from "../i18n.js";

/** Returns true if a menu or a dialog is open. Escape is then meant for it. */
const hasOpenMenu = () => Boolean(document.querySelector(":popover-open,dialog[open],.dropdown>[aria-expanded=true]"));

/** Shows it so, on the whole screen where the browser lets it, until the reader leaves. */
export async function present(figure) {
  const { body, documentElement: screen } = document;
  if (body.classList.contains("presented")) return;
  await styles(document);
  const until = new AbortController();
  const leave = () => {
    until.abort();
    body.classList.remove("presented");
    back.remove();
    mark("present", false);
    if (document.fullscreenElement) document.exitFullscreen();
    figure.changed();
  };
  const back = button(tr("Exit the presentation"), leave);
  back.className = "leave";
  body.classList.add("presented");
  figure.root.append(back);
  mark("present", true);
  addEventListener("hashchange", () => currentPanel() === "present" || leave(), until);
  // Who follows a link has pressed nothing, and no browser gives the screen away for that.
  await screen.requestFullscreen?.().catch(() => {});
  // On the whole screen, the browser keeps Escape for itself. With an open menu, the presentation continues in the window.
  document.addEventListener("fullscreenchange", () => document.fullscreenElement || hasOpenMenu() || leave(), until);
  // The window is the last to get a key, so a part of the figure that has used it has cancelled it by then.
  addEventListener("keydown", (event) => event.key === "Escape" && !event.defaultPrevented && !hasOpenMenu() && leave(), until);
  figure.changed();
}
