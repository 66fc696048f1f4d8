// Stops the drags that a figure's controls handle from reaching the host page. The picture keeps its own drags.

import { keepDrag } from "../figure/drags.js";

/** The parts in which a drag moves a slider, selects text or scrolls. */
const DRAGGABLE = "[type=range],[type=text],textarea,dialog,[popover],.scroll,.tabs";

/** @param {ShadowRoot} shadow */
export function containDrags(shadow) {
  shadow.addEventListener("pointerdown", (event) => {
    const target = /** @type {Element} */ (event.target);
    // Slotted content belongs to the host page.
    if (shadow.contains(target) && target.closest(DRAGGABLE)) keepDrag(event);
  });
}
