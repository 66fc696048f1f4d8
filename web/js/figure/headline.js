// The one result at the top of the side panel.

import { button, h, show, text } from "./dom.js";

/** @import { Headline, Tone } from "../../types/page.d.ts" */

/** @type {Record<Tone, string>} */
const SYMBOLS = { holds: "✓", violated: "✕", waiting: "…", measured: "i" };

export class HeadlineBox {
  /** @type {string | undefined} the id of the verdict that explains the result */
  verdict;

  /** @param {(verdict: string) => void} explain opens the explanation of a verdict */
  constructor(explain) {
    this.symbol = h("i", { "aria-hidden": "true" });
    this.title = h("b");
    this.sentence = h("span");
    this.why = button("Why?", () => this.verdict && explain(this.verdict), null, "button.link");
    this.why.hidden = true;
    this.el = h(
      "div.headline",
      { role: "group", "aria-label": "Result" },
      this.symbol,
      this.title,
      h("p", {}, this.sentence, " ", this.why),
    );
    this.el.dataset.see = "result";
  }

  /** @param {Headline} headline */
  show({ tone, title, sentence, verdict }) {
    this.verdict = verdict;
    this.el.dataset.tone = tone;
    text(this.symbol, SYMBOLS[tone]);
    text(this.title, title);
    text(this.sentence, sentence);
    show(this.why, Boolean(verdict));
  }
}
