// The results at the playhead: the main result, and all checks and metrics.

import { adjustParameter } from "./changes.js";
import { assign, attribute, button, h, list, reveal, section, show, text } from "./dom.js";
import { HeadlineBox } from "./headline.js";
import { tr } from "../i18n.js";

export const SIGNS = { holds: "✓", violated: "✕", unknown: "?" };
/** A verdict is shown this much after it turned, in microseconds, so that what turned it is in sight. */
const AFTER = 10_000;
/** Returns the word for each status of a verdict. */
export const statusWords = () => ({
  holds: tr("holds", {}, "verdict"),
  violated: tr("violated", {}, "verdict"),
  unknown: tr("unknown", {}, "verdict"),
});

/** @import { Report, Verdict } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Panel {
  /** @type {string[] | null} the verdicts that are shown, by their ids; null for all */
  only = null;

  /** @type {Record<string, string>} the definitions of the verdicts and the metrics by their ids, once they are loaded */
  measures = {};
  /** @type {((row: HTMLElement) => void) | null} called with each new row of the metrics */
  onRow = null;
  /** @type {Verdict[]} */
  #shown = [];
  /** @type {Verdict[]} the verdicts as the host page knows them from events */
  #announced = [];

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.chips = h("div.chips", { role: "group", "aria-label": tr("Verdicts") });
    this.metrics = h("tbody");
    this.headline = new HeadlineBox(
      () => figure.later("reason"),
      ({ settings }) => settings.forEach(([id, value]) => adjustParameter(figure, id, value, settings)),
    );
    this.el = section(tr("All checks"), this.chips, h("table", {}, h("caption.hide", {}, tr("Metrics")), this.metrics));
    /** @type {(() => void) | null} called before a verdict is opened */
    this.onOpen = null;
  }

  /**
   * Opens the explanation of a verdict, and moves the focus there.
   * @param {string} id
   */
  openVerdict(id) {
    const chip = this.chips.kept?.get(id);
    if (!chip) return;
    this.onOpen?.();
    this.figure.more.open = this.el.open = chip.open = true;
    reveal(chip);
    chip.firstChild.focus();
  }

  /** @param {Report} report */
  show({ headline, verdicts, readout }) {
    // The result leads to no formal check that a story's author has left untranslated.
    const { language } = this.figure;
    // eslint-disable-next-line messages/no-bare-text -- This is the key of the section's title.
    const isUntranslated = language?.choice.translation && !language.find("All checks");
    this.headline.show(isUntranslated ? { ...headline, verdict: undefined } : headline);
    const { only } = this;
    this.#shown = only ? verdicts.filter(({ id }) => only.includes(id)) : verdicts;
    list(this.chips, this.#shown, {
      key: ({ id }) => id,
      make: () => this.chip(),
      update: (el, verdict) => this.fill(el, verdict),
    });
    // What has not been measured yet takes no room from the controls.
    const measured = readout.filter(({ value }) => Number.isFinite(value));
    this.showRows(this.metrics, measured);
    this.announce();
  }

  /** Dispatches `verdict` for each changed verdict. A replay only leads to a result that was already announced. */
  announce() {
    const earlier = this.#announced;
    if (this.figure.replay.isRunning || earlier === this.#shown) return;
    this.#announced = this.#shown;
    for (const verdict of this.#shown) {
      const before = earlier.find(({ id }) => id === verdict.id);
      if (before?.standing !== verdict.standing || before.waiting !== verdict.waiting) this.figure.emit("verdict", verdict);
    }
  }

  showRows(body, readings) {
    list(body, readings, {
      key: ({ id }) => id,
      make: (reading) => this.row(reading),
      update: (el, { text: amount, unit, note }) => {
        const [number, symbol, small] = el.lastChild.children;
        text(number, amount);
        text(symbol, unit ? ` ${unit}` : "");
        text(small, note ?? "");
      },
    });
  }

  row({ id, label }) {
    const row = h("tr", {}, h("th", { scope: "row" }, label), h("td", {}, h("span"), h("span"), h("small")));
    row.dataset.id = id;
    row.dataset.see = `readout:${id}`;
    this.onRow?.(row);
    return row;
  }

  chip() {
    const sign = h("i", { "aria-hidden": "true" });
    const words = h("span");
    const standing = h("span.hide");
    const why = h("p");
    const what = h("p");
    const see = button("", () => {
      this.figure.pause();
      this.figure.seek(el.since + AFTER);
    });
    const el = h(
      "details.chip",
      { name: `${this.figure.uid}-why` },
      h("summary", {}, sign, words, standing, h("span.why", {}, tr("Why?"))),
      h("div", {}, why, what, see),
    );
    Object.assign(el, { sign, words, standing, why, what, see });
    return el;
  }

  /**
   * @param {any} el
   * @param {Verdict} verdict
   */
  fill(el, verdict) {
    el.since = verdict.since;
    el.verdict = verdict;
    attribute(el, "data-see", `verdict:${verdict.id}`);
    text(el.what, this.measures[verdict.id] ?? "");
    attribute(el, "data-standing", verdict.standing);
    // What was not asked for is no fault.
    const given = !verdict.asked && verdict.standing !== "holds" && !verdict.waiting;
    text(el.sign, given ? "–" : verdict.waiting ? "…" : SIGNS[verdict.standing]);
    attribute(el.sign, "title", given ? tr("This configuration does not promise the property") : "");
    el.classList.toggle("given", given);
    el.classList.toggle("waiting", verdict.waiting);
    text(el.words, verdict.label);
    text(el.standing, ` (${verdict.waiting ? tr("not tested yet") : statusWords()[verdict.standing]})`);
    assign(el.standing, "className", verdict.waiting ? "untested" : "hide");
    text(el.why, verdict.why);
    show(el.see, verdict.since != null);
    if (verdict.since != null) text(el.see, tr("Go to {time}", { time: this.figure.says(verdict.since) }));
  }
}
