// The one result at the top of the side panel.

import { button, h, show, text } from "./dom.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** @import { Cure, Headline, Tone } from "../../types/page.d.ts" */

/** @type {Record<Tone, string>} */
const SYMBOLS = { holds: "✓", violated: "✕", waiting: "…", measured: "i" };

export class HeadlineBox {
  /** @type {string | undefined} the id of the verdict that explains the result */
  verdict;

  /** @type {Cure | undefined} */
  #cure;
  #hasReason = false;

  /**
   * @param {() => void} explain explains the result
   * @param {(cure: Cure) => void} apply changes the settings as a cure says
   */
  constructor(explain, apply) {
    /** The button of an embedded figure's cure. While it is offered, it is the panel's one action. */
    this.cure = button("", () => this.#cure && apply(this.#cure), null, "button.cure");
    this.cure.hidden = true;
    this.symbol = h("i", { "aria-hidden": "true" });
    this.title = h("b");
    /** The technical term below the plain title. */
    this.term = h("span.technical");
    /** The result's sentence in the box, which only a small figure and a printed page show. */
    this.sentence = h("span");
    /** The same sentence under the picture. It can appear there without moving a control. */
    this.summary = h("p.summary");
    this.why = button(tr("Why?"), () => explain(), null, "button.link");
    this.why.hidden = true;
    this.el = h(
      "div.headline",
      { role: "group", "aria-label": tr("Result") },
      this.symbol,
      h("div.lines", {}, this.title, h("small", {}, this.term, this.why)),
      h("p.sentence", {}, this.sentence),
    );
    this.el.dataset.see = "result";
  }

  /** @param {Cure | undefined} cure the change of settings to offer, if there is one */
  offer(cure) {
    // The button disappears once it has done its work, so the focus moves to the result.
    if (!cure && this.cure.matches(":focus")) Object.assign(this.el, { tabIndex: -1 }).focus({ preventScroll: true });
    this.#cure = cure;
    text(this.cure, cure?.label ?? "");
    show(this.cure, Boolean(cure));
  }

  /** @param {Headline} headline */
  show({ tone, title, plain, term, sentence, verdict }) {
    this.verdict = verdict;
    this.el.dataset.tone = tone;
    text(this.symbol, SYMBOLS[tone]);
    text(this.title, plain ?? title);
    text(this.term, plain ? title : (term ?? ""));
    text(this.sentence, sentence);
    this.offerReason(this.#hasReason);
  }

  /** @param {(string | undefined)[]} remarks the effects of the reader's change, which share the line of the result's sentence */
  showAside(...remarks) {
    const aside = sentences(...remarks.flatMap((remark) => remark || []));
    if (aside) this.summary.dataset.aside = aside;
    else delete this.summary.dataset.aside;
  }

  /** @param {boolean} hasReason true if the result has a plain explanation, even without a verdict */
  offerReason(hasReason) {
    this.#hasReason = hasReason;
    show(this.why, hasReason || Boolean(this.verdict));
  }
}
