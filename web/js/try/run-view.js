// Shows a run step by step: its picture, its narration and the state of the nodes.

import { button, h, show, slide, text } from "../figure/shell.js";
import { inline } from "../panels/below.js";
import { nodeName, part } from "./parts.js";
import { lengthOf, tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** @import { Moment, RunReport } from "../../types/page.d.ts" */

/** The reading time of one character, in milliseconds, as in the diagrams' narration. */
const MS_PER_CHARACTER = 38;
/** The number of Latin letters that take as long to read as an East Asian character. */
const IDEOGRAPH_READING = 5;

/**
 * Describes the decisions that the adversary has found to be reachable from a state.
 * @param {Moment["valency"]} valency
 */
function valencyText(valency) {
  if (!valency) return "";
  if (valency === "both") return tr("This state is bivalent: both decisions are still possible.");
  return tr("From this state, the adversary has found only runs that decide {value}.", { value: valency === "one" ? 1 : 0 });
}

/** @param {string[]} prints */
const printed = (prints) => prints.map((line) => h("samp", {}, line));

export class RunView {
  /** @type {RunReport | null} */
  #run = null;
  #step = 0;
  #timer = 0;
  /** Counts the requests for a picture, so that a late answer is dropped. */
  #requests = 0;
  /** @type {(step: number, width: number, height: number) => Promise<string | undefined>} */
  #draw;
  #listeners;

  /**
   * @param {object} listeners
   * @param {(lines: number[], kind: "active" | "blamed") => void} listeners.mark highlights lines of the script
   * @param {() => void} listeners.onStep
   * @param {(width: number, height: number) => void} listeners.onPaint
   */
  constructor(listeners) {
    this.#listeners = listeners;
    part("play").onclick = () => (this.#timer ? this.pause() : this.#play());
    part("back").onclick = () => this.#goTo(this.#step - 1);
    part("next").onclick = () => this.#goTo(this.#step + 1);
    part("step").oninput = () => this.#goTo(Number(part("step").value));
    new ResizeObserver(() => this.#paint()).observe(part("picture"));
  }

  /**
   * Shows the end of a run, or nothing.
   * @param {RunReport | null} run
   * @param {(step: number, width: number, height: number) => Promise<string | undefined>} draw
   */
  open(run, draw) {
    [this.#run, this.#draw] = [run, draw];
    for (const id of ["run", "run-details"]) show(part(id), Boolean(run));
    part("steps").replaceChildren(...(run?.moments.map((_, step) => this.#item(run, step)) ?? []));
    if (run) part("run").style.setProperty("--nodes", run.moments[0].states.length);
    else part("picture").replaceChildren();
    show(part("valency"), Boolean(run?.moments.some(({ valency }) => valency)));
    part("step").max = this.#last;
    this.#goTo(this.#last);
  }

  /** The number of the step that is shown. */
  get step() {
    return this.#step;
  }

  /**
   * Returns the entry of a step in the list of all steps.
   * @param {RunReport} run
   * @param {number} step
   */
  #item({ moments, repeats_from }, step) {
    const { sentence, prints } = moments[step];
    const heading = step === repeats_from ? h("strong", {}, tr("The repeating part starts here.")) : null;
    const goTo = button(sentence, () => this.#goTo(step));
    return h(step >= (repeats_from ?? Infinity) ? "li.repeats" : "li", {}, heading, goTo, ...printed(prints));
  }

  pause() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    text(part("play"), tr("Play"));
  }

  get #last() {
    return (this.#run?.moments.length ?? 1) - 1;
  }

  #play() {
    this.#goTo(this.#step === this.#last ? 0 : this.#step + 1);
    if (this.#step === this.#last) return;
    text(part("play"), tr("Pause"));
    this.#timer = setTimeout(() => this.#play(), lengthOf(part("sentence").textContent, IDEOGRAPH_READING) * MS_PER_CHARACTER);
  }

  /** @param {number} step */
  #goTo(step) {
    this.pause();
    if (!this.#run || step < 0 || step > this.#last) return;
    this.#step = step;
    const { moments, cause, line, kind, turning_point } = this.#run;
    const { sentence, lines, states, pending, prints, valency } = moments[step];
    const isLast = step === this.#last;
    part("sentence").replaceChildren(sentence, isLast && kind !== "played" ? h("b", {}, sentences("", cause)) : "");
    part("prints").replaceChildren(...printed(prints));
    part("valency").dataset.valency = valency ?? "";
    text(part("valency"), valencyText(valency));
    text(part("position"), tr("Step {number} of {total}", { number: step, total: this.#last }));
    slide(part("step"), step);
    [...part("steps").children].forEach((item, index) => (item.ariaCurrent = String(index === step)));
    const rows = states.flatMap((state, node) => {
      const hasChanged = step > 0 && moments[step - 1].states[node] !== state;
      return [h("dt", {}, nodeName(node)), h(hasChanged ? "dd.changed" : "dd", {}, state)];
    });
    part("states").replaceChildren(
      ...rows,
      h("dt", {}, tr("Pending", {}, "pending events")),
      h("dd", {}, pending.join("\n") || tr("nothing", {}, "pending events")),
    );
    const isBlamed = isLast && (kind === "violation" || kind === "error");
    const blamedLines = turning_point == null ? [line] : moments[turning_point].lines;
    this.#listeners.mark(isBlamed ? blamedLines : lines, isBlamed ? "blamed" : "active");
    this.#listeners.onStep();
    this.#paint();
  }

  async #paint() {
    const [picture, request] = [part("picture"), ++this.#requests];
    if (!this.#run || !picture.clientWidth) return;
    // A new search ends the worker, and with it any request for a picture.
    const { clientWidth: width, clientHeight: height } = picture;
    const svg = await this.#draw(this.#step, width, height).catch(() => undefined);
    if (!svg || request !== this.#requests) return;
    picture.replaceChildren(inline(svg, "run-picture"));
    this.#listeners.onPaint(width, height);
  }
}
