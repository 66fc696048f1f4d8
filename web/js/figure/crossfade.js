// Fades from one picture to the next, so that a new pane fades in while the other objects stay.

import { h } from "./shell.js";

/** The duration of the fade, in milliseconds. */
const DURATION = 450;

/**
 * Covers the picture with a copy of itself, which fades out as soon as the next picture is painted.
 * @param {import("./figure.js").Figure} figure a figure whose picture is about to change
 */
export function crossfade(figure) {
  const { canvas, area } = figure.stage;
  if (figure.still || !canvas.width || !canvas.height) return;
  area.querySelector(".fading")?.remove();
  /** @type {HTMLCanvasElement} */
  const copy = h("canvas.fading", { width: canvas.width, height: canvas.height, "aria-hidden": "true" });
  copy.getContext("2d")?.drawImage(canvas, 0, 0);
  // The picture may change its size too.
  Object.assign(copy.style, { width: `${area.clientWidth}px`, height: `${area.clientHeight}px` });
  canvas.after(copy);
  const started = new AbortController();
  const start = () => {
    if (!figure.loop.canPaint) return;
    started.abort();
    copy.animate({ opacity: [1, 0] }, { duration: DURATION, easing: "ease-out", fill: "forwards" }).onfinish = () => copy.remove();
  };
  figure.addEventListener("report", start, started);
}
