// The reader's work on a figure. Each change can be undone, and a refused change shows its reason in the picture.
//
// A *detour* is a guide, a task or an example, which replaces the reader's run. Its start is one more change that Undo
// takes back, and a new entry of the browser's history. Leaving the detour returns to its *home*, where the reader was before.

import { button, h, show, text } from "./shell.js";
import { progressOf, restoreProgress, restoreSnapshot, snapshotOf } from "./snapshot.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { SecondRun } from "./figure.js" */
/** @import { Progress, Snapshot } from "./snapshot.js" */

/**
 * The state before a change.
 * @typedef {object} Edit
 * @property {string} link
 * @property {SecondRun} [second] the second run of a pair
 * @property {number} [moment] the playhead, if the change may have moved it to another result
 * @property {object} [gesture] the gesture with which the reader has changed a control
 * @property {boolean} [isSubject] true if the change has opened the example of another subject
 * @property {Place} [place] the reader's place, if the change has replaced the whole run
 */

/** @typedef {Snapshot & { isOwn: boolean, home: Place | null }} Place `isOwn` is true if the run is the reader's own. */

/** @typedef {{ before: Edit[], after?: string, home: Place | null, progress: Progress }} Visit the state of an entry of the browser's history */

/** @typedef {"guide" | "task" | "example"} Detour */

/** The number of changes that can still be undone after a reload. Browsers limit the size of an entry's state. */
const STORED_EDITS = 50;

/** How long a refusal stands, in milliseconds. */
const REFUSED = 6000;

export class Edits {
  /** @type {Edit[]} the runs before each change, the latest last */
  before = [];
  /** @type {string | undefined} the link after the latest */
  after;
  timer = 0;
  /** @type {Place | null} */
  #home = null;

  /** @param {import("./figure.js").Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.button = button(tr("Undo"), () => this.undo(), null, "button.undo-change");
    this.button.hidden = true;
    // A screen reader has it from the figure's status.
    this.refusal = h("div.refused", { hidden: true, "aria-hidden": "true" });
    figure.stage.acts.after(this.button);
    figure.stage.tip.before(this.refusal);
  }

  /**
   * Records an action, so that it can be undone.
   * @param {string} link the link before the action
   * @param {boolean} warned true if the action's warning must stay visible
   * @param {SecondRun} [second] the second run of a pair before the action
   */
  made(link, warned, second) {
    show(this.refusal, warned);
    if (link === this.figure.plain) return;
    this.record({ link, second });
    this.keepFocus();
  }

  /** @param {Edit} edit a change that has just been made. All changes of one gesture are undone together. */
  record(edit) {
    const { plain } = this.figure;
    if (edit.link === plain) return;
    this.before = this.#leadingTo(edit.link);
    const last = this.before.at(-1);
    if (!edit.gesture || edit.gesture !== last?.gesture) this.before.push(edit);
    else if (last.link === plain) this.before.pop();
    this.after = plain;
    this.show();
  }

  /**
   * Returns the changes that can be undone in a run. Undo skips the edits that an author's step or a reset has overtaken.
   * @param {string} link
   */
  #leadingTo(link) {
    return link === this.after ? this.before : this.before.slice(0, this.before.findLastIndex(({ place }) => place) + 1);
  }

  get #canUndo() {
    return this.#leadingTo(this.figure.plain).length > 0;
  }

  /** True if the reader has changed the run since it was opened. */
  get #isEdited() {
    const last = this.#leadingTo(this.figure.plain).at(-1);
    return Boolean(last && !last.place);
  }

  get #isInDetour() {
    return this.figure.guide.isFramed || Boolean(this.figure.notes?.tasks?.isActive);
  }

  /** True unless the run is that of an example, a step or a task. A link that the reader has followed counts as their own. */
  get #isOwn() {
    const { guide, controls, page, plain } = this.figure;
    if (this.#isInDetour) return plain !== controls.origin.link;
    return !guide.active && (this.#isEdited || (page && !guide.isPaused));
  }

  /** @returns {Place} */
  get #place() {
    const home = this.#isInDetour || this.figure.guide.isPaused ? this.#home : null;
    return { ...snapshotOf(this.figure), isOwn: this.#isOwn, home };
  }

  /** True if leaving the detour returns to a run of the reader's own. */
  get hasOwnHome() {
    return Boolean(this.#home?.isOwn);
  }

  /** Lets Undo return to the reader's run, which is about to be replaced. */
  keep() {
    const { plain, page, replay } = this.figure;
    if (!(page || replay.isAllowed) || !(this.#isEdited || this.#isOwn)) return;
    replay.skip();
    const [before, place] = [this.#leadingTo(plain), this.#place];
    this.before = before.at(-1)?.place?.link === place.link ? before : [...before, { link: plain, place }];
    this.show();
  }

  /**
   * Prepares for a detour.
   * @param {Detour} detour
   * @param {string} [link] the link that it opens, if that is known
   */
  depart(detour, link) {
    const { guide, notes, replay, addressBar } = this.figure;
    replay.skip();
    const place = this.#place;
    addressBar?.push(link);
    this.keep();
    // The guide leads into the tasks, and both have one home. The work on a task is itself the home of a guide.
    const isHome = notes?.tasks?.isActive ? place.isOwn : !guide.isFramed && (place.isOwn || !guide.isPaused);
    if (isHome) this.#home = place;
    if (detour === "task" && this.#home?.progress.task) this.#home = this.#home.home;
    if (detour === "example" && !this.hasOwnHome) this.#home = null;
  }

  /**
   * Starts a detour to a link.
   * @param {string | Link} link
   * @param {Detour} [detour]
   * @param {boolean} [scroll] false to leave the page where it is
   */
  openLink(link, detour = "example", scroll = true) {
    const { figure } = this;
    this.depart(detour, String(link));
    figure.markTouched();
    figure.open(link);
    if (scroll) figure.root.scrollIntoView({ block: "start", behavior: figure.still ? "auto" : "smooth" });
  }

  /** Leaves the detour for its home. Returns false if it has none, as when a link has opened it. */
  returnHome() {
    const [figure, home] = [this.figure, this.#home];
    if (!home) return false;
    figure.addressBar?.push();
    this.keep();
    // A detour without any work leaves nothing to undo.
    this.before = this.#leadingTo(figure.plain);
    if (this.before.at(-1)?.place?.link === home.link) this.before.pop();
    this.#restore(home);
    if (home.isOwn) figure.status(tr("Your run is restored."));
    else figure.guide.resumeOpening();
    return true;
  }

  /** @param {Place} place */
  #restore(place) {
    restoreSnapshot(this.figure, place);
    [this.after, this.#home] = [this.figure.plain, place.home];
  }

  /** @returns {Visit} */
  get visit() {
    return { before: this.before.slice(-STORED_EDITS), after: this.after, home: this.#home, progress: progressOf(this.figure) };
  }

  /** @param {Visit} visit the state of the history's entry whose link the figure has opened */
  resume({ before, after, home, progress }) {
    [this.before, this.after, this.#home] = [[...before], after, home];
    restoreProgress(this.figure, progress);
    this.show();
  }

  show() {
    // A button that appears could move a slider that the reader is dragging. A change is recorded only after its run
    // has begun, so an immediate update would hide the button and show it again, which costs a layout.
    queueMicrotask(() => this.figure.controls.free(() => show(this.button, this.#canUndo)));
  }

  undo() {
    const { figure } = this;
    this.before = this.#leadingTo(figure.plain);
    const edit = this.before.pop();
    if (!edit) return;
    figure.replay.skip();
    const { link, second, gesture, isSubject, place, moment = figure.moment } = edit;
    this.after = link;
    if (place) this.#restore(place);
    else if (isSubject) figure.open(new Link(link).with({ t: moment / 1e6, ...figure.stage.viewKeys() }), true);
    else if (figure.load(link, second)) {
      figure.call("check_scenario");
      figure.stage.frame();
      figure.rerun(moment);
    }
    if (!figure.player) return;
    figure.status(tr("The last change was undone."));
    if (gesture) this.#finishControl();
    this.keepFocus();
  }

  /** Leaves the figure as if the reader had moved the control back. */
  #finishControl() {
    const { controls, guide, notes, replay } = this.figure;
    for (const row of controls.rows) controls.showIssue(row, null);
    if (notes?.tasks?.isActive) return;
    guide.resumeOpening();
    replay.offer();
  }

  /** In a page of somebody else's, keys reach a figure only while the focus is in it. */
  keepFocus() {
    const { root, stage } = this.figure;
    if (this.button.matches(":focus") ? this.#canUndo : root.matches(":focus-within")) return;
    stage.hits.tabIndex = -1;
    stage.hits.focus({ preventScroll: true });
  }

  refuse(words) {
    text(this.refusal, words);
    show(this.refusal, true);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => show(this.refusal, false), REFUSED);
  }
}
