// Puts the figure's own sentence in the place of an author's caption that no longer describes the run.

import { isOn } from "./attributes.js";
import { shortfalls } from "./goal.js";
import { make } from "./markup.js";
import { sentences } from "../sentences.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/**
 * The account of a figure whose run the reader has changed.
 * @typedef {object} Account
 * @property {boolean} holds true if the author's caption still describes the run
 * @property {string} sentence the text that replaces the caption, or "" if the caption is only dimmed
 * @property {boolean} isSolved true if the run meets the attribute `goal`
 */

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
  const unmet = figure.working ? null : shortfalls(figure, owner.getAttribute("goal"));
  const [isSolved, reason] = [unmet?.length === 0, unmet?.find(Boolean)];
  // The caption of an exercise describes the faulty design, so it never holds for a solution.
  if (scenario && !scenario.deviation && !isSolved && !reason) return { ...OUTDATED, holds: true };
  const isReplaced = isSolved || (isOn(owner, "live-caption") && Boolean(captionOf(owner)));
  const sentence = scenario?.deviation ?? (isReplaced ? conclusionOf(figure) : "");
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
 * Shows a sentence in place of the caption, or the caption again.
 * @param {Element} root the outermost element of the shadow tree that has the caption
 * @param {Omit<Account, "holds"> & { lang: string }} account
 */
export function replaceCaption(root, { sentence, isSolved, lang }) {
  const box = /** @type {HTMLElement} */ (root.querySelector(":scope>figcaption"));
  const shown = box.querySelector(".sentence");
  const mark = isSolved ? [make("b", { className: "solved" }, `✓ ${tr("Exercise solved")}`), " "] : [];
  const el = make("span", { className: "sentence", lang }, ...mark, sentence);
  if (el.textContent === (shown?.textContent ?? "")) return;
  shown?.remove();
  box.classList.remove("replaced", "crowded", "tight");
  resizes.unobserve(box);
  if (!el.textContent) return;
  box.prepend(el);
  fit(box);
  resizes.observe(box);
}

const resizes = new ResizeObserver((entries) => entries.forEach(({ target }) => fit(target)));

/**
 * Fits the sentence into the caption's space. A long one also takes the space of the instruction, and then smaller type.
 * @param {Element} box
 */
function fit(box) {
  const el = box.querySelector(".sentence");
  box.classList.remove("crowded", "tight");
  const caption = captionOf(/** @type {ShadowRoot} */ (box.getRootNode()).host)?.getBoundingClientRect();
  box.classList.toggle("replaced", Boolean(caption?.height));
  if (!el || !caption?.height) return;
  // The box of an inline caption is a little lower than its lines.
  box.classList.toggle("crowded", el.scrollHeight > caption.height + 8);
  box.classList.toggle("tight", el.scrollHeight > el.clientHeight);
}
