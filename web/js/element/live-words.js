// The effects of linked words on a live figure, and the check for their mistakes. No word stops the playback.

import { settingsOf, targetsOf, wordMistakes } from "./word-markup.js";
import { setPhrase } from "../figure/shell.js";
import { Link } from "../link.js";
import { report, TrialRun } from "../story/mistakes.js";
import { tr } from "../i18n.js";

/** @import { WordData } from "./word-markup.js" */
/** @import { Figure } from "../figure/figure.js" */

/** @typedef {WordData & { text: string }} Word */

/** The prefix of a target that names a value. */
const VALUE = "value:";

/**
 * For each figure: the words that were last checked, and the notice about them.
 * @type {WeakMap<Figure, { checked: string, notice: Node | null }>}
 */
const states = new WeakMap();

/** @type {WeakMap<Figure, () => void>} for each figure, the function that updates its words */
const markers = new WeakMap();
/** @type {WeakMap<HTMLElement, string>} for each phrase, the settings and the runs that were last compared */
const comparisons = new WeakMap();

/**
 * Returns a word's targets, with ids in place of the author's names for nodes and clients.
 * @param {Figure} figure
 * @param {WordData} word
 */
const resolvedTargets = (figure, word) => targetsOf(word).map((target) => figure.call("resolved_target", target) ?? target);

/** @param {Figure} figure @param {string[]} targets */
export function highlightTargets(figure, targets) {
  const items = [...new Set(targets)].map((item) => (/^(result$|control:)/.test(item) ? item : `focus:${item}`));
  if (String(items) !== String(figure.highlights.of("words"))) figure.highlights.set("words", items);
}

/**
 * Gives a word the present description of its objects, for a reader who cannot see the highlight.
 * @param {Figure[]} figures
 * @param {HTMLElement} word
 */
export function describeWord(figures, word) {
  const targets = figures.flatMap((figure) => resolvedTargets(figure, word.dataset));
  const objects = figures.flatMap((figure) => figure.call("objects") ?? []).filter(({ target }) => targets.includes(target));
  word.setAttribute("aria-description", [...new Set(objects.map(({ label }) => label))].join("; "));
}

/**
 * Changes settings as the figure's controls do. A new script of interventions plays from its start.
 * @param {Figure[]} figures
 * @param {WordData} phrase
 */
export function applyPhrase(figures, phrase) {
  const settings = settingsOf(phrase);
  for (const figure of figures) {
    const issue = setPhrase(figure, phrase.set ?? "");
    if (!figure.player) continue;
    const values = figure.call("values");
    const changes = figure.entry.specs.flatMap(({ id, label }, at) =>
      settings.has(id) ? [tr("{setting}: {value}.", { setting: label, value: values[at].display })] : [],
    );
    figure.voice.notePhrase([...changes, ...(issue ? [issue.message] : [])]);
    figure.loop.reportEvenIfUnseen();
  }
  // The phrase is marked at once, and not only when its run is computed.
  markers.get(figures[0])?.();
}

/**
 * Gives a word with the look `new` or `pending` the colour of its value in the figure.
 * @param {Figure} figure
 * @param {HTMLElement} word
 */
function matchColor(figure, { dataset, style }) {
  if (dataset.look !== "new" && dataset.look !== "pending") return;
  const value = targetsOf(dataset).find((target) => target.startsWith(VALUE));
  const colors = (value && figure.call("value_colors", figure.stage.view, value.slice(VALUE.length))) || [];
  ["--word-tint", "--word-on-tint"].forEach((name, index) => style.setProperty(name, colors[index] ? `var(--${colors[index]})` : ""));
}

/**
 * Keeps the words in step with their figure. A value has the figure's colour, and a phrase is marked as pressed for as
 * long as all runs have its settings, whichever control has set them.
 * @param {Figure[]} figures
 * @param {HTMLElement[]} words
 */
function followRuns(figures, words) {
  const phrases = words.filter(({ dataset }) => dataset.set);
  const mark = () => {
    if (!figures.every(({ player }) => player)) return;
    for (const word of words) matchColor(figures[0], word);
    if (!phrases.length) return;
    const links = figures.flatMap((figure) => [figure.plain, figure.call("partner_link") ?? ""]).filter(Boolean);
    for (const phrase of phrases) {
      const compared = `${phrase.dataset.set} ${links}`;
      if (comparisons.get(phrase) === compared) continue;
      comparisons.set(phrase, compared);
      phrase.ariaPressed = String(links.every((link) => hasSettings(figures[0], link, phrase.dataset)));
    }
  };
  for (const figure of figures) {
    if (!markers.has(figure)) figure.addEventListener("report", () => markers.get(figure)?.());
    markers.set(figure, mark);
  }
  mark();
}

/**
 * Returns true if a phrase would leave a run as it is. The module decides, because a value has many spellings.
 * @param {Figure} figure
 * @param {string} link a canonical link
 * @param {WordData} phrase
 */
function hasSettings(figure, link, phrase) {
  const player = new figure.Player(withSettings(link, phrase));
  const isSame = player.link(false) === link && !player.issues().some(({ key }) => settingsOf(phrase).has(key));
  player.free();
  return isSame;
}

/**
 * Prepares a figure for its words, and reports their mistakes if the words have changed.
 * @param {HTMLElement} host
 * @param {Figure[]} figures the element's figure, or its two figures
 * @param {HTMLElement[]} elements
 */
export function connectWords(host, figures, elements) {
  const [figure] = figures;
  if (!figure) return;
  const state = states.get(figure) ?? { checked: "", notice: null };
  states.set(figure, state);
  followRuns(figures, elements);
  const words = elements.map(({ dataset: { highlight, set, look }, textContent }) => ({ highlight, set, look, text: textContent ?? "" }));
  const checked = JSON.stringify(words);
  if (state.checked === checked) return;
  state.checked = checked;
  if (state.notice && state.notice === figure.notice.el.firstChild) figure.notice.show("", []);
  figure.useLanguage();
  const issues = words.flatMap((word) => mistakesOf(figure, word).map((message) => ({ key: `${word.text}:`, message })));
  if (issues.length) {
    report(figure, tr("The text that drives this figure has mistakes:"), issues);
    state.notice = figure.notice.el.firstChild;
  }
  checkTargets(figures, words, host.getAttribute("observer") ?? "", () => Boolean(figure.player) && state.checked === checked);
}

/** @param {string} link @param {WordData} word */
const withSettings = (link, word) => String(new Link(link).overridden(word.set ?? ""));

/** @param {Figure} figure @param {Word} word */
function mistakesOf(figure, word) {
  const parameters = figure.entry.specs.map(({ id }) => id);
  const mistakes = wordMistakes(word, parameters);
  if (mistakes.length || !word.set) return mistakes;
  const player = new figure.Player(withSettings(figure.plain, word));
  const issues = player.issues().filter(({ key }) => settingsOf(word).has(key));
  player.free();
  return issues.map(({ message }) => message);
}

/**
 * Warns about the targets that are never drawn, not even after a phrase. As for a step, only the console gets the warning.
 * @param {Figure[]} figures
 * @param {Word[]} words
 * @param {string} observers
 * @param {() => boolean} isWanted
 */
async function checkTargets(figures, words, observers, isWanted) {
  const [figure] = figures;
  const [{ id, specs }, partner] = [figure.entry, observers && figure.call("partner_link")];
  const drawn = new Set(figure.call("objects")?.map(({ target }) => target));
  const elsewhere = ["result", ...specs.map((spec) => `control:${spec.id}`)];
  const missing = (/** @type {Word} */ word) =>
    resolvedTargets(figure, word).filter((item) => !drawn.has(item) && !elsewhere.includes(item));
  const isNeeded = () => isWanted() && words.some((word) => missing(word).length);
  const links = figures.map(({ plain }) => plain);
  for (const phrase of [{ set: "" }, ...words.filter(({ set }) => set)]) {
    for (const link of links) {
      if (!isNeeded()) return;
      const subject = partner ? undefined : figure.call("subject_link", phrase.set ?? "");
      const run = new TrialRun(figure, subject ?? withSettings(link, phrase), isNeeded);
      if (partner) run.player.pair_with(withSettings(partner, phrase), observers, "");
      await run.collectTargets(figure.stage.view, drawn).finally(() => run.player.free());
    }
  }
  if (!isNeeded()) return;
  figure.useLanguage();
  const valid = [...drawn].sort().join(" ");
  for (const word of words) {
    const items = missing(word)
      .map((item) => `"${item}"`)
      .join(", ");
    const message = tr("It cannot highlight {items}. The items are: {valid}.", { items, valid });
    if (items) console.warn(`Bivalent, ${id}: "${word.text}": ${message}`);
  }
}
