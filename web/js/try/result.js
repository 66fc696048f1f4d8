// Shows the adversary's answer: the outcome, the goals, the warnings, and the bounds that were searched.

import { button, h, show } from "../figure/shell.js";
import { part, showHeadline } from "./parts.js";
import { byPointer, tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** @import { ChallengeReport, ChallengeText, GoalResult } from "../../types/page.d.ts" */

const TONES = /** @type {const} */ ({ won: "holds", lost: "violated", invalid: "violated", unknown: "waiting" });

/** Removes the previous answer. */
export function clearResult() {
  for (const id of ["goals", "bounds", "proof", "warnings"]) part(id).replaceChildren();
  for (const id of ["coverage", "rules-first"]) show(part(id), false);
  part("answer").classList.remove("outdated");
}

/**
 * @param {ChallengeReport} report
 * @param {ChallengeText} challenge
 * @param {number} shown the index of the run that is shown
 * @param {(run: number) => void} choose shows another run
 */
export function showResult(report, challenge, shown, choose) {
  clearResult();
  showHeadline(TONES[report.status], report.title, report.summary);
  part("warnings").append(...report.warnings.map(({ line, message }) => h("p", {}, tr("Line {line}: {message}", { line, message }))));
  if (report.error) return;
  const goals = report.goals.map((goal) => {
    const { label, run } = goal;
    if (run == null) return h("span", {}, unviolatedText(goal, report));
    const el = button(tr("Violated: {label}", { label }), () => {
      choose(run);
      part("goals").querySelector("[aria-pressed=true]").focus();
    });
    el.setAttribute("aria-pressed", String(run === shown));
    return el;
  });
  part("goals").append(...goals);
  showBounds(report);
  const proof = report.runs[shown]?.proof;
  if (proof) part("proof").append(sentences(proof, ""));
  if (proof && challenge.proof) part("proof").append(h("a", { href: `../read/#${challenge.proof}` }, tr("Read the proof in the chapter.")));
}

/** Marks the answer as belonging to an earlier script. */
export function showOutdated() {
  part("answer").classList.add("outdated");
  part("warnings").replaceChildren();
  showHeadline("waiting", tr("The script has changed"), tr("Start a search to test this version."));
}

/**
 * Shows the state of a run that the reader plays.
 * @param {ChallengeReport} report
 */
export function showPlayedResult({ status, title }) {
  if (status === "lost") showHeadline("violated", title, tr("You have played a run that breaks the protocol."));
  if (status !== "unknown") return;
  showHeadline(
    "waiting",
    tr("You are the adversary"),
    byPointer(
      tr("Choose the next step below, or click a circle in the picture."),
      tr("Choose the next step below, or tap a circle in the picture."),
    ),
  );
  part("goals").replaceChildren();
}

/**
 * @param {GoalResult} goal
 * @param {ChallengeReport} report
 */
function unviolatedText({ label, is_searched }, { status }) {
  if (!is_searched) return tr("{label}: not searched", { label });
  return status === "won" ? `✓ ${label}` : tr("{label}: no violation found", { label });
}

/** @param {ChallengeReport} report */
function showBounds({ complete, unfinished, advice }) {
  const paragraphs = [
    ...complete.map((bounds) => tr("Searched completely: {bounds}.", { bounds })),
    ...unfinished.map((bounds) => tr("Not searched completely: {bounds}.", { bounds })),
    ...advice,
  ];
  part("bounds").append(...paragraphs.map((sentence) => h("p", {}, sentence)));
  show(part("coverage"), paragraphs.length > 0);
}
