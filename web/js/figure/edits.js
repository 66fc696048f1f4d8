// Changes made in the picture: each can be undone, and one that is refused says why where the hand is.

import { button, h, show, text } from "./shell.js";
import { tr } from "../i18n.js";

/** @import { SecondRun } from "./figure.js" */

/** How long a refusal stands, in milliseconds. */
const REFUSED = 6000;

export class Edits {
  /** @type {{ link: string, second?: SecondRun }[]} the runs before each change, the latest last */
  before = [];
  /** @type {string | undefined} the link after the latest */
  after;
  timer = 0;

  /** @param {import("./figure.js").Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.button = button(tr("Undo"), () => this.undo());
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
    // What a control has changed meanwhile is not undone with it.
    if (link !== this.after) this.before = [];
    this.before.push({ link, second });
    this.after = this.figure.plain;
    this.keepFocus();
    this.show();
  }

  show() {
    show(this.button, this.before.length > 0 && this.after === this.figure.plain);
  }

  undo() {
    const { figure } = this;
    const { moment } = figure;
    const before = !this.button.hidden && this.before.pop();
    if (!before || !figure.load((this.after = before.link), before.second)) return;
    figure.call("check_scenario");
    figure.stage.frame();
    figure.rerun(moment);
    figure.status(tr("The last change was undone."));
    this.keepFocus();
  }

  /** In a page of somebody else's, keys reach a figure only while the focus is in it. */
  keepFocus() {
    const { root, stage } = this.figure;
    if (root.matches(":focus-within") && !this.button.matches("[hidden]:focus")) return;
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
