// Finds the known name that an author has probably meant. crates/base/params/src/nearest.rs follows the same rule.

/** The length above which a text is not taken for a misspelled name, and the length from which it can be an abbreviation. */
const [MISSPELLED_MAX, ABBREVIATION_MIN] = [40, 3];

/** @param {string} text */
const normalized = (text) => text.replace(/\s/g, "").toLowerCase();

/**
 * Returns the Levenshtein distance, which counts insertions, deletions and replacements.
 * @param {string} left
 * @param {string} right
 */
function edits(left, right) {
  let row = Array.from({ length: right.length + 1 }, (_, index) => index);
  for (let i = 0; i < left.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < right.length; j++) next.push(Math.min(row[j] + Number(left[i] !== right[j]), row[j + 1] + 1, next[j] + 1));
    row = next;
  }
  return row[right.length];
}

/**
 * Returns true if two texts differ only in the order of two adjacent characters, which counts as one edit.
 * @param {string} left
 * @param {string} right
 */
function isSwap(left, right) {
  const at = [...left].findIndex((character, index) => character !== right[index]);
  return at >= 0 && right === left.slice(0, at) + left[at + 1] + left[at] + left.slice(at + 2);
}

/**
 * Returns the name that is nearest to a text, unless none is similar. An abbreviation is nearer than a misspelling.
 * @param {string} typed
 * @param {string[]} names
 * @returns {string | undefined}
 */
export function nearest(typed, names) {
  const text = normalized(typed);
  if (text.length > MISSPELLED_MAX) return undefined;
  const ranked = names.flatMap((original) => {
    const name = normalized(original);
    const count = isSwap(name, text) ? 1 : edits(name, text);
    const isAbbreviation = text.length >= ABBREVIATION_MIN && (name.startsWith(text) || name.split("-").includes(text));
    const isMisspelling = count <= (text.length > 4 ? 2 : 1) && count < Math.max(name.length, text.length);
    return isAbbreviation || isMisspelling ? [{ original, count, isLater: count > 0 && !isAbbreviation }] : [];
  });
  return ranked.sort((a, b) => Number(a.isLater) - Number(b.isLater) || a.count - b.count)[0]?.original;
}
