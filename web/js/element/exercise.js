// Keeps the reader's work on an exercise in the browser, so that a reload or a later visit continues it.

import { isOn, sourceOf } from "./attributes.js";
import { addressed } from "./figure-address.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * Uses the stored run of an element that is an exercise. An exercise whose author changes its goal or its link starts again.
 * @template T
 * @param {HTMLElement} host
 * @param {(key: string) => T} use
 */
function withKey(host, use) {
  // A link's settings start from the author's run, and may be another reader's.
  if (!host.hasAttribute("goal") || addressed.has(host)) return null;
  try {
    return use(`bivalent-exercise-${host.getAttribute("goal")} ${sourceOf(host)}`);
  } catch {
    // The storage may be full or blocked.
    return null;
  }
}

/**
 * Returns the state with which an exercise continues, or null if there is none.
 * @param {HTMLElement} host
 * @returns {import("./live-figure.js").State | null}
 */
export function storedExercise(host) {
  const link = withKey(host, (key) => localStorage.getItem(key));
  return link ? { link, playing: isOn(host, "repeat"), isChanged: true } : null;
}

/**
 * @param {Figure} figure
 * @param {boolean} isChanged false if the reader has returned to the author's run, which needs no storing
 */
export function storeExercise(figure, isChanged) {
  withKey(figure.host, (key) => (isChanged ? localStorage.setItem(key, figure.link(!figure.cycle)) : localStorage.removeItem(key)));
}
