// Replaces or labels an author's caption that no longer describes the run. If a part of the caption has the attribute
// `data-outcome`, only that part is affected.

import { isOn } from "./attributes.js";
import { explanationOf, shortfalls } from "./goal.js";
import { applyHostStyles, make } from "./markup.js";
import { sentences } from "../sentences.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * The account of a figure whose run the reader has changed.
 * @typedef {object} Account
 * @property {boolean} holds true if the author's caption still describes the run
 * @property {string} sentence the text that replaces the caption, or "" if the caption only gets a label
 * @property {boolean} isSolved true if the run meets the attribute `goal`
 */

/** The height of the lowest caption that has any text, in CSS pixels. */
const LINE = 16;

/** @type {Account} */
export const OUTDATED = { holds: false, sentence: "", isSolved: false };

/**
 * Returns the account of a changed and computed run.
 * @param {Figure} figure
 * @param {Element} owner the element with the caption
 * @returns {Account}
 */
export function accountOf(figure, owner) {
  const { scenario } = figure.report;
  const goal = owner.getAttribute("goal");
  const unmet = shortfalls(figure, goal);
  const [isSolved, reason] = [unmet?.length === 0, unmet?.find(Boolean)];
  // The caption of an exercise describes the faulty design, so it never holds for a solution.
  if (scenario && !scenario.deviation && !isSolved && !reason) return { ...OUTDATED, holds: true };
  const isReplaced = isSolved || (isOn(owner, "live-caption") && Boolean(captionOf(owner)));
  // A scenario's deviation only says what has changed, and an exercise must say why.
  if (isSolved && scenario?.deviation) {
    return { holds: false, sentence: sentences(scenario.deviation, explanationOf(figure, goal)), isSolved };
  }
  const deviation = reason && isReplaced ? null : scenario?.deviation;
  const sentence = deviation ?? (isReplaced ? conclusionOf(figure) : "");
  return { holds: false, sentence: reason && sentence ? sentences(reason, sentence) : (reason ?? sentence), isSolved };
}

/** @param {Element} owner */
export const captionOf = (owner) => owner.querySelector(":scope>[slot=caption]");

/** @param {Figure} figure a figure whose run is computed. The sentences about its outcome are returned. */
export function conclusionOf(figure) {
  const time = figure.cycle?.outcome ?? figure.replay.result ?? (figure.playing ? figure.call("end") : figure.moment);
  const titles = figure.host.getAttribute("titles")?.split(/(?<!\\)\|/) ?? [];
  return ofRuns(
    figure.call("conclusions", time) ?? [],
    titles.map((title) => title.replaceAll("\\|", "|").trim()),
  );
}

/**
 * Joins the sentences about one run or two. A sentence that applies to only one of two runs gets that run's title.
 * @param {string[]} texts
 * @param {string[]} [titles]
 */
export function ofRuns(texts, titles = []) {
  if (new Set(texts).size < 2) return texts[0] ?? "";
  const names = [titles[0] || tr("First run"), titles[1] || tr("Second run")];
  return sentences(...texts.flatMap((meaning, run) => (meaning ? [tr("{name}: {meaning}", { name: names[run], meaning })] : [])));
}

/**
 * Returns the part of a caption that describes the author's run, unless it is empty. The rest holds for every run.
 * @param {Element} owner
 */
export function outcomeOf(owner) {
  const caption = captionOf(owner);
  const outcome = caption?.querySelector("[data-outcome]") ?? caption;
  return outcome?.hasChildNodes() ? outcome : null;
}

/** The styles of a marked outcome, which `::slotted` cannot select. css/reset.css sets their properties, and has the same label. */
const OUTCOME_STYLE = [
  ":where(bivalent-figure>[slot=caption] [data-outcome]){display:var(--outcome-display,revert)}",
  ":where(bivalent-figure>[slot=caption] [data-outcome])::before{content:var(--outcome-label,none);margin-inline-end:.4em;",
  "padding:0 8px;border-radius:10px;color:var(--night);background:var(--yellow);font-weight:700;white-space:nowrap}",
].join("");

/**
 * Shows a sentence in place of the caption's outcome, or labels that outcome as outdated, or shows the caption as it was.
 * Returns the text that replaces the outcome, if there is one.
 * @param {Element} root the outermost element of the shadow tree that has the caption
 * @param {Omit<Account, "holds"> & { isOutdated: boolean, lang: string }} account
 */
export function updateCaption(root, { sentence, isSolved, isOutdated, lang }) {
  const box = /** @type {HTMLElement} */ (root.querySelector(":scope>figcaption"));
  const owner = /** @type {ShadowRoot} */ (root.getRootNode()).host;
  const mark = isSolved ? [make("b", { className: "solved" }, `✓ ${tr("Exercise solved")}`), " "] : [];
  const el = make("span", { className: "sentence", lang }, ...mark, sentence);
  const label = isOutdated && !el.textContent && outcomeOf(owner) ? JSON.stringify(tr("Before your change:")) : "";
  const shown = box.querySelector(".sentence");
  if (el.textContent === (shown?.textContent ?? "") && label === box.style.getPropertyValue("--label")) return el.textContent || undefined;
  shown?.remove();
  if (el.textContent) box.firstElementChild?.after(el);
  box.style.setProperty("--label", label);
  if (box.classList.toggle("has-legend", Boolean(captionOf(owner)?.querySelector("[data-outcome]")))) applyHostStyles(owner, OUTCOME_STYLE);
  fit(box);
  if (el.textContent || label) resizes.observe(box);
  else resizes.unobserve(box);
  return el.textContent || undefined;
}

/** @type {WeakMap<Element, number>} the width for which each caption was fitted */
const widths = new WeakMap();

const resizes = new ResizeObserver((entries) => {
  // A new height in this callback would be reported as a loop.
  for (const { target } of entries)
    if (widths.get(target) !== target.clientWidth) requestAnimationFrame(() => fit(/** @type {HTMLElement} */ (target)));
});

/**
 * Fits a changed caption into the height of the original. A long one takes the space of the instruction, and then smaller
 * type. The instruction of an exercise stays, so its caption may grow. So does a sentence for which there is no space at all.
 * @param {HTMLElement} box
 */
function fit(box) {
  const { classList, style } = box;
  const sentence = box.querySelector(".sentence");
  const state = sentence ? "replaced" : style.getPropertyValue("--label") && "labelled";
  classList.remove("original", "replaced", "labelled", "crowded", "tight", "limited");
  widths.set(box, box.clientWidth);
  if (!state) return;
  classList.add("original");
  const { height } = getComputedStyle(box);
  style.setProperty("--room", height);
  classList.replace("original", state);
  const overflows = () => box.offsetHeight > parseFloat(height) + 1;
  const isExercise = /** @type {ShadowRoot} */ (box.getRootNode()).host.hasAttribute("goal");
  if (parseFloat(height) < LINE) return;
  for (const remedy of isExercise ? ["tight"] : ["crowded", "tight", "limited"]) if (overflows()) classList.add(remedy);
  if (isExercise && overflows()) classList.remove("tight");
}
