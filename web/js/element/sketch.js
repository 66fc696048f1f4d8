// The view `sketch` in an element: its second run, its height and its errors.

import { hasOnlyKeys, isObserved, keyOf, linkIn, withKey } from "./attributes.js";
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
 * Keeps the CSS property `--sketch` at the height that the sketch needs, and reports why there is no sketch.
 * @param {Figure} figure
 * @param {HTMLElement} root the outermost element of the shadow tree
 */
export function followSketch(figure, root) {
  const { stage, until } = figure;
  let [known, reported] = ["", ""];
  let [width, height] = [0, 0];
  const update = () => {
    const state = `${figure.plain} ${stage.width} ${stage.view}`;
    if (state === known || !stage.width || figure.loop.isRunPending) return;
    known = state;
    const isSketch = stage.tabs.idOf(stage.view) === "sketch";
    root.classList.toggle("unsketched", !isSketch);
    if (isSketch) {
      // The picture does not shrink after a change, so that a slider below it stays under the pointer.
      height = Math.max(width === stage.width ? height : 0, figure.call("sketch_height", stage.width));
      ({ width } = stage);
      root.style.setProperty("--sketch", `${height}px`);
    }
    const message = problem(figure, isSketch);
    if (message && message !== reported) {
      // A sketch shows its own error in place of the picture.
      if (!isSketch || !figure.call("sketch_error")) figure.notice.show("", [], message);
      figure.emit("error", { message });
    }
    reported = message;
  };
  for (const type of ["cycle", "report"]) figure.addEventListener(type, update);
  until.signal.addEventListener("abort", () => {
    root.classList.remove("unsketched");
    root.style.removeProperty("--sketch");
  });
}

/** @param {Figure} figure @param {boolean} isSketch true if the figure shows the view `sketch` */
function problem(figure, isSketch) {
  const { host } = figure;
  const missing = isSketch || isObserved(host) ? figure.call("sketch_error") : "";
  if (missing || !host.hasAttribute("observer") || isObserved(host)) return missing ?? "";
  selectLanguage(figure.language);
  return tr("The attribute observer needs a second run in the attribute against.");
}
