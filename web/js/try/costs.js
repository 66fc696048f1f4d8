// Compares the costs of a winning protocol with those of the challenge's solution, under two sliders.

import { h, show, slide, text } from "../figure/shell.js";
import { part } from "./parts.js";
import { tr } from "../i18n.js";

/** @import { ChallengeText, Costs } from "../../types/page.d.ts" */
/** @import { Adversary } from "./adversary.js" */

/** The values of each slider, in milliseconds and in percent. */
const STOPS = {
  delay: [1, 2, 3, 5, 7, 10, 15, 20, 30, 40, 50, 70, 100, 150, 200, 300, 500],
  loss: [0, 1, 2, 3, 5, 7, 10, 15, 20, 25, 30, 40, 50],
};
const INITIAL_LATENCY_MS = 10;
const NO_VALUE = "–";

/** @param {number | null} value */
const milliseconds = (value) => (value == null ? NO_VALUE : tr("{value} ms", { value: Math.round(value) }));
/** @param {number} value */
const percent = (value) => tr("{value} %", { value });

/**
 * Returns the label and the value of each row.
 * @param {boolean} isConsensus
 * @returns {[string, (costs: Costs) => string][]}
 */
const rowsOf = (isConsensus) => [
  [isConsensus ? tr("Messages per instance") : tr("Messages per request"), (it) => it.messages_per_request?.toFixed(1) ?? NO_VALUE],
  [tr("Median latency"), (it) => milliseconds(it.median_ms)],
  [tr("Latency at p95"), (it) => milliseconds(it.p95_ms)],
  [
    isConsensus ? tr("Instances decided") : tr("Requests answered"),
    // Rounding down keeps one failure from showing as 100 %.
    (it) => (it.requests ? percent(Math.floor((100 * it.answered) / it.requests)) : NO_VALUE),
  ],
];

export class CostsView {
  #adversary;
  /** @type {{ challenge: ChallengeText, scripts: string[] } | null} */
  #subject = null;
  /** Counts the changes of the sliders and the subject, so that a late answer is dropped. */
  #changes = 0;
  #isMeasuring = false;

  /** @param {Adversary} adversary */
  constructor(adversary) {
    this.#adversary = adversary;
    for (const [id, stops] of Object.entries(STOPS)) {
      Object.assign(part(id), { max: stops.length - 1, value: 0, oninput: () => this.#update() });
    }
    part("delay").value = STOPS.delay.indexOf(INITIAL_LATENCY_MS);
  }

  /**
   * @param {ChallengeText} challenge
   * @param {string} script
   */
  open(challenge, script) {
    const scripts = challenge.solution ? [script, challenge.solution] : [script];
    this.#subject = { challenge, scripts };
    this.#fill(
      challenge,
      scripts.map(() => null),
    );
    part("caveats").replaceChildren();
    show(part("costs"), true);
    this.#update();
  }

  close() {
    this.#subject = null;
    this.#changes++;
    show(part("costs"), false);
  }

  /**
   * Shows the value of a slider, and returns it.
   * @param {keyof typeof STOPS} id
   * @param {(value: number) => string} format
   */
  #read(id, format) {
    const stop = Number(part(id).value);
    const value = STOPS[id][stop];
    slide(part(id), stop);
    part(id).setAttribute("aria-valuetext", format(value));
    text(part(`${id}-value`), format(value));
    return value;
  }

  /** Measures at the sliders' values. Only one measurement runs at a time, so that a drag builds no queue. */
  async #update() {
    const [latency, loss, change] = [this.#read("delay", milliseconds), this.#read("loss", percent), ++this.#changes];
    part("cost-table").setAttribute("aria-busy", "true");
    if (this.#isMeasuring || !this.#subject) return;
    const { challenge, scripts } = this.#subject;
    this.#isMeasuring = true;
    const answers = await Promise.allSettled(
      scripts.map((script) => this.#adversary.job.ask("measure", JSON.stringify(challenge), script, latency, loss)),
    );
    this.#isMeasuring = false;
    if (change !== this.#changes) return void this.#update();
    const columns = answers.map((answer) => (answer.status === "fulfilled" ? answer.value : null));
    this.#fill(challenge, columns);
    this.#showCaveats(answers.map((answer) => (answer.status === "fulfilled" ? answer.value.sentence : answer.reason.message)));
    part("cost-table").setAttribute("aria-busy", "false");
  }

  /**
   * @param {ChallengeText} challenge
   * @param {(Costs | null)[]} columns
   */
  #fill({ workload }, columns) {
    const titles = [tr("Your protocol"), tr("Our solution")].slice(0, columns.length);
    const rows = rowsOf(workload === "consensus").map(([label, value]) =>
      h("tr", {}, h("th", { scope: "row" }, label), ...columns.map((costs) => h("td", {}, costs ? value(costs) : NO_VALUE))),
    );
    const header = h("tr", {}, h("td"), ...titles.map((title) => h("th", { scope: "col" }, title)));
    part("cost-table").replaceChildren(h("thead", {}, header), h("tbody", {}, ...rows));
  }

  /** @param {(string | null)[]} caveats the caveat of each column */
  #showCaveats([own, solution]) {
    const sentences =
      own === solution
        ? [own]
        : [own && tr("Your protocol: {caveat}", { caveat: own }), solution && tr("Our solution: {caveat}", { caveat: solution })];
    part("caveats").replaceChildren(...sentences.filter(Boolean).map((sentence) => h("p", {}, sentence)));
  }
}
