// The page `try/`: a reader edits a protocol, and a worker or the reader searches for a run that breaks it.

import { pageLanguage, show, text, themeButton } from "../figure/shell.js";
import { Adversary } from "./adversary.js";
import { showChallenge, showTabs } from "./challenge-view.js";
import { BUILT_IN, addLinked, setAddress, wasPlaying } from "./challenges.js";
import { CostsView } from "./costs.js";
import { Moves } from "./moves.js";
import { keepingFocus, part, revealAnswer, showHeadline } from "./parts.js";
import { clearResult, showOutdated, showPlayedResult, showResult } from "./result.js";
import { RunView } from "./run-view.js";
import { ScriptPane } from "./script-pane.js";
import { recordOutcome, winningScript } from "./wins.js";
import { tr } from "../i18n.js";

/** @import { ChallengeReport, RunReport } from "../../types/page.d.ts" */
/** @import { Entry } from "./challenges.js" */

/** The factors for the work of the first search, and of each longer one. */
const BUDGETS = [1, 4, 16];
const searchLabel = () => tr("Find a run that breaks it");

const language = pageLanguage();
if (language) await language;

let entry = BUILT_IN[0];
/** @type {RunReport | null} the run on the page, unless the script has changed since */
let run = null;
/** True if the reader chooses the steps of that run. */
let isPlaying = false;
/** @type {number | undefined} the budget of the longer search that is offered */
let longerBudget;
/** Counts the reader's actions, so that the answer to an earlier one is dropped. */
let actions = 0;

const adversary = new Adversary();
const pane = new ScriptPane({ onChange: edited, onRun: () => search(BUDGETS[0]), winner: () => winningScript(entry) });
const { editor } = pane;
const costs = new CostsView(adversary);
const moves = new Moves((step) => run && play([...run.steps, step]));
const view = new RunView({ mark: (lines, kind) => run && editor.mark(lines, kind), onStep: showControls, onPaint: placeHandles });

/** Returns true if the reader can choose the next step now. */
const isChoosing = () => isPlaying && view.step === run?.steps.length;

/** Returns the steps up to the one that is shown. If no step can follow them, the reader starts from the beginning. */
const stepsToContinue = () => (run && (view.step < run.steps.length || run.moves.length) ? run.steps.slice(0, view.step) : []);

/** Shows the buttons that apply now. */
function showControls() {
  const { isSearching } = adversary;
  const change = () => {
    text(part("search"), isSearching ? tr("Stop the search") : searchLabel());
    show(part("progress"), isSearching);
    text(part("take-over"), stepsToContinue().length ? tr("Play the adversary from this step") : tr("Play the adversary"));
    show(part("take-over"), !isSearching && !isChoosing());
    show(part("longer"), longerBudget != null);
    if (longerBudget) text(part("longer"), tr("Search {factor} times as long", { factor: longerBudget }));
    for (const id of ["undo", "restart"]) {
      show(part(id), isChoosing());
      part(id).setAttribute("aria-disabled", String(!run?.steps.length));
    }
    part("narration").setAttribute("aria-live", isPlaying ? "polite" : "off");
    moves.offer(isChoosing() ? run : null);
  };
  keepingFocus(change, () => [part("moves").querySelector("button"), part("undo"), part("take-over"), part("search")]);
}

/**
 * @param {number} width
 * @param {number} height
 */
async function placeHandles(width, height) {
  if (!isChoosing()) return;
  const shown = run;
  const handles = await adversary.job.ask("handles", width, height).catch(() => []);
  if (shown === run) moves.place(handles);
}

/** Ends the search, and detaches the answer on the page from the script. */
function abandon() {
  actions++;
  adversary.stop();
  [run, isPlaying, longerBudget] = [null, false, undefined];
  view.pause();
  costs.close();
}

/** Removes the answer. */
function reset() {
  abandon();
  clearResult();
  view.open(null, async () => undefined);
  editor.mark([], "active");
  editor.warn([]);
}

/**
 * Waits for the worker, and shows its answer or its failure, unless the reader has done something else since.
 * @template T
 * @param {Promise<T>} request
 * @param {string} failure the title for a failure
 * @param {(answer: T) => void} use
 */
async function whenAnswered(request, failure, use) {
  const action = ++actions;
  try {
    const answer = await request;
    if (action === actions) use(answer);
  } catch (error) {
    if (action !== actions) return;
    show(part("rules-first"), false);
    showHeadline("violated", failure, error.message);
    showControls();
  }
}

/**
 * Opens a challenge with a script, or else with its draft.
 * @param {Entry} chosen
 * @param {string} [script]
 */
function openChallenge(chosen, script) {
  entry = chosen;
  pane.open(entry, script);
  reset();
  showControls();
  showChallenge(entry);
  show(part("rules-first"), true);
  const button = searchLabel();
  const invitation = entry.challenge.rules.length
    ? tr("Edit the protocol, or press “{button}”. These are the rules:", { button })
    : tr("Edit the protocol, or press “{button}”.", { button });
  showHeadline("waiting", tr("The adversary is ready"), invitation);
}

function updateTabs() {
  showTabs(entry, (other) => {
    setAddress(other.home);
    openChallenge(other);
  });
}

function edited() {
  abandon();
  showControls();
  // The rules are shown until there is an answer.
  if (part("rules-first").hidden) showOutdated();
  setAddress(entry.home);
}

function stop() {
  abandon();
  showControls();
  showHeadline("waiting", tr("Unknown: the search was stopped"), tr("This is not a win."));
}

/** @param {number} budget */
function search(budget) {
  reset();
  part("progress").removeAttribute("value");
  const request = adversary.search(entry.challenge, editor.text, budget, (share) => (part("progress").value = share));
  showControls();
  showHeadline("waiting", tr("Searching"), tr("The adversary tries every short run, and many long ones."));
  part("headline").scrollIntoView({ block: "nearest" });
  whenAnswered(request, tr("The search failed"), (report) => {
    if (!report) return showControls();
    if (report.status === "won" || report.status === "unknown") longerBudget = BUDGETS.find((it) => it > budget);
    if (report.status === "won") costs.open(entry.challenge, editor.text);
    showReport(report);
  });
}

/**
 * Shows a run that the reader has chosen. If the rules do not allow it, the page stays as it is.
 * @param {string[]} steps
 */
function play(steps) {
  const request = adversary.job.ask("play", JSON.stringify(entry.challenge), editor.text, steps.join("."));
  return whenAnswered(request, tr("The step could not be played"), (report) => {
    if (!report) return;
    const isNew = !isPlaying;
    abandon();
    isPlaying = report.runs.length > 0;
    showReport(report);
    if (isNew) revealAnswer();
  });
}

/**
 * Shows the report on the script in the editor.
 * @param {ChallengeReport} report
 */
function showReport(report) {
  adversary.remember(entry.challenge, editor.text, report);
  recordOutcome(entry, editor.text, report.status);
  pane.keeper.announce();
  editor.warn(report.warnings.map(({ line }) => line));
  showRun(report, 0, true);
  if (report.error) editor.mark([report.error.line], "blamed");
}

/**
 * @param {ChallengeReport} report
 * @param {number} index the run to show
 * @param {boolean} isCurrent false if the script has changed since the report
 */
function showRun(report, index, isCurrent) {
  const shown = report.runs[index] ?? null;
  run = isCurrent ? shown : null;
  showResult(report, entry.challenge, index, (other) => showRun(report, other, run != null));
  if (isPlaying) showPlayedResult(report);
  if (!isCurrent) showOutdated();
  view.open(shown, (step, width, height) => adversary.job.ask("draw", index, step, width, height));
  showControls();
  if (run) setAddress(run.link, isPlaying);
}

/**
 * Reads a script link. Resolves to nothing for any other fragment.
 * @param {string} fragment
 */
async function readLink(fragment) {
  const [challenge, script, steps] = (await adversary.job.ask("open", fragment)) ?? [];
  if (challenge == null) return undefined;
  const hasRun = Boolean(steps) || wasPlaying();
  if (typeof challenge === "number") return { linked: BUILT_IN[challenge], script, hasRun };
  // A teacher's link has the first starting point. It opens the student's draft, if there is one.
  const start = challenge.starts[0].script;
  const linked = addLinked(challenge, await adversary.job.ask("link", JSON.stringify(challenge), start));
  return { linked, script: hasRun || script !== start ? script : undefined, hasRun };
}

/** Opens the challenge or the script link in the page's address. */
function openAddress() {
  const { hash } = location;
  const named = BUILT_IN.find(({ home }) => home === hash);
  openChallenge(named ?? BUILT_IN[0]);
  if (named || !hash) return;
  const failure = tr("The link could not be opened");
  whenAnswered(readLink(hash), failure, (link) => {
    if (!link) return;
    openChallenge(link.linked, link.script);
    if (!link.hasRun) return;
    whenAnswered(adversary.job.ask("replay", hash), failure, (report) => {
      if (!report) throw new Error(tr("The run in this link is not possible with its script and its rules. Start a search to find a run."));
      isPlaying = report.runs.length > 0 && (report.runs[0].kind === "played" || wasPlaying());
      showReport(report);
      revealAnswer();
    });
  });
}

async function copyLink() {
  try {
    const action = actions;
    const hash = run?.link ?? (await adversary.job.ask("link", JSON.stringify(entry.challenge), editor.text));
    if (action === actions) setAddress(hash, isPlaying);
    const copied = navigator.clipboard?.writeText(new URL(hash, location.href).href).then(() => true);
    text(part("saved"), (await copied?.catch(() => false)) ? tr("The link is copied.") : tr("The link is in the address bar."));
  } catch (error) {
    text(part("saved"), error.message);
  }
}

part("search").onclick = () => (adversary.isSearching ? stop() : search(BUDGETS[0]));
part("longer").onclick = () => longerBudget && search(longerBudget);
part("take-over").onclick = () => play(stepsToContinue());
part("undo").onclick = () => run && play(run.steps.slice(0, -1));
part("restart").onclick = () => play([]);
part("copy-link").onclick = copyLink;
pane.keeper.addEventListener("change", updateTabs);
addEventListener("hashchange", openAddress);
themeButton(part("theme"));
openAddress();
