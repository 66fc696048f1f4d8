// Evaluates gettext's plural formulas: C expressions of the unsigned count `n`. crates/base/i18n/src/formula.rs has the same
// job and the same limits. A formula may come from a link, so it is never run as code.

/** @typedef {() => bigint} Term a part of a formula, which is computed only if its branch is taken */

const LENGTH_MAX = 2000;
const DEPTH_MAX = 32;

/** @type {Record<string, (a: Term, b: Term) => bigint | boolean>[]} the binary operators, from the lowest precedence up */
const LEVELS = [
  { "||": (a, b) => Boolean(a() || b()) },
  { "&&": (a, b) => Boolean(a() && b()) },
  { "==": (a, b) => a() === b(), "!=": (a, b) => a() !== b() },
  { "<=": (a, b) => a() <= b(), ">=": (a, b) => a() >= b(), "<": (a, b) => a() < b(), ">": (a, b) => a() > b() },
  { "+": (a, b) => a() + b(), "-": (a, b) => a() - b() },
  { "*": (a, b) => a() * b(), "/": (a, b) => a() / b(), "%": (a, b) => a() % b() },
];

/** @param {bigint | boolean | string} value */
const unsigned = (value) => BigInt.asUintN(64, BigInt(value));

/** @param {boolean} isValid */
function expect(isValid) {
  if (!isValid) throw new SyntaxError();
}

/**
 * @param {string} formula
 * @param {bigint} count
 * @returns {Term}
 */
function parse(formula, count) {
  expect(formula.length <= LENGTH_MAX);
  const tokens = [...(formula.match(/\d+|[=!<>]=|&&|\|\||[^ \t]/g) ?? [])];
  /** @param {string} token */
  const take = (token) => tokens[0] === token && Boolean(tokens.shift());
  /** @type {(depth: number) => Term} */
  const condition = (depth) => {
    const test = binary(0, depth);
    if (!take("?")) return test;
    const ifTrue = condition(depth + 1);
    expect(take(":"));
    const ifFalse = condition(depth + 1);
    return () => (test() ? ifTrue() : ifFalse());
  };
  /** @type {(level: number, depth: number) => Term} */
  const binary = (level, depth) => {
    if (level === LEVELS.length) return operand(depth);
    let term = binary(level + 1, depth);
    for (let operator; (operator = Object.keys(LEVELS[level]).find(take));) {
      const [left, apply, right] = [term, LEVELS[level][operator], binary(level + 1, depth)];
      term = () => unsigned(apply(left, right));
    }
    return term;
  };
  /** @type {(depth: number) => Term} */
  const operand = (depth) => {
    expect(depth <= DEPTH_MAX);
    if (take("n")) return () => count;
    if (take("!")) {
      const negated = operand(depth + 1);
      return () => unsigned(!negated());
    }
    if (take("(")) {
      const inner = condition(depth + 1);
      expect(take(")"));
      return inner;
    }
    const digits = tokens.shift() ?? "";
    expect(/\d/.test(digits) && unsigned(digits) === BigInt(digits));
    return () => BigInt(digits);
  };
  const whole = condition(0);
  expect(!tokens.length);
  return whole;
}

/**
 * Returns the index of a count's plural form, unless the formula is malformed or divides by zero, or the count is a fraction.
 * @param {string} formula
 * @param {number} count
 */
export function pluralForm(formula, count) {
  try {
    return Number(parse(formula, BigInt(count))());
  } catch {
    return undefined;
  }
}
