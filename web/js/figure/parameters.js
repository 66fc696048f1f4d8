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

/** The microseconds in each unit of a duration. */
const UNITS = { us: 1, ms: 1e3, s: 1e6 };

/**
 * Returns a typed value in link syntax. A bare duration has the unit that its field showed, unless seconds or
 * milliseconds bring it nearer to the slider's range.
 * @param {Parameter} spec the parameter, with the range that its slider offers
 * @param {string} typed
 * @param {string} shown the present value in link syntax
 */
export function withUnit({ kind, factor, min, max }, typed, shown) {
  const bare = typed.trim();
  // A link writes a factor as a percentage, so a typed number needs the sign that the field shows.
  if (factor && /\d$/.test(bare)) return `${bare}×`;
  const number = Number(bare.replace(/^([1-9]\d{0,2}),(?=\d{3}$)/, "$1").replace(",", "."));
  if (kind !== "duration" || !(number > 0)) return typed;
  // A slider that starts at 0 has about a hundred steps.
  const least = min || max / 100;
  /** @param {string} unit */
  const distance = (unit) => Math.max(1, least / (number * UNITS[unit]), (number * UNITS[unit]) / max);
  const own = /[mu]?s$/.exec(shown)?.[0] ?? "ms";
  return bare + ["ms", "s"].reduce((best, unit) => (distance(unit) < distance(best) ? unit : best), own);
}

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
