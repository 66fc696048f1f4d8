// Reads the declarations of a diagram's parameters.

/** @import { Parameter } from "../../types/page.d.ts" */

/** The kinds of parameters that have a slider, each with the link syntax of a raw value. */
const WRITE = { count: String, duration: (raw) => `${raw}us`, share: (raw) => `${raw / 1e4}%`, rate: (raw) => `${raw / 1e3}` };

/** @param {Parameter} spec */
export const hasSlider = ({ kind }) => kind in WRITE;

/** @param {Partial<Parameter>} spec @returns {boolean} true for a choice that a page shows as buttons, and not as a menu */
export const hasButtons = ({ options, buttons }) => Boolean(buttons ?? (options && options.length <= 3));

/**
 * Returns a raw value, which is an integer, as it is typed in a link.
 * @param {Parameter} spec a parameter with a slider
 * @param {number} raw
 * @returns {string}
 */
export const writeRaw = ({ kind }, raw) => WRITE[kind](raw);

/**
 * Returns true if the other settings meet the conditions for showing a parameter's control.
 * @param {Parameter} spec
 * @param {Record<string, string>} texts the value of each parameter in link syntax
 */
export function isShown({ when, or_when: alternatives = [], unless }, texts) {
  /** @param {[string, string]} condition a parameter, and its values with `|` between them */
  const isMet = ([id, allowed]) => allowed.split("|").includes(texts[id]);
  return (!when || [when, ...alternatives].some(isMet)) && !(unless && isMet(unless));
}
