// A sketch or a sequence in an element: its second run, its height and its errors.

import { controlsOf, hasOnlyKeys, isObserved, linkIn } from "./attributes.js";
import { isSized, sequencePoster } from "./heights.js";
import { keysNamed } from "./parameter-names.js";
import { drawsSketch, followHeight } from "../figure/sketch-views.js";
import { Link } from "../link.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** The largest height of a whole live sequence, as in crates/drawing/diagram-kit/src/sketch/sequence.rs. A poster may be higher. */
const HEIGHT_MAX = 1700;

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
      const named = hasOnlyKeys(second) ? second : String(linkIn(second).with({ names: new Link(link).get("names") }));
      this.pair_with(named, host.getAttribute("observer") ?? "", host.getAttribute("titles") ?? "");
      if (saved) this.set_partner_overrides(saved.overrides);
    }
  };
}

/**
 * Returns a class of players that know the element's controls, because a latency slider adds durations to a sketch.
 * @param {HTMLElement} host
 * @param {Figure["Player"]} Player
 * @returns {Figure["Player"]}
 */
export function playerWithControls(host, Player) {
  /** @type {Figure["entry"] | undefined} */
  let schema;
  return class extends Player {
    /** @param {ConstructorParameters<Figure["Player"]>} args */
    constructor(...args) {
      super(...args);
      const words = controlsOf(host);
      this.set_controls(words?.length ? keysNamed((schema ??= this.schema()), words) : words);
    }
  };
}

/**
 * Returns the height that a poster has reserved for the picture, without any that the controls need too. Returns 0 if the
 * reserved height is only an estimate.
 * @param {Figure} figure
 * @param {HTMLElement} root the outermost element of the shadow tree
 */
function reservedHeight({ host, stage }, root) {
  if (!isSized(host) || (stage.showsSequence && !sequencePoster(host, host.clientWidth))) return 0;
  root.style.removeProperty("--sketch");
  const plate = stage.el.parentNode;
  const whole = parseFloat(getComputedStyle(plate).minHeight);
  const height = stage.area.offsetHeight - Math.max(0, plate.offsetHeight - whole);
  return whole && height <= HEIGHT_MAX ? height : 0;
}

/**
 * Gives a sketch or a sequence its height, and reports why there is no sketch.
 * @param {Figure} figure
 * @param {HTMLElement} root the outermost element of the shadow tree
 */
export function followSketch(figure, root) {
  let reported = "";
  const onChange = () => {
    const isSketch = drawsSketch(figure.stage);
    root.classList.toggle("unsketched", !isSketch);
    const message = problem(figure, isSketch);
    if (message && message !== reported) {
      // A sketch shows its own error in place of the picture.
      if (!isSketch || !figure.call("sketch_error")) figure.notice.show("", [], message);
      figure.emit("error", { message });
    }
    reported = message;
  };
  followHeight(figure, root, { reserved: () => reservedHeight(figure, root), onChange });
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
