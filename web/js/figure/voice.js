// What a figure says of its run: the feed of what has happened up to the playhead, and of it a line at a time.

import { h, text } from "./dom.js";

/** Milliseconds a line stands at least. */
const LINE = 2000;
/** The lines of the feed that are kept. */
const FEED = 400;

/** @import { FeedLine } from "../../types/page.d.ts" */

export class Voice {
  /** @type {FeedLine[]} oldest first */
  feed = [];
  /** @type {FeedLine | null} the last that is not said yet */
  unsaid = null;
  /** When the line that stands was said. */
  last = 0;

  /** @param {import("./figure.js").Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.el = h("p.say", { role: "status" });
  }

  /** Takes what has happened since into the feed. */
  hear() {
    const lines = this.figure.call("say") ?? [];
    if (!lines.length) return;
    this.feed = [...this.feed, ...lines].slice(-FEED);
    this.unsaid = lines.findLast(({ minor }) => !minor) ?? lines.at(-1) ?? null;
  }

  /** Says at a readable pace what has happened: of what came in between, the last that counts. */
  speak(time) {
    this.hear();
    if (!this.unsaid || this.wait(time) > 0) return;
    const { at, words } = this.unsaid;
    this.say(this.figure.entry.clock ? words : `${this.figure.says(at)}: ${words}`, time);
  }

  /** Milliseconds from a time until the next line may be said. */
  wait(time) {
    return this.last && this.last + LINE - time;
  }

  /** Says something now. */
  say(words, time = performance.now()) {
    this.unsaid = null;
    this.last = time;
    text(this.el, words);
  }

  /** Goes back with the playhead to where less had happened. */
  back(to) {
    this.feed = this.feed.filter(({ at }) => at <= to);
    this.unsaid = this.feed.findLast(({ minor }) => !minor) ?? this.feed.at(-1) ?? null;
    this.last = 0;
    text(this.el, "");
  }

  /** Forgets what was told of another run. */
  hush() {
    this.feed = [];
    this.say("", 0);
  }
}
