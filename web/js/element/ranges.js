// Reads the attribute `ranges`, which narrows sliders, as in `for:0s..8s/500ms,r:1..5`.
// crates/mdbook/src/ranges.rs follows the same rules, and tests/ranges.json has the cases that both must pass.

import { nearest } from "./nearest.js";
import { applicable, keysNamed } from "./parameter-names.js";
import { tr } from "../i18n.js";

/** @import { Parameter, Schema, Value } from "../../types/page.d.ts" */
/** @import { Range } from "../figure/slider-scale.js" */

/** @type {Record<string, Record<string, number>>} the raw value of each unit, for each kind of parameter that has a slider */
const UNITS = {
  count: { "": 1 },
  duration: { "": 1e3, us: 1, ms: 1e3, s: 1e6, min: 6e7 },
  share: { "": 1e4, "%": 1e4 },
  rate: { "": 1e3 },
};

/** A link writes a factor as a rate in percent. */
const FACTOR_UNITS = { ...UNITS.rate, x: 1e5, "×": 1e5 };

/**
 * Returns the valid ranges by their parameters' ids, and a message about each invalid one.
 * @param {string} text
 * @param {Pick<Schema, "specs" | "slider_names">} schema
 * @param {Value[]} values the values of the author's run
 */
export function readRanges(text, schema, values) {
  /** @type {Map<string, Range>} */
  const ranges = new Map();
  const mistakes = [];
  for (const item of text.split(",").flatMap((part) => part.trim() || [])) {
    try {
      const range = readRange(item, schema, values);
      if (ranges.has(range.id)) throw new Error(tr("{key} has two ranges", { key: range.id }));
      ranges.set(range.id, range);
    } catch (error) {
      mistakes.push(`${item}: ${/** @type {Error} */ (error).message}`);
    }
  }
  return { ranges, mistakes };
}

/**
 * Returns the slider with a key or a slider name. Among several, it is the one that the author's run has.
 * @param {string} key @param {Pick<Schema, "specs" | "slider_names">} schema @param {Value[]} values
 */
function sliderNamed(key, schema, values) {
  const sliders = schema.specs.filter(({ kind }) => kind in UNITS);
  const named = sliders.filter(({ id }) => keysNamed(schema, [key]).includes(id));
  const spec = named.find((one) => applicable(schema, values).includes(one)) ?? named[0];
  if (spec) return spec;
  const all = sliders.map(({ id }) => id);
  const [ids, match] = [all.join(", "), nearest(key, [...all, ...Object.keys(schema.slider_names)])];
  if (match) throw new Error(tr('there is no slider "{key}"; the sliders are {ids}; did you mean "{match}"?', { key, ids, match }));
  throw new Error(tr('there is no slider "{key}"; the sliders are {ids}', { key, ids }));
}

/** @param {string} item @param {Pick<Schema, "specs" | "slider_names">} schema @param {Value[]} values */
function readRange(item, schema, values) {
  const [, key, from, to, by] = /^(.*?)\s*:(.*?)\.\.(.*?)(?:\/(.*))?$/s.exec(item) ?? [];
  if (key == null) throw new Error(tr("expected KEY:MIN..MAX or KEY:MIN..MAX/STEP"));
  const spec = sliderNamed(key, schema, values);
  const [min, max, step] = [readAmount(spec, from), readAmount(spec, to), by == null ? null : readAmount(spec, by)];
  if (min >= max) throw new Error(tr("the minimum must be below the maximum"));
  const limit = spec.range_max ?? spec.max;
  if (min < spec.min || max > limit)
    throw new Error(tr("the range must lie within {min}..{max}", { min: writeAmount(spec, spec.min), max: writeAmount(spec, limit) }));
  if (step != null && (max - min) % step !== 0) throw new Error(tr("the step must divide the range into equal parts"));
  const { raw, text: value } = values[schema.specs.indexOf(spec)];
  if (raw < min || raw > max) throw new Error(tr("the run's value {value} is outside the range", { value }));
  return step ? { ...spec, min, max, step, scale: "linear", hasExactStep: true } : { ...spec, min, max };
}

/** @param {Parameter} spec @param {string} text a number in the parameter's unit, whose raw value is returned */
export function readAmount(spec, text) {
  const [, whole, decimals = "", unit] = /^(\d+)(?:\.(\d*))?\s*(\D*)$/.exec(text.trim()) ?? [];
  // Dividing last keeps the result exact.
  const raw = (Number(whole + decimals) * (spec.factor ? FACTOR_UNITS : UNITS[spec.kind])[unit]) / 10 ** decimals.length;
  if (Number.isSafeInteger(raw)) return raw;
  throw new Error(tr('"{text}" is not a value such as {example}', { text: text.trim(), example: writeAmount(spec, spec.max) }));
}

/** @param {Parameter} spec @param {number} raw */
export function writeAmount({ kind }, raw) {
  const unit = kind === "duration" ? (raw < 1e6 ? "ms" : "s") : kind === "share" ? "%" : "";
  return raw / UNITS[kind][unit] + unit;
}
