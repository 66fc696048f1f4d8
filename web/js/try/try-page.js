// The page `try/`: a reader edits a protocol, and a worker searches for a run that breaks it.

import { button, h, show, stored, text, themeButton } from "../figure/shell.js";
import { Job } from "../workers/job.js";
import { CodeEditor } from "./code-editor.js";
import { part, showHeadline } from "./parts.js";
import { clearResult, showResult } from "./result.js";
import { RunView } from "./run-view.js";
import { tr } from "../i18n.js";

/** @import { ChallengeReport, ChallengeText } from "../../types/page.d.ts" */

/** @type {ChallengeText[]} */
const CHALLENGES = JSON.parse(document.querySelector("main")?.dataset.challenges ?? "[]");
const searchLabel = () => tr("Find a run that breaks it");

let challenge = CHALLENGES[0];
/** @type {Job<"Attempt">} */
let job = new Job(["Attempt", "challenge"]);
let isSearching = false;
/** True while the page itself replaces the script, which must not overwrite the stored draft. */
let isMirroring = false;
/** The fragment that replays the run on the page, or "" if the script has changed since. */
let runLink = "";

const editor = new CodeEditor(part("editor"), { onChange: edited, onRun: search });
const view = new RunView((lines, kind) => runLink && editor.mark(lines, kind));
const draftKey = () => `bivalent-script-${challenge.id}`;

/** Returns a worker that is not busy. */
function idleJob() {
  if (isSearching) job.end();
  setSearching(false);
  if (job.ended) job = new Job(["Attempt", "challenge"]);
  return job;
}

/** @param {boolean} value */
function setSearching(value) {
  isSearching = value;
  text(part("search"), value ? tr("Stop the search") : searchLabel());
  show(part("progress"), value);
}

function reset() {
  runLink = "";
  clearResult();
  view.open(null, async () => undefined);
  editor.mark([], "active");
}

/**
 * Opens a challenge with a script, or else with its draft.
 * @param {string} id
 * @param {string} [script]
 */
function openChallenge(id, script) {
  idleJob();
  challenge = CHALLENGES.find((it) => it.id === id) ?? CHALLENGES[0];
  const { goal, rules, starts, solution } = challenge;
  editor.open(script ?? stored.get(draftKey()) ?? starts[0].script);
  reset();
  text(part("goal"), goal);
  text(part("saved"), script == null ? "" : tr("This script is from a link. If you edit it, it replaces your draft."));
  CHALLENGES.forEach((it, index) => part("challenges").children[index].setAttribute("aria-selected", String(it === challenge)));
  for (const list of ["rules", "rules-first"]) part(list).replaceChildren(...rules.map((rule) => h("li", {}, rule)));
  show(part("rules-first"), true);
  const scripts = solution ? [...starts, { title: tr("A solution"), script: solution }] : starts;
  const options = scripts.map(({ title, script: value }) => h("option", { value }, title));
  part("starts").replaceChildren(h("option", { value: "" }, tr("Start from…")), ...options);
  part("hints").replaceChildren();
  part("hint").disabled = false;
  showHeadline(
    "waiting",
    tr("The adversary is ready"),
    tr("Edit the protocol, or press “{button}”. These are the rules:", { button: searchLabel() }),
  );
}

function edited() {
  if (isSearching) stop();
  runLink = "";
  view.pause();
  part("answer").classList.toggle("outdated", part("rules-first").hidden);
  history.replaceState(null, "", `#${challenge.id}`);
  if (isMirroring) return;
  stored.set(draftKey(), editor.text);
  const isSaved = stored.get(draftKey()) === editor.text;
  text(part("saved"), isSaved ? tr("Saved in this browser") : tr("This browser does not save the script. Copy a link to keep it."));
}

function stop() {
  idleJob();
  showHeadline("waiting", tr("Unknown: the search was stopped"), tr("This is not a win."));
}

async function search() {
  const worker = idleJob();
  // A run from a link may break the script although the search does not find that run.
  const knownRun = runLink;
  reset();
  show(part("rules-first"), false);
  setSearching(true);
  showHeadline("waiting", tr("Searching"), tr("The adversary tries every short run, and many long ones."));
  part("progress").removeAttribute("value");
  part("headline").scrollIntoView({ block: "nearest" });
  try {
    await worker.ask("start", JSON.stringify(challenge), editor.text);
    for (let share; (share = await worker.ask("advance")) != null;) part("progress").value = share;
    let report = await worker.ask("finish");
    if (knownRun && !report?.runs.length) report = (await worker.ask("open", knownRun, JSON.stringify(CHALLENGES))) && (await replayOpenedRun());
    setSearching(false);
    if (report) showReport(report, 0);
  } catch (error) {
    // A stopped search has been replaced by a new worker.
    if (worker !== job) return;
    idleJob();
    showHeadline("violated", tr("The search failed"), error.message);
  }
}

/**
 * @param {ChallengeReport} report
 * @param {number} index the run to show
 */
function showReport(report, index) {
  const run = report.runs[index] ?? null;
  const isCurrent = !part("answer").classList.contains("outdated");
  showResult(report, challenge, index, (other) => showReport(report, other));
  part("answer").classList.toggle("outdated", !isCurrent);
  runLink = isCurrent ? (run?.link ?? "") : "";
  view.open(run, (step, width, height) => job.ask("draw", index, step, width, height));
  if (runLink) history.replaceState(null, "", runLink);
  if (report.error) editor.mark([report.error.line], "blamed");
}

/** Replays the run of the link that the worker has opened. Resolves to no report if that run does not break its script. */
async function replayOpenedRun() {
  return (await job.ask("replay")) ? job.ask("finish") : undefined;
}

/** Opens the challenge or the script link in the page's address. */
async function openAddress() {
  const { hash } = location;
  openChallenge(hash.slice(1));
  if (!hash.includes("=")) return;
  try {
    const [id, script, run] = await job.ask("open", hash, JSON.stringify(CHALLENGES));
    openChallenge(id, script);
    if (script === stored.get(draftKey())) text(part("saved"), tr("Saved in this browser"));
    if (!run) return;
    const report = await replayOpenedRun();
    if (!report) throw new Error(tr("The run in this link does not break its script. Start a search to find one that does."));
    showReport(report, 0);
  } catch (error) {
    show(part("rules-first"), false);
    showHeadline("violated", tr("The link could not be replayed"), error.message);
  }
}

async function copyLink() {
  try {
    const hash = runLink || (await (job.ended ? idleJob() : job).ask("link", JSON.stringify(challenge), editor.text));
    history.replaceState(null, "", hash);
    const copied = navigator.clipboard?.writeText(location.href).then(() => true);
    text(part("saved"), (await copied?.catch(() => false)) ? tr("The link is copied.") : tr("The link is in the address bar."));
  } catch (error) {
    text(part("saved"), error.message);
  }
}

for (const { id, title } of CHALLENGES) {
  const tab = button(title, () => {
    history.replaceState(null, "", `#${id}`);
    openChallenge(id);
  });
  tab.setAttribute("role", "tab");
  part("challenges").append(tab);
}
part("search").onclick = () => (isSearching ? stop() : search());
part("copy-link").onclick = copyLink;
part("hint").onclick = () => {
  part("hints").append(h("p", {}, challenge.hints[part("hints").children.length]));
  part("hint").disabled = part("hints").children.length === challenge.hints.length;
};
part("starts").onchange = () => {
  if (part("starts").value) editor.replace(part("starts").value);
  part("starts").value = "";
};
// Two tabs show one draft, so that neither overwrites the other's work. A script from a link stays.
addEventListener("storage", ({ key, oldValue, newValue }) => {
  const isDraft = editor.text === (oldValue ?? challenge.starts[0].script);
  if (key !== draftKey() || newValue == null || !isDraft) return;
  isMirroring = true;
  editor.replace(newValue);
  isMirroring = false;
});
addEventListener("hashchange", openAddress);
themeButton(part("theme"));
openAddress();
