// A sketch or a sequence in an element: its second run, its height and its errors.

import { hasOnlyKeys, isObserved, keyOf, linkIn, withKey } from "./attributes.js";
import { drawsSketch, followHeight } from "../figure/sketch-views.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * Returns a class of players that also have the second run, if the element has an observer.
 * @param {HTMLElement} host
 * @param {Figure["Player"]} Player
 * @param {string} against
 * @returns {Figure["Player"]}
 */
export function pairedPlayer(host, Player, against) {
  if (!isObserved(host)) return Player;
  return class extends Player {
    /** @param {string} link @param {Figure["secondRun"]} [saved] the second run after the reader's changes */
    constructor(link, saved) {
      super(link);
      const second = saved?.link ?? against;
      const named = hasOnlyKeys(second) ? second : withKey(linkIn(second), "names", keyOf(link, "names"));
      this.pair_with(named, host.getAttribute("observer") ?? "", host.getAttribute("titles") ?? "");
      if (saved) this.set_partner_overrides(saved.overrides);
    }
  };
}

/**
 * Gives a sketch or a sequence its height, and reports why there is no sketch.
 * @param {Figure} figure
 * @param {HTMLElement} root the outermost element of the shadow tree
 */
export function followSketch(figure, root) {
  let reported = "";
  followHeight(figure, root, () => {
    const isSketch = drawsSketch(figure.stage);
    root.classList.toggle("unsketched", !isSketch);
    const message = problem(figure, isSketch);
    if (message && message !== reported) {
      // A sketch shows its own error in place of the picture.
      if (!isSketch || !figure.call("sketch_error")) figure.notice.show("", [], message);
      figure.emit("error", { message });
    }
    reported = message;
  });
  figure.until.signal.addEventListener("abort", () => root.classList.remove("unsketched"));
}

/** @param {Figure} figure @param {boolean} isSketch true if the figure shows a sketch or a sequence */
function problem(figure, isSketch) {
  const { host } = figure;
  const missing = isSketch || isObserved(host) ? figure.call("sketch_error") : "";
  if (missing || !host.hasAttribute("observer") || isObserved(host)) return missing ?? "";
  selectLanguage(figure.language);
  return tr("The attribute observer needs a second run in the attribute against.");
}
