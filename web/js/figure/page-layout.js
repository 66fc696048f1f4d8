// The parts of the layout that a figure has only on its own page.

import { pinOnPhone } from "./pin.js";
import { followHeight } from "./sketch-views.js";

/** @param {import("./figure.js").Figure} figure */
export function arrangeForPage(figure) {
  figure.root.classList.add("on-page");
  // Nothing in a picture suggests that the reader can draw in it.
  if (figure.entry.gesture === "loop") figure.voice.showHint();
  pinOnPhone(figure);
  followHeight(figure, figure.root);
}
