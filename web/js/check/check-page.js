// The page that checks a history. It takes a file, pasted text, an example or a link, and runs the check in a worker.

import { currentAddress, replaceAddress, show, text, themeButton } from "../figure/shell.js";
import { Job } from "../workers/job.js";
import { DROPPED, takeOver } from "./handover.js";
import { linkTo, readLink } from "./history-link.js";
import { count, part } from "./parts.js";
import { clearFindings, showHeadline, showResult } from "./result.js";
import { restore, save } from "./saved.js";
import { Viewer } from "./viewer.js";
import { tr } from "../i18n.js";

/** @import { Options } from "./history-link.js" */
/** @import { CheckJob } from "./viewer.js" */

/** The size of the largest file, in bytes. */
const FILE_MAX = 200e6;
/** The size of the largest history that the text field shows, in bytes. */
const SHOWN_MAX = 1e6;
/** The time limit of the search, in milliseconds. */
const BUDGET = 60_000;
/** The time limit for minimising a counterexample, in milliseconds. */
const WITNESS_BUDGET = 3000;
/** The wait before a verdict is shown without its details, in milliseconds. It keeps a quick check from flickering. */
const VERDICT_DELAY = 100;

const root = new URL("../", location.href);
const main = /** @type {HTMLElement} */ (document.querySelector("main"));
/** @type {HTMLTextAreaElement} */
const field = part("text");
const viewer = new Viewer(failWith);

/** @type {CheckJob | null} */
let job = null;
/** @type {File | null} the history, unless the reader has since edited the text field */
let source = null;
/** The number of the latest request. An earlier request stops when it finds that this has changed. */
let latest = 0;
/** @type {(() => void) | null} ends the search early, and is set once its verdict is known */
let finishEarly = null;

/** @returns {Options} */
const options = () => ({ model: part("model").value, init: part("init").value, isolation: part("isolation").value });

/** @param {number} bytes */
const megabytes = (bytes) => `${(bytes / 1e6).toFixed(1)} MB`;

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

/**
 * Checks a file, or the text in the field if there is no file.
 * @param {File | null} file
 */
async function check(file) {
  if (file && file.size > FILE_MAX) {
    return fail(
      tr("The file {name} has {size}. For more than {limit}, use the command bivalent judge.", {
        name: file.name,
        size: megabytes(file.size),
        limit: megabytes(FILE_MAX),
      }),
    );
  }
  const isSuperseded = reset(tr("Checking the history…"));
  source = file;
  text(part("source"), file ? tr("Source: {name}", { name: file.name }) : tr("Source: the text below"));
  showProgress(tr("The page is reading the history."), 0);
  try {
    const bytes = await (file ?? new Blob([field.value])).arrayBuffer().catch(() => {
      throw new Error(tr("{name} could not be read as a file", { name: file?.name ?? "" }));
    });
    if (isSuperseded()) return;
    const own = (job = new Job(["HistoryCheck", "check"], new Uint8Array(bytes)));
    if (file) field.value = file.size > SHOWN_MAX ? `${file.name}: ${megabytes(file.size)}` : await own.ask("text");
    remember();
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
  const { model, init, isolation } = options();
  await own.ask("start", model, init, isolation);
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

/** Saves the reader's own history for a reload. An example or a link needs no saving. */
function remember() {
  const isOwn = !part("example").value && !currentAddress().hash.includes("history=") && field.value.trim();
  const text = source && source.size > SHOWN_MAX ? null : field.value;
  save(isOwn ? { name: source?.name ?? null, text, options: options() } : null);
}

/** @param {import("./saved.js").Saved} saved */
function checkSaved({ name, text, options }) {
  setOptions(options);
  if (text == null)
    return fail(
      name
        ? tr("The history ({name}) was too long to keep during a reload. Please drop or paste it again.", { name })
        : tr("The history was too long to keep during a reload. Please drop or paste it again."),
    );
  field.value = text;
  check(name == null ? null : new File([text], name));
}

/** @param {Options} chosen */
function setOptions(chosen) {
  for (const [id, value] of Object.entries(chosen)) {
    // An unknown name from a link stays visible, and the checker reports it.
    if (part(id).options && ![...part(id).options].some((option) => option.value === value)) part(id).add(new Option(value));
    part(id).value = value;
  }
}

/** Leaves the example or the link. The options of an example do not apply to the reader's own history. */
function makeOwn() {
  replaceAddress(location.pathname);
  if (part("example").value) setOptions({ model: "auto", init: "", isolation: "" });
  part("example").value = "";
}

/** @param {File} file */
function checkOwn(file) {
  makeOwn();
  check(file);
}

async function checkExample() {
  const { value: name, dataset } = part("example").selectedOptions[0];
  if (!name) return;
  const isSuperseded = reset(tr("Loading the example…"));
  const response = await fetch(new URL(`histories/${name}`, root)).catch(() => null);
  const content = response?.ok ? await response.blob().catch(() => null) : null;
  if (isSuperseded()) return;
  if (!content) return fail(tr("The example {name} could not be loaded.", { name }));
  setOptions({ model: dataset.model, init: "", isolation: "" });
  check(new File([content], tr("the example {name}", { name })));
}

/** Checks the history that the address names, or else the saved history, or else the first example. */
async function openAddress() {
  const keys = new URLSearchParams(location.hash.slice(1));
  const isSuperseded = reset();
  part("example").selectedIndex = 0;
  if (keys.has(DROPPED)) {
    const file = await takeOver();
    if (isSuperseded()) return;
    return file ? checkOwn(file) : fail(tr("The dropped file did not reach this page. Please drop it again."));
  }
  if (keys.has("history")) {
    const linked = await readLink(keys).catch(() => null);
    if (isSuperseded()) return;
    if (!linked) return fail(tr("The history in the link is damaged."));
    setOptions(linked.options);
    return check(linked.file);
  }
  const saved = restore();
  if (saved) return checkSaved(saved);
  part("example").selectedIndex = 1;
  checkExample();
}

/** Marks the result as belonging to an earlier text. */
function edited() {
  source = null;
  makeOwn();
  remember();
  if (!part("working").hidden) reset();
  main.classList.add("outdated");
  showHeadline("waiting", tr("The text has changed"), tr("Check the history again."));
}

/**
 * Treats a pasted file, a long text, or any text pasted outside the fields like a dropped file.
 * @param {ClipboardEvent} event
 */
function pasted(event) {
  if (!event.clipboardData || event.target === part("init")) return;
  const content = event.clipboardData.getData("text");
  const isWhole = content.length > SHOWN_MAX || (content && event.target !== field);
  const file = event.clipboardData.files[0] ?? (isWhole && new File([content], tr("pasted text")));
  if (!file) return;
  event.preventDefault();
  checkOwn(file);
}

async function copyLink() {
  const link = source && source.size > SHOWN_MAX ? null : await linkTo(field.value, options());
  if (!link) return text(part("status"), tr("The history is too long for a link. Share its file instead."));
  const isCopied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  );
  text(part("status"), isCopied ? tr("Link copied. It contains the whole history.") : link);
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
      if (files.length === 1) checkOwn(files[0]);
      else fail(tr("The page checks one file at a time."));
    });
  }
}

themeButton(part("theme"));
acceptDrops();
addEventListener("paste", pasted);
addEventListener("hashchange", openAddress);
field.addEventListener("input", edited);
part("choose").onclick = () => part("file").click();
// The same file may be chosen again after it has been corrected.
part("file").onclick = () => void (part("file").value = "");
part("file").onchange = () => part("file").files[0] && checkOwn(part("file").files[0]);
part("paste").onclick = () => {
  field.focus();
  field.select();
};
part("check").onclick = () => {
  check(source);
  main.scrollIntoView({ block: "start" });
};
part("cancel").onclick = () => {
  part("choose").focus();
  if (finishEarly) return finishEarly();
  reset();
  showHeadline("unknown", tr("The check was cancelled"), tr("Choose another file, or check the history again."));
};
part("copy-link").onclick = copyLink;
part("example").onchange = checkExample;
for (const id of ["model", "isolation", "init"]) part(id).onchange = () => (source || field.value.trim()) && check(source);
openAddress();
