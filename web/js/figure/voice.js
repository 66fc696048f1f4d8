// A figure's event log up to the playhead, and its status line.

import { h, text } from "./dom.js";
import { stepName } from "./wording.js";

/** The number of log lines that are kept. */
const FEED = 400;

/** @import { FeedLine } from "../../types/page.d.ts" */

export class Voice {
  /** @type {FeedLine[]} oldest first */
  feed = [];

  /** @param {import("./figure.js").Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.el = h("p.say", { role: "status" });
  }

  /** Shows the diagram's usage hint whenever the status line is empty. */
  showHint() {
    this.el.dataset.hint = this.figure.entry.hint;
  }

  /** Adds the lines since the last call to the log, and returns them. */
  hear() {
    const lines = this.figure.call("say") ?? [];
    if (lines.length) this.feed = [...this.feed, ...lines].slice(-FEED);
    return lines;
  }

  /** Shows the event that a single step has reached. A notable event takes precedence over a routine one. */
  reportStep() {
    const added = this.hear();
    this.back(this.figure.call("now"));
    const lines = added.length ? added : this.feed;
    const line = lines.findLast(({ minor }) => !minor) ?? lines.at(-1);
    this.say(!line ? "" : stepName(this.figure) ? line.words : `${this.figure.says(line.at)}: ${line.words}`);
  }

  /** @param {string} words the new text of the status line */
  say(words) {
    text(this.el, words);
  }

  /** @param {number} to the time to which the playhead has gone back */
  back(to) {
    this.feed = this.feed.filter(({ at }) => at <= to);
  }

  /** Forgets the log and the status of another run. */
  hush() {
    this.feed = [];
    this.say("");
  }
}
