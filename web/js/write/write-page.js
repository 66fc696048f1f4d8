// The page `write/`: an author types a scenario, a worker compiles it, and the picture shows its run.

import { pageLanguage, replaceAddress, show, text, themeButton } from "../figure/shell.js";
import { Link } from "../link.js";
import { part } from "../try/parts.js";
import { draftsOf, ScriptPane } from "../try/script-pane.js";
import { Job } from "../workers/job.js";
import { moduleFor } from "./compiler-module.js";
import { showError, showResults, showSavedRunNote } from "./feedback.js";
import { lineAt, lineOf } from "./lines.js";
import { isSameRun, migratedText, migrateDrafts } from "./migration.js";
import { computeRun, RunPlayer } from "./run-player.js";
import { markResults, scenarioLanguage } from "./scenario-language.js";
import { scenarioIn } from "./scenario-link.js";
import { openShareDialog } from "./share-dialog.js";
import { tr } from "../i18n.js";

/** @import { CompiledLine, ScenarioError, ScenarioWarning } from "../../types/page.d.ts" */
/** @typedef {{ link?: string, lines: CompiledLine[], warnings?: ScenarioWarning[], error?: ScenarioError, isSavedRun?: boolean }} Result */

/** The key of the draft in the browser's storage. */
const DRAFT_KEY = "bivalent-scenario-2";

/** Most lines are invalid while they are typed, so an error waits for a pause of this many milliseconds. */
const ERROR_DELAY = 600;

/** The time after which the results of an earlier text are withdrawn, in milliseconds. A quick compilation does not flicker. */
const OUTDATED_DELAY = 200;

await pageLanguage();

const { diagrams, examples, keywords } = JSON.parse(part("desk").dataset.content);
const subject = { challenge: { starts: examples }, key: DRAFT_KEY };
/** @param {string} stored */
const migrate = (stored) => migratedText(stored, diagrams);
// If the compiler cannot be loaded, the old drafts stay in the storage until the next visit.
await migrateDrafts(draftsOf(subject), migrate).catch(() => {});

/** @type {Job<"Compiler"> | undefined} */
let compiler;
/** @type {Result} the result for the editor's text. It is empty while that text is compiled. */
let result = { lines: [] };
/** @type {string | undefined} the run of the link that was opened, until the text is edited */
let savedRun;
/** The link of the run in the picture. */
let pictured = "";
/** Counts the changes of the text. The work for an earlier text is abandoned. */
let revision = 0;
/** Resolves when the latest text is compiled and drawn. */
let updating = Promise.resolve();
let [errorTimer, outdatedTimer] = [0, 0];
/** The line under the mouse, and the line that the cursor, a tap or the playhead chose last. 0 stands for none. */
let [hovered, chosen] = [0, 0];

const player = new RunPlayer((time) => choose(time == null ? 0 : lineAt(result.lines, time)?.line));
const pane = new ScriptPane({
  language: scenarioLanguage({ diagrams, keywords }, { onCursor: choose, onHover: hover }),
  labels: {
    heading: (title) => (title ? tr("Example: {title}", { title }) : tr("Choose an example…")),
    linked: () => tr("This scenario is from a link."),
    unsaved: () => tr("This browser's storage is full or blocked. Copy a link to keep the scenario."),
  },
  onRun: () => part("play").click(),
  onChange(isReplaced) {
    // A reload must now open the draft.
    replaceAddress(location.pathname + location.search);
    if (isReplaced) chosen = 0;
    update(undefined);
  },
});
const { editor } = pane;

/** @param {number} [line] */
function hover(line = 0) {
  if (line === hovered) return;
  hovered = line;
  highlight();
}

/** @param {number} [line] */
function choose(line = 0) {
  if (line === chosen && !hovered) return;
  [hovered, chosen] = [0, line];
  highlight();
}

/** Highlights one line and its part of the picture. */
function highlight() {
  // Until an edited text is compiled, the old picture keeps its highlight.
  if (result.link) player.highlight(result.lines.find(({ line }) => line === (hovered || chosen)));
  if (!part("picture").classList.contains("outdated") || !result.error) editor.mark([hovered || chosen], "active", false);
}

/**
 * Compiles the editor's text as soon as the worker is free.
 * @param {string | undefined} run the run to show in place of the compiled one
 */
function update(run) {
  const own = ++revision;
  [savedRun, result] = [run, { lines: [] }];
  clearTimeout(errorTimer);
  outdatedTimer ||= setTimeout(withdrawResults, OUTDATED_DELAY);
  show(part("link-problem"), false);
  part("picture").setAttribute("aria-busy", true);
  highlight();
  const isCurrent = () => own === revision;
  updating = updating.then(async () => {
    const next = isCurrent() && (await compileAndDraw(isCurrent).catch(failure));
    if (next && isCurrent()) showResult(next);
  });
}

function withdrawResults() {
  player.setOutdated(tr("The picture shows an earlier text, because this one is still being compiled."));
  player.highlight(undefined);
  markResults(editor.view, []);
  editor.warn([]);
  showResults([], []);
}

/** @param {Error} error @returns {Result} */
function failure(error) {
  // A worker that has panicked is of no further use.
  compiler?.end();
  const message = tr("The scenario could not be drawn: {reason}", { reason: error.message });
  return { lines: [], error: { line: 0, message, suggestion: null, warnings: [] } };
}

/** @param {() => boolean} isCurrent @returns {Promise<Result>} */
async function compileAndDraw(isCurrent) {
  const source = editor.text;
  const { name, exports } = await moduleFor(source, diagrams);
  if (compiler?.from !== name) compiler?.end();
  if (!compiler || compiler.ended) compiler = new Job(["Compiler", name]);
  const compiled = await compiler.ask("compile", source);
  /** @type {Result} */
  let next = "link" in compiled ? compiled : { lines: [], error: compiled };
  // Another release may have timed the statements differently. The compiled lines then do not describe the saved run.
  const saved = savedRun;
  if (saved && !(next.link && isSameRun(exports.Player, saved, next.link))) next = { link: saved, lines: [], isSavedRun: true };
  if (!next.link || next.link === pictured || !isCurrent()) return next;
  player.open(await computeRun(next.link));
  const view = new Link(next.link).get("view");
  // The author's choice of a view stays, unless the first line now names another.
  if (!savedRun && view !== (new Link(pictured).get("view") ?? "sequence")) player.setView(view);
  pictured = next.link;
  return next;
}

/** @param {Result} next */
function showResult(next) {
  result = next;
  clearTimeout(outdatedTimer);
  outdatedTimer = 0;
  part("picture").setAttribute("aria-busy", false);
  part("waiting")?.remove();
  const { error, lines, warnings = [], isSavedRun } = next;
  if (error) return void (errorTimer = setTimeout(reportError, editor.view.hasFocus ? ERROR_DELAY : 0, error));
  player.setOutdated("");
  markResults(editor.view, lines);
  editor.warn(warnings.map(({ line }) => line));
  if (isSavedRun) showSavedRunNote();
  else showResults(lines, warnings);
  highlight();
}

/** @param {ScenarioError} error */
function reportError(error) {
  player.setOutdated(tr("The picture shows an earlier text, because this one has an error."));
  player.highlight(undefined);
  markResults(editor.view, []);
  editor.warn(error.warnings.map(({ line }) => line));
  editor.mark([error.line], "blamed", !editor.view.hasFocus);
  showError(error, lineReplacer());
}

/**
 * Returns the function that corrects a line of the present text. A button outlives an edit for a moment, in which its
 * line may have moved, so the function then does nothing.
 * @returns {import("./feedback.js").ReplaceLine}
 */
function lineReplacer() {
  const own = revision;
  return (line, suggestion) => void (own === revision && editor.replaceLine(line, suggestion));
}

/** Opens the scenario in the page's address. Without one, the page opens with the draft. */
async function openAddress() {
  let [linked, problem] = [/** @type {Awaited<ReturnType<typeof scenarioIn>>} */ (null), ""];
  const { hash } = location;
  try {
    linked = await scenarioIn(hash, examples, migrate);
  } catch (error) {
    problem = error.message;
  }
  // The reader may have moved on while the link was read.
  if (revision && hash !== location.hash) return;
  if (linked || !revision || pane.keeper.source === "link") {
    pane.open(subject, linked?.text);
    if (linked?.run) player.setView(new Link(linked.run).get("view"));
    chosen = 0;
    update(linked?.run);
  }
  text(part("link-problem"), problem);
  show(part("link-problem"), Boolean(problem));
}

/**
 * Returns the line of the picture's part under a pointer, and scrolls the editor to it.
 * @param {PointerEvent} event
 */
function revealLine(event) {
  const line = lineOf(result.lines, player.under(event))?.line;
  if (line && line !== hovered) editor.mark([line], "active");
  return line;
}

part("picture").onpointermove = (event) => void (event.pointerType === "mouse" && hover(revealLine(event)));
part("picture").onpointerleave = () => hover();
part("picture").onpointerup = (event) => choose(revealLine(event));
part("share").onclick = async () => {
  await updating;
  player.pause();
  const hasUnmet = result.lines.some(({ expectation }) => expectation?.isMet === false);
  await openShareDialog({ text: editor.text, run: result.link }, player, hasUnmet);
};
addEventListener("hashchange", openAddress);
themeButton(part("theme"));
openAddress();
