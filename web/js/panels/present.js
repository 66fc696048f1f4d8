// A figure for a room: nothing else is on the screen, and its type is large.

import { styles } from "./share.js";
import { mark } from "../figure/panel-address.js";
import { button, currentPanel } from "../figure/shell.js";
import { tr } from "../i18n.js";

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
  document.addEventListener("fullscreenchange", () => document.fullscreenElement || leave(), until);
  document.addEventListener("keydown", ({ key }) => key === "Escape" && leave(), until);
  figure.changed();
}
