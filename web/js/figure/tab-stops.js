// Chooses the buttons over a picture's objects that the Tab key reaches.

/** @import { Hit } from "../../types/page.d.ts" */

/** What a finger hits for sure, in CSS pixels. (WCAG 2.2, 2.5.8) */
export const FINGER = 24;

/** Of more things of one kind one alone is a stop of the keyboard. */
const STOPS = 12;

/**
 * Of many or small things of one kind the last that had the focus is a stop of the keyboard; arrows lead to the others: see keys.js.
 * @param {Hit[]} hits
 * @param {Map<string, any>} buttons the button of each target
 */
export function joinStops(hits, buttons) {
  /** @type {Record<string, any[]>} */
  const kinds = {};
  for (const { target } of hits) (kinds[target.split(":")[0]] ??= []).push(buttons.get(target));
  for (const all of Object.values(kinds)) {
    const many = all.length > (all.some((el) => el.small) ? 1 : STOPS);
    const stop = all.find((el) => el.others && !el.tabIndex) ?? all[0];
    for (const el of all) {
      el.others = many ? all : null;
      el.tabIndex = many && el !== stop ? -1 : 0;
    }
  }
}

/**
 * Of small things that a finger cannot tell apart, the largest alone takes part in keyboard order; a tap goes
 * to the nearest all the same, and a screen reader finds each.
 * @param {Hit[]} hits
 * @param {Map<string, any>} buttons the button of each target
 */
export function spaceStops(hits, buttons) {
  /** @type {Hit[]} */
  const stops = [];
  for (const hit of [...hits].sort((a, b) => b.w * b.h - a.w * a.h)) {
    const [x, y] = [hit.x + hit.w / 2, hit.y + hit.h / 2];
    const near = (stop) =>
      Math.abs(stop.x + stop.w / 2 - x) < FINGER + stop.w / 2 && Math.abs(stop.y + stop.h / 2 - y) < FINGER + stop.h / 2;
    const crowded = Math.min(hit.w, hit.h) < FINGER && stops.some(near);
    if (!crowded) stops.push(hit);
    buttons.get(hit.target).tabIndex = crowded ? -1 : 0;
  }
}
