// Changes made in the picture or with a control: each can be undone, and one that is refused says why where the hand is.

import { button, h, show, text } from "./shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { SecondRun } from "./figure.js" */

/**
 * The state before a change.
 * @typedef {object} Edit
 * @property {string} link
 * @property {SecondRun} [second] the second run of a pair
 * @property {number} [moment] the playhead, if the change may have moved it to another result
 * @property {object} [gesture] the gesture with which the reader has changed a control
 * @property {boolean} [isSubject] true if the change has opened the example of another subject
 */

/** How long a refusal stands, in milliseconds. */
const REFUSED = 6000;

export class Edits {
  /** @type {Edit[]} the runs before each change, the latest last */
  before = [];
  /** @type {string | undefined} the link after the latest */
  after;
  timer = 0;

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
    // Undo does not lead back beyond another change, such as the opening of an example.
    if (edit.link !== this.after) this.before = [];
    const last = this.before.at(-1);
    if (!edit.gesture || edit.gesture !== last?.gesture) this.before.push(edit);
    else if (last.link === plain) this.before.pop();
    this.after = plain;
    this.show();
  }

  get #canUndo() {
    return this.before.length > 0 && this.after === this.figure.plain;
  }

  show() {
    // A button that appears could move a slider that the reader is dragging. A change is recorded only after its run
    // has begun, so an immediate update would hide the button and show it again, which costs a layout.
    queueMicrotask(() => this.figure.controls.free(() => show(this.button, this.#canUndo)));
  }

  undo() {
    const { figure } = this;
    const edit = this.#canUndo && this.before.pop();
    if (!edit) return;
    figure.replay.skip();
    const { link, second, gesture, isSubject, moment = figure.moment } = edit;
    this.after = link;
    if (isSubject) figure.open(new Link(link).with({ t: moment / 1e6, ...figure.stage.viewKeys() }), true);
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
