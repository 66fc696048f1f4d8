// Prints the page's own image of a figure that the reader has not changed. Its author may have chosen another moment for
// paper, and the canvases of a whole chapter at full resolution would take hundreds of megabytes.

import { setIdleTask } from "./idle-tasks.js";
import { hasStory } from "./story-source.js";

/** @import { Figure } from "../figure/figure.js" */

/** @type {WeakMap<Element, string>} the runs and the views with which each element first opened, which its image shows */
const openings = new WeakMap();

/** @param {Figure[]} figures */
const sceneOf = (figures) => String(figures.map((figure) => [figure.plain, figure.call("partner_link"), figure.stage.view]));

/** @param {Figure} figure */
const momentOf = ({ playback }) => playback.linkedMoment ?? playback.moment;

/**
 * Returns true if the slot `poster` has images, and all have loaded. Printing cannot wait for a download.
 * @param {Element} host
 */
function hasImages(host) {
  /** @type {NodeListOf<HTMLImageElement>} */
  const images = host.querySelectorAll(":scope>img[slot=poster],:scope>[slot=poster] img");
  return images.length > 0 && [...images].every((image) => image.naturalWidth > 0);
}

/**
 * @param {HTMLElement} host the element
 * @param {HTMLElement} root the outermost element of its shadow tree
 * @param {Figure[]} figures its figure or its two figures, which have just been sent to their run and their moment
 */
export function printImageUntilChanged(host, root, figures) {
  if (!figures.every((figure) => figure.player)) return;
  if (!openings.has(host)) openings.set(host, sceneOf(figures));
  const [first] = figures;
  const opening = momentOf(first);
  const isAtOpening = () => momentOf(first) === opening || (first.stage.showsSequence && first.playback.isPreview);
  const isUnmoved = () =>
    first.cycle ? first.playing || first.playback.awaitsCycle || first.moment === first.cycle.outcome : isAtOpening();
  /** @param {Event} event */
  const choose = (event) => {
    const printsImage = !hasStory(host) && hasImages(host) && openings.get(host) === sceneOf(figures) && isUnmoved();
    root.classList.toggle("prints-image", printsImage);
    // An illustrated story prints the pictures of its steps.
    if (printsImage || root.classList.contains("illustrated")) event.preventDefault();
  };
  for (const figure of figures) figure.addEventListener("print", choose);
  first.until.signal.addEventListener("abort", () => root.classList.remove("prints-image"));
}

/**
 * Computes a figure's runs while the page is idle. It would otherwise do so only in view, or in the short time that print allows.
 * @param {HTMLElement} host
 * @param {Figure} figure
 */
export function computeForPrint(host, figure) {
  setIdleTask(host, () => figure.player && figure.loop.workUnseen() && computeForPrint(host, figure));
}
