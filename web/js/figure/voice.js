// A figure's event log up to the playhead, its status line, and the choice of what a screen reader hears.

import { assign, h, text } from "./dom.js";
import { stepName } from "./wording.js";

/** The number of log lines that are kept. */
const FEED = 400;

/** @import { FeedLine } from "../../types/page.d.ts" */

export class Voice {
  /** @type {FeedLine[]} oldest first */
  feed = [];
  /** @type {string[] | null} the sentences about the settings of the phrase that has led to this run, if one has */
  phrase = null;
  /** True if the playhead moves without the reader's request, so that a screen reader must not hear the narration. */
  isMuted = false;

  /** @param {import("./figure.js").Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.el = h("p.say", { role: "status" });
  }

  /** @param {HTMLElement} root the figure's element, any use of which ends the muting */
  listen(root) {
    root.addEventListener("click", () => this.unmute(), true);
    // A reader who moves the focus through a playing figure has not asked for its narration.
    root.addEventListener("keydown", () => this.figure.playing || this.unmute(), true);
  }

  /** Stops announcing the narration until the reader uses the figure. */
  mute() {
    this.isMuted = true;
  }

  unmute() {
    this.isMuted = false;
  }

  /** @param {string[]} settings one sentence for each setting that a phrase has just made, to be announced with the outcome */
  notePhrase(settings) {
    this.phrase = settings;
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

  /** @param {string} sentence the narration at the playhead, for a figure that hides its caption */
  narrate(sentence) {
    this.say(sentence, this.isMuted);
  }

  /** @param {string} words the new text of the status line @param {boolean} [isSilent] true to only show the text */
  say(words, isSilent = false) {
    assign(this.el, "ariaLive", isSilent ? "off" : "polite");
    text(this.el, words);
  }

  /** @param {number} to the time to which the playhead has gone back */
  back(to) {
    this.feed = this.feed.filter(({ at }) => at <= to);
  }

  /** Forgets the log and the status of another run. */
  hush() {
    this.feed = [];
    this.phrase = null;
    this.say("");
  }
}
