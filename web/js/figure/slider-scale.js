// The mapping between a slider's positions and a parameter's raw values, which are integers.

/** The last position of a logarithmic slider. */
const LOG_END = 200;

/** The most steps of a linear slider. A narrow slider has about as many pixels. */
const MOST_STEPS = 100;

/**
 * The values that a slider offers. With `hasExactStep`, an author has chosen the step.
 * @typedef {{ min: number, max: number, step: number, scale: string, hasExactStep?: boolean }} Range
 */

/**
 * @typedef {object} Scale
 * @property {{ min: number, max: number, step: number }} ends the attributes of the input
 * @property {(position: number) => number} valueAt
 * @property {(value: number) => number} positionOf
 */

/** @param {Range} range @returns {Scale} */
export const scaleOf = (range) => (range.scale === "log" ? logScale(range) : linearScale(range));

/**
 * Returns a range without the values that the other settings rule out.
 * @param {Range} range the parameter's range, or an author's
 * @param {Range} spec the parameter's range
 * @param {{ max: number }} value the parameter's value, with the end that the other settings allow
 */
export const endingAt = (range, spec, { max }) => (max < spec.max ? { ...range, max: within(range, max) } : range);

/** @param {Range} range @param {number} value */
const within = ({ min, max }, value) => Math.min(Math.max(value, min), max);

/**
 * Returns a value's place on a slider's track, from 0 to 1.
 * @param {Range} range
 * @param {number} value
 */
export const shareOf = ({ min, max, scale }, value) =>
  scale === "log" ? Math.log(value / min) / Math.log(max / min) : (value - min) / (max - min);

/** @param {Range} range @returns {Scale} a scale whose values have two significant digits */
function logScale(range) {
  const { min, max, step } = range;
  return {
    ends: { min: 0, max: LOG_END, step: 2 },
    valueAt(position) {
      if (position <= 0 || position >= LOG_END) return position > 0 ? max : min;
      const exact = min * (max / min) ** (position / LOG_END);
      const unit = Math.max(step, 10 ** Math.floor(Math.log10(exact) - 1));
      return within(range, Math.round(exact / unit) * unit);
    },
    positionOf: (value) => (value <= min ? 0 : Math.round(shareOf(range, value) * LOG_END) || 1),
  };
}

/** @param {Range} range @returns {Scale} */
function linearScale(range) {
  const step = roundStep(range);
  // An input counts its steps from its minimum, so the first and the last position may lie outside the range.
  const min = step === range.step ? range.min : range.min - (range.min % step);
  const max = min + Math.ceil((range.max - min) / step) * step;
  return {
    ends: { min, max, step },
    valueAt: (position) => within(range, position),
    positionOf: (value) => (value <= range.min ? min : value >= range.max ? max : value),
  };
}

/** @param {Range} range a range whose step, if it is too fine, becomes 1, 2 or 5 times a power of ten */
function roundStep({ min, max, step, hasExactStep }) {
  const least = (max - min) / MOST_STEPS;
  if (hasExactStep || step >= least) return step;
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}
