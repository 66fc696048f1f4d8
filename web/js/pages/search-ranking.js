// Orders the entries of the search index by how well they answer a query, which may be a whole question.

/**
 * An entry of the index: its title, its kind, its address and further text. The most important entries come first.
 * @typedef {string[]} Item
 */

/** The words of a question that say nothing about its subject. */
const STOP_WORDS = new Set(
  (
    "a an and are as at be between by can difference do does for from happen happens how i if in is it mean means need needs of on or " +
    "should that the theorem there to versus vs was we what when where which who why will with you 什么 为什么 为 是 的 吗 如何 怎么 需要"
  ).split(" "),
);

/** The number of occurrences in the text that a word in the title counts as. */
const TITLE_WEIGHT = 3;

/** The share of an occurrence that a longer word counts as, if it only starts with the reader's word. */
const PREFIX_WEIGHT = 0.3;

/** The constants of the ranking function BM25: the count that gives half a word's score, and the penalty for length. */
const [SATURATION, LENGTH_PENALTY] = [1.2, 0.3];

/** The number of words in a passage of usual length. */
const USUAL_LENGTH = 150;

/** The share of its score that the last entry of the index loses. An earlier entry loses less. */
const POSITION_PENALTY = 0.1;

/** @type {WeakMap<Item, { title: string[], text: string[] }>} */
const stemsOfItems = new WeakMap();

/**
 * Returns the items that have the most words of a query, with the best first. `named` is the number of those whose title
 * has all the words. They keep the order of the index, except that whole words precede the starts of words.
 * @param {string} query
 * @param {Item[]} items
 */
export function ranked(query, items) {
  const words = wordsOf(query);
  const subject = words.filter((word) => !STOP_WORDS.has(word));
  // A text about committed entries also explains uncommitted ones.
  const known = (/** @type {string} */ word) =>
    items.some((item) => matchOf(item, [word]).found) ? word : word.replace(/^un(?=.{4})/, "");
  const wanted = [...new Set((subject.length ? subject : words).map(stem).map(known))];
  const matches = items.map((item, at) => ({ ...matchOf(item, wanted), weight: 1 - (POSITION_PENALTY * at) / items.length }));
  // A rare word says more about the subject than a common one.
  const rarities = wanted.map((_, at) => Math.log(1 + items.length / (1 + matches.filter(({ counts }) => counts[at]).length)));
  const mostFound = Math.max(1, ...matches.map(({ found }) => found));
  const best = matches.filter(({ found }) => found === mostFound);
  /** @param {(typeof matches)[number]} match */
  const score = ({ counts, length, weight }) => {
    const half = SATURATION * (1 - LENGTH_PENALTY + (LENGTH_PENALTY * length) / USUAL_LENGTH);
    return weight * counts.reduce((sum, count, at) => sum + (rarities[at] * count) / (count + half), 0);
  };
  best.sort((one, other) => other.naming - one.naming || (one.naming ? 0 : score(other) - score(one)));
  // A heading of the chapter has a second entry, with its text.
  const addresses = new Set();
  const distinct = best.filter(({ item: [title, , address] }) => !addresses.has(title + address) && addresses.add(title + address));
  return { results: distinct.map(({ item }) => item), named: distinct.filter(({ naming }) => naming).length };
}

/**
 * Counts the wanted stems in an item. `naming` is 2 if the title has all of them, 1 if it has words that start with
 * them, and otherwise 0.
 * @param {Item} item
 * @param {string[]} wanted
 */
function matchOf(item, wanted) {
  const { title, text } = stemsOf(item);
  const inTitle = wanted.map((word) => occurrences(word, title));
  const counts = wanted.map((word, at) => TITLE_WEIGHT * inTitle[at] + occurrences(word, text));
  const naming = wanted.every((word) => title.includes(word)) ? 2 : Number(inTitle.every(Boolean));
  return { item, counts, naming, found: counts.filter(Boolean).length, length: title.length + text.length };
}

/** @param {string} wanted @param {string[]} stems */
function occurrences(wanted, stems) {
  let count = 0;
  for (const word of stems) if (word.startsWith(wanted)) count += word === wanted ? 1 : PREFIX_WEIGHT;
  return count;
}

/** @param {Item} item */
function stemsOf(item) {
  const [title, kind, , text] = item;
  const stems = stemsOfItems.get(item) ?? { title: wordsOf(title).map(stem), text: wordsOf(`${kind} ${text}`).map(stem) };
  stemsOfItems.set(item, stems);
  return stems;
}

/**
 * Removes an English ending, so that "commits" and "committed" find each other.
 * @param {string} word
 */
const stem = (word) =>
  word.replace(/^(.{3,}?)(?:ing|ed|es|e|ss|s)$/, (all, start) => (all === `${start}ss` ? all : start)).replace(/([mnpt])\1$/, "$1");

/**
 * Returns the words of a text, in lower case and without accents.
 * @param {string} text
 */
function wordsOf(text) {
  const plain = text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
  return (plain.match(/[\p{L}\p{N}]+/gu) ?? []).flatMap(splitChinese);
}

/** @type {Intl.Segmenter | undefined} */
let segmenter;

/**
 * Splits a text that has Chinese characters into words, because Chinese puts no spaces between them.
 * @param {string} letters
 * @returns {string[]}
 */
function splitChinese(letters) {
  if (!/\p{Script=Han}/u.test(letters)) return [letters];
  segmenter ??= new Intl.Segmenter("zh", { granularity: "word" });
  return [...segmenter.segment(letters)].map(({ segment }) => segment);
}
