// The page that checks a history. It takes a file, pasted text, an example or a link, and runs the check in a worker.

import { currentAddress, pushAddress, replaceAddress, show, text, themeButton } from "../figure/shell.js";
import { Job } from "../workers/job.js";
import { DROPPED, takeOver } from "./handover.js";
import { linkTo, readLink } from "./history-link.js";
import { HistoryPane, SHOWN_MAX } from "./history-pane.js";
import {
  bindOptions,
  boundIds,
  DEFAULTS,
  HISTORY_IDS,
  OPTION_IDS,
  options,
  optionsIn,
  resetBoundOptions,
  setOptions,
  watchOptions,
} from "./options.js";
import { count, megabytes, part } from "./parts.js";
import { clearFindings, showHeadline, showResult } from "./result.js";
import { Viewer } from "./viewer.js";
import { tr } from "../i18n.js";

/** @import { CheckJob } from "./viewer.js" */

/** The size of the largest file, in bytes. */
const FILE_MAX = 200e6;
/** The time limit of the search, in milliseconds. */
const BUDGET = 60_000;
/** The time limit for minimising a counterexample, in milliseconds. */
const WITNESS_BUDGET = 3000;
/** The wait before a verdict is shown without its details, in milliseconds. It keeps a quick check from flickering. */
const VERDICT_DELAY = 100;

const root = new URL("../", location.href);
const main = /** @type {HTMLElement} */ (document.querySelector("main"));
const pane = new HistoryPane(() => {
  leaveLink();
  check();
});
const { field } = pane;
const viewer = new Viewer(failWith);

/** @type {CheckJob | null} */
let job = null;
/** False while the reader changes a part of the text, and true if the change replaces all of it. */
let isReplacing = true;
/** The number of the latest request. An earlier request stops when it finds that this has changed. */
let latest = 0;
/** @type {(() => void) | null} ends the search early, and is set once its verdict is known */
let finishEarly = null;

/**
 * Ends the current check and removes its result. Returns a function that tells if a later request has been made.
 * @param {string} [message] the text in place of the picture
 * @param {boolean} [isError]
 */
function reset(message = tr("Drop a history file anywhere on this page."), isError = false) {
  const request = ++latest;
  job?.end();
  job = finishEarly = null;
  main.classList.remove("outdated");
  show(part("working"), false);
  text(part("status"), "");
  viewer.clear(message, isError);
  clearFindings();
  showHeadline("waiting", tr("Checking the history"));
  return () => request !== latest;
}

/** @param {Error} error an error whose message is a reason, and not a sentence */
function failWith({ message }) {
  fail(tr("Error: {reason}.", { reason: message }));
}

/** @param {string} sentence */
function fail(sentence) {
  reset(sentence, true);
  showHeadline("failed", tr("The history was not checked"), sentence);
}

/**
 * @param {string} sentence
 * @param {number} [fraction] the share of the work that is done, if it is known
 */
function showProgress(sentence, fraction) {
  showHeadline("waiting", tr("Checking the history"), sentence);
  show(part("working"), true);
  const bar = part("working").firstElementChild;
  if (fraction == null) bar.removeAttribute("value");
  else bar.value = fraction;
}

/** Checks the history on the page. */
async function check() {
  const { file, history } = pane;
  const name = history.name ?? "";
  if (file && file.size > FILE_MAX) {
    const [size, limit] = [file.size, FILE_MAX].map(megabytes);
    return fail(tr("The file {name} has {size}. For more than {limit}, use the command bivalent judge.", { name, size, limit }));
  }
  if (!file && history.text == null) return fail(tr("The page has no copy of the history ({name}). Please drop it again.", { name }));
  const isSuperseded = reset(tr("Checking the history…"));
  showProgress(tr("The page is reading the history."), 0);
  try {
    const bytes = await (file ?? new Blob([history.text ?? ""])).arrayBuffer().catch(() => {
      throw new Error(tr("{name} could not be read as a file", { name }));
    });
    if (isSuperseded()) return;
    const own = (job = new Job(["HistoryCheck", "check"], new Uint8Array(bytes)));
    if (file && history.text == null && file.size <= SHOWN_MAX) {
      pane.show({ ...history, text: await own.ask("text") }, file);
      if (!pane.isLinked) pane.save();
    }
    await search(own);
    const summary = await own.ask("finish");
    show(part("working"), false);
    showResult(summary, BUDGET / 1000);
    viewer.show(own, summary);
  } catch (error) {
    if (!isSuperseded()) failWith(error);
  }
}

/**
 * Parses the history, and searches until the check ends or reaches a time limit. Shows the verdict once it is known.
 * @param {CheckJob} own
 */
async function search(own) {
  /** @type {Worker | null} */ (own.worker)?.addEventListener("message", ({ data }) => {
    if (own === job && "fraction" in data) showProgress(tr("The page is reading the history."), data.fraction);
  });
  await own.ask("start", options());
  let deadline = performance.now() + BUDGET;
  /** @type {import("../../types/page.d.ts").KnownVerdict | undefined} */
  let verdict;
  let knownAt = 0;
  for (let steps = await own.ask("advance"); steps != null && performance.now() < deadline; steps = await own.ask("advance")) {
    if (!verdict && (verdict = await own.ask("verdict"))) {
      knownAt = performance.now();
      finishEarly = () => void (deadline = 0);
      if (verdict.is_minimising) deadline = Math.min(deadline, knownAt + WITNESS_BUDGET);
    }
    if (verdict && performance.now() >= knownAt + VERDICT_DELAY) {
      const work = verdict.is_minimising
        ? tr("The page is minimising the counterexample.")
        : tr("The page is checking the other isolation levels.");
      showHeadline(verdict.status, verdict.label, work);
    } else {
      showProgress(tr("The search is at step {number}.", { number: count(steps) }));
    }
  }
}

/** Makes the address that of the reader's draft. */
function leaveLink() {
  replaceAddress(location.pathname + location.search);
  part("example").value = "";
}

/**
 * Replaces the history with one of the reader's own, and checks it.
 * @param {import("./history-pane.js").History} history
 * @param {File} [file]
 */
function checkOwn(history, file) {
  leaveLink();
  resetBoundOptions();
  bindOptions();
  pane.show(history, file);
  pane.save(true);
  check();
}

/** @param {File} file */
const checkFile = (file) => checkOwn({ name: file.name, text: null, isFile: true }, file);

/**
 * Checks the history of an example or a link.
 * @param {URLSearchParams} keys
 * @param {unknown} state the state of the address, which lists the bound options if the reader has set others
 */
async function checkLinked(keys, state) {
  const isExample = !keys.has("history");
  const name = isExample ? (keys.get("example") ?? "") : "";
  const isSuperseded = reset(isExample ? tr("Loading the example…") : undefined);
  part("example").value = name;
  const model = part("example").selectedOptions[0]?.dataset.model;
  if (!model) part("example").value = "";
  pane.openLinked();
  const bound = isExample ? HISTORY_IDS : OPTION_IDS;
  setOptions(optionsIn(keys, { ...DEFAULTS, model: model ?? DEFAULTS.model }), Array.isArray(state) ? state : bound);
  const file = await (isExample ? model && fetchExample(name) : readLink(keys).catch(() => null));
  if (isSuperseded()) return;
  if (!file) return fail(isExample ? tr("The example {name} could not be loaded.", { name }) : tr("The history in the link is damaged."));
  pane.show({ name: file.name, text: null }, file);
  check();
}

/** @param {string} name */
async function fetchExample(name) {
  const response = await fetch(new URL(`histories/${name}`, root)).catch(() => null);
  const content = response?.ok ? await response.blob().catch(() => null) : null;
  return content && new File([content], tr("the example {name}", { name }));
}

function chooseExample() {
  const keys = new URLSearchParams({ example: part("example").value });
  if (options().isolation && !boundIds().includes("isolation")) keys.set("isolation", options().isolation);
  // The list's heading stands for the reader's own history.
  const address = keys.get("example") ? `#${keys}` : location.pathname + location.search;
  // Back returns to the history that was shown before the examples.
  (currentAddress().hash.includes("example=") ? replaceAddress : pushAddress)(address);
  openAddress(null);
}

/**
 * Checks the history that the address names, or else the reader's draft, or else the first example.
 * @param {unknown} state
 */
async function openAddress(state) {
  const keys = new URLSearchParams(currentAddress().hash.slice(1));
  if (keys.has("history") || keys.has("example")) return checkLinked(keys, state);
  part("example").value = "";
  if (keys.has(DROPPED)) {
    const isSuperseded = reset();
    pane.openLinked();
    const file = await takeOver();
    if (isSuperseded()) return;
    return file ? checkFile(file) : fail(tr("The dropped file did not reach this page. Please drop it again."));
  }
  pane.openDraft();
  if (pane.history.text == null || !pane.isEmpty) return check();
  return checkLinked(new URLSearchParams({ example: part("example").options[1].value }), null);
}

/**
 * Marks the result as belonging to earlier input.
 * @param {string} title
 */
function outdate(title) {
  // Without a complete result, there is work or an error that belongs to the earlier input.
  if (!viewer.shown) reset();
  main.classList.add("outdated");
  text(part("status"), "");
  showHeadline("waiting", title, tr("Check the history again."));
}

function edited() {
  leaveLink();
  // An edited history keeps its options, but another history does not inherit them.
  if (isReplacing || pane.isEmpty) resetBoundOptions();
  if (field.value.trim()) bindOptions();
  pane.show({ name: null, text: field.value });
  pane.save(isReplacing);
  isReplacing = true;
  outdate(tr("The text has changed"));
}

/**
 * Records the options with the draft, or in the address of an example or a link.
 * @param {boolean} isComplete
 */
function optionChanged(isComplete) {
  const keys = new URLSearchParams(currentAddress().hash.slice(1));
  if (part("example").value) keys.set("example", part("example").value);
  for (const [id, value] of Object.entries(options())) keys.set(id, value);
  if (pane.isLinked) replaceAddress(`#${keys}`, boundIds());
  else pane.save();
  // A history that is still loading will be checked with the new options.
  if (pane.isEmpty) return;
  if (isComplete) check();
  else outdate(tr("The options have changed"));
}

/**
 * Treats a pasted file, a long text, or any text pasted outside the fields like a dropped file.
 * @param {ClipboardEvent} event
 */
function pasted(event) {
  if (!event.clipboardData || OPTION_IDS.some((id) => event.target === part(id))) return;
  const content = event.clipboardData.getData("text");
  const isWhole = content.length > SHOWN_MAX || (content && event.target !== field);
  const [file] = event.clipboardData.files;
  if (!file && !isWhole) return;
  event.preventDefault();
  if (file) checkFile(file);
  else checkOwn({ name: tr("pasted text"), text: content });
}

async function copyLink() {
  const isLong = (pane.file?.size ?? pane.history.text?.length ?? 0) > SHOWN_MAX;
  if (!isLong && !field.value.trim()) return showStatus(tr("There is no history to share."));
  const link = isLong ? null : await linkTo(field.value, options());
  if (!link) return showStatus(tr("The history is too long for a link. Share its file instead."));
  const isCopied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  );
  showStatus(isCopied ? tr("Link copied. It contains the whole history.") : link);
}

/** @param {string} sentence */
function showStatus(sentence) {
  text(part("status"), sentence);
  part("status").scrollIntoView({ block: "nearest" });
}

function acceptDrops() {
  for (const type of ["dragover", "dragleave", "drop"]) {
    addEventListener(type, (/** @type {any} */ event) => {
      if (!event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      main.classList.toggle("dragging", type === "dragover");
      if (type !== "drop") return;
      const { files } = event.dataTransfer;
      if (files.length === 1) return checkFile(files[0]);
      leaveLink();
      pane.openLinked();
      fail(tr("The page checks one file at a time."));
    });
  }
}

themeButton(part("theme"));
acceptDrops();
addEventListener("paste", pasted);
addEventListener("hashchange", () => openAddress(history.state));
field.addEventListener("beforeinput", () => (isReplacing = field.selectionEnd - field.selectionStart === field.value.length));
field.addEventListener("input", edited);
part("choose").onclick = () => part("file").click();
// The same file may be chosen again after it has been corrected.
part("file").onclick = () => void (part("file").value = "");
part("file").onchange = () => part("file").files[0] && checkFile(part("file").files[0]);
part("paste").onclick = () => {
  field.focus();
  field.select();
};
part("check").onclick = () => {
  check();
  main.scrollIntoView({ block: "start" });
};
part("cancel").onclick = () => {
  part("choose").focus();
  if (finishEarly) return finishEarly();
  reset();
  showHeadline("unknown", tr("The check was cancelled"), tr("Choose another file, or check the history again."));
};
part("copy-link").onclick = copyLink;
part("example").onchange = chooseExample;
watchOptions(optionChanged, () => pane.isEmpty || part("example").value !== "");
openAddress(history.state);
