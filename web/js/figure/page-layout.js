// The parts of the layout that a figure has only on its own page.

import { pinOnPhone } from "./pin.js";
import { followHeight } from "./sketch-views.js";

/** @param {import("./figure.js").Figure} figure */
export function arrangeForPage(figure) {
  figure.root.classList.add("on-page");
  // Nothing in a picture suggests that the reader can draw in it.
  if (figure.entry.gesture === "loop") figure.voice.showHint();
  // The button that opens the chart stays in its place.
  figure.stage.deeds.after(figure.chartSlot);
  pinOnPhone(figure);
  followHeight(figure, figure.root);
}
