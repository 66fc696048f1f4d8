// The panel that explores: every schedule of a model, searched in a worker.

import { Below, inline, scroller, toggle } from "./below.js";
import { Job } from "../workers/job.js";
import { fillTable } from "../figure/notes.js";
import { button, clamp, h, s, show, SIGNS, text } from "../figure/shell.js";

/** How long the worker works between two answers, in milliseconds. */
const SLICE = 100;
/** How many states are searched unless more are asked for. */
const BUDGET = "2000000";

const VALENCIES = { zero: "0-valent", one: "1-valent", bivalent: "bivalent", undecidable: "undecidable", unknown: "unknown" };

/** Opens the panel of a figure, or closes it. */
export const explore = (figure, opener) => toggle(figure, opener, Panel);

class Panel extends Below {
  constructor(figure) {
    super(figure, "explore", "Explore every schedule");
    this.model = this.field("Model", h("select"));
    this.about = h("p.about");
    this.keys = [];
    this.lines = h("div.line");
    this.budget = this.field(
      "Budget",
      h("input", { type: "text", inputMode: "numeric", autocomplete: "off", value: BUDGET }),
      "",
      "maximum number of states or executions",
    );
    this.go = button("Start the search", () => this.start());
    this.set = h(
      "fieldset",
      {},
      h("legend.hide", {}, "Search settings"),
      h("div.line", {}, this.model.el),
      this.about,
      this.lines,
      h("div.line", {}, this.budget.el, this.go),
    );
    this.el.append(
      this.heading,
      h(
        "p",
        {},
        "A run follows one schedule. The model checker searches every schedule from every input: each message order, each crash and each random choice.",
      ),
      this.set,
      this.wrong,
      this.makeProgress("Share of the budget used"),
      this.count,
      this.makeCommand(),
      this.result,
    );
    Object.assign(this.result, { tabIndex: -1, role: "group", ariaLabel: "Search results" });
    this.model.input.addEventListener("change", () => this.fillKeys());
    this.set.addEventListener("change", () => this.check());
    this.offer();
  }

  // What to explore.

  /** The job that searches: a new one after each search, so that its memory is given back. */
  get searcher() {
    if (this.job?.ended) this.job = null;
    return (this.job ??= new Job("Exploring"));
  }

  forget() {
    this.job?.end();
    this.job = null;
  }

  /** Offers the models of the figure; all, if it names none. */
  async offer() {
    try {
      const models = await this.searcher.ask("models");
      const named = this.figure.entry.models;
      this.models = named.length ? named.map((name) => models.find((model) => model.name === name)) : models;
    } catch (error) {
      return this.failed(error, () => this.offer());
    }
    this.model.input.append(...this.models.map(({ name }) => h("option", { value: name }, name)));
    this.fillKeys();
    this.check();
  }

  get chosen() {
    return this.models.find(({ name }) => name === this.model.input.value);
  }

  fillKeys() {
    const { about, keys } = this.chosen;
    text(this.about, about);
    this.keys = keys.map((key) => ({ key, field: this.keyField(key) }));
    this.lines.replaceChildren(...this.keys.map(({ field }) => field.el));
  }

  /** A select for words, a field for a number. */
  keyField({ name, about, values, words, default: value }) {
    const options = () => h("select", {}, ...words.map((word) => h("option", { value: word }, word)));
    const input = words ? options() : h("input", { type: "text", inputMode: "numeric", autocomplete: "off" });
    input.value = value;
    return this.field(name, input, "", words ? about : `${about}, ${values.replace("..", " to ")}`);
  }

  /** What is asked, as the command line has it: a model and budget. */
  get asked() {
    const set = this.keys.map(({ key, field }) => [key, field.input.value.trim().replace(/\s+/g, "_")]);
    const words = set.filter(([key, value]) => value !== key.default).map(([key, value]) => `${key.name}=${value}`);
    return [[this.chosen.name, ...words].join(" "), this.budget.input.value.trim()];
  }

  /** Begins with what the fields say; whether it can be searched. */
  async check() {
    const turn = (this.turn = (this.turn ?? 0) + 1);
    const asked = this.asked;
    try {
      await this.searcher.ask("begin", ...asked, this.figure.entry.id);
    } catch (error) {
      if (turn === this.turn) this.complain(error);
      return null;
    }
    if (turn !== this.turn) return null;
    this.complain(null);
    text(this.command, `bivalent explore ${asked[0]} --budget ${asked[1]}`);
    return asked;
  }

  complain(error) {
    const fields = { budget: this.budget };
    for (const { key, field } of this.keys) fields[key.name] = field;
    this.complainOf(error, fields, Object.values(fields));
  }

  // Searching.

  async start() {
    if (this.run) return;
    const asked = await this.check();
    if (!asked || this.run) return;
    /** @type {any} */
    const far = {};
    const run = (this.run = { budget: Number(asked[1]), since: performance.now(), far, done: false, over: false });
    this.set.disabled = true;
    show(this.result, false);
    text(this.count, "");
    show(this.progress, true);
    this.tell(run);
    this.progress.lastChild.focus();
    try {
      await this.search(run);
      const seconds = (performance.now() - run.since) / 1000;
      const report = await this.job.ask("report", seconds);
      const pictures = await Promise.all(report.violations.map((_, at) => this.job.ask("picture", at)));
      this.finish();
      this.show(report, pictures);
      this.result.focus({ preventScroll: true });
    } catch (error) {
      this.finish();
      const { far } = run;
      const got = `${this.spent(far)}${far.depth ? `, to depth ${far.depth}` : ""}`;
      if (run.over) text(this.count, `Cancelled after ${got}. The search has no result.`);
      else this.complain(new Error(`The search stopped after ${got}. The browser ran out of memory or failed (${error.message}).`));
      // It may be tried again as it is.
      this.go.disabled = false;
      this.go.focus();
    }
  }

  /** Slices, until it is done. */
  async search(run) {
    for (let steps = 500; !run.done;) {
      const began = performance.now();
      ({ far: run.far, done: run.done } = await this.job.ask("work", steps));
      this.tell(run);
      steps = clamp(Math.round((steps * SLICE) / (performance.now() - began || 1)), 50, 2 * steps);
    }
  }

  spent = ({ states, executions }) => (executions ? `${number(executions)} executions` : `${number(states ?? 0)} states`);

  /** How far it is. */
  tell({ far, budget, since }) {
    const done = far.executions || far.states || 0;
    const rate = (1000 * done) / (performance.now() - since || 1);
    const words = [`${this.spent(far)} of at most ${number(budget)}`];
    if (done) words.push(`${number(Math.round(rate / 1000) * 1000 || Math.round(rate))} per second`);
    const { frontier: left } = far;
    if (far.states) words.push(`depth ${far.depth}`, `${number(left)} still to expand`);
    this.tellFar(Math.min(done, budget), budget, words.join(", "), words[0]);
  }

  cancel() {
    if (this.run) this.run.over = true;
    this.job.end();
  }

  finish() {
    this.forget();
    this.run = null;
    this.set.disabled = false;
    show(this.progress, false);
  }

  // What was found.

  show(report, pictures) {
    const { complete, violations, holds = [], unknown = [], conclusions, executions } = report;
    const what = executions == null ? "states" : "executions";
    const sign = (kind, words) => {
      const el = h("p.finding", {}, h("i", { "aria-hidden": "true" }, SIGNS[kind]), ` ${words}`);
      el.dataset.standing = kind;
      return el;
    };
    text(
      this.count,
      complete
        ? `All ${number(executions ?? report.states)} ${what} were found in ${report.seconds.toFixed(3)} s.`
        : `The search reached its budget and is incomplete. It found ${this.spent(report)} in ${report.seconds.toFixed(3)} s.`,
    );
    this.result.replaceChildren(
      ...conclusions.map((words) => h("p.serif.conclusion", {}, words)),
      ...violations.map((violation, at) => {
        const { property, count } = violation;
        const one = { states: "state", executions: "execution" }[what];
        const heading = sign("violated", `${property}: violated, in ${number(count)} ${count === 1 ? one : what}`);
        return h("div.violation", {}, heading, ...this.drawn(violation, inline(pictures[at], `run${at}`), `run${at}`));
      }),
      ...holds.map((name) => sign("holds", `${name}: holds`)),
      ...unknown.map((name) => sign("unknown", `${name}: unknown`)),
      scroller("Search statistics", table(this.counted(report))),
      ...(Object.keys(report.initial).length
        ? [scroller("Reachable decisions for each combination of inputs", table(this.initial(report)))]
        : []),
      h(
        "p.buttons",
        {},
        button("Copy as JSON", () => this.copy("Report", JSON.stringify(report))),
        this.copyCommand(),
      ),
      this.note,
    );
    text(this.note, "");
    show(this.result, true);
  }

  counted({ model, states, edges, depth, decided, valency, deadlocks, executions, violating }) {
    const counts =
      executions == null
        ? [
            ["States", states],
            ["Edges", edges],
            ["Depth", depth],
          ]
        : [
            ["Executions", executions],
            ["Violating executions", violating],
          ];
    if (valency) counts.push(["States with a decision", decided]);
    for (const name of Object.keys(valency ?? {}))
      counts.push([`${VALENCIES[name][0].toUpperCase()}${VALENCIES[name].slice(1)}`, valency[name]]);
    if (executions == null) counts.push(["Deadlocks", deadlocks]);
    const rows = counts.map(([name, count]) => [name, number(count)]);
    return { caption: model, head: ["Item", "Count"], rows };
  }

  initial({ initial }) {
    return {
      caption: "Reachable decisions for each combination of inputs",
      head: ["Inputs", "Valency"],
      rows: Object.entries(initial)
        .sort()
        .map(([label, valency]) => [label, VALENCIES[valency]]),
    };
  }

  /** A run that shows what is violated: drawn, to be gone through moment by moment, and in words. */
  drawn({ witness, cycle, link }, picture, place) {
    const last = witness.length - 1;
    const moments = picture.querySelectorAll("[data-target]");
    const cover = picture.appendChild(s("rect", { class: "cover", width: "100%", height: "100%" }));
    // The slider says it moment by moment.
    picture.setAttribute("aria-hidden", "true");
    const lanes = scroller("Message timeline of the run", picture);
    lanes.classList.add("picture", place);
    const slider = h("input", { type: "range", min: 0, max: last, value: last, "aria-label": "Steps of the run" });
    const now = h("p.now", { "aria-hidden": "true" });
    const go = () => {
      const { x, width } = moments[slider.value];
      const [left, right] = [x.baseVal.value, x.baseVal.value + width.baseVal.value];
      cover.setAttribute("x", right);
      if (left < lanes.scrollLeft || right > lanes.scrollLeft + lanes.clientWidth) lanes.scrollLeft = right - lanes.clientWidth;
      text(now, witness[slider.value]);
      slider.setAttribute("aria-valuetext", witness[slider.value]);
    };
    slider.addEventListener("input", go);
    lanes.addEventListener("click", ({ target }) => {
      const at = [...moments].indexOf(target.closest("[data-target]"));
      if (at < 0) return;
      slider.value = at;
      go();
    });
    go();
    const lines = (from, to) => h("ol", { start: from }, ...witness.slice(from, to).map((line) => h("li", {}, line)));
    const endless = cycle == null ? [] : [h("p", {}, "The following steps repeat forever:"), lines(cycle, witness.length)];
    const words = h("details", {}, h("summary", {}, `The run as text: ${last} steps`), lines(0, cycle ?? witness.length), ...endless);
    const here = link?.startsWith(`${this.figure.entry.id}?`);
    const open = link && h("a", { href: this.figure.address(link), "data-link": link }, `Open the run in ${here ? "this" : "its"} diagram`);
    return [lanes, slider, now, open && h("p", {}, open), words];
  }
}

const number = (value) => value.toLocaleString("en");

function table(alternative) {
  const el = h("table");
  fillTable(el, alternative);
  return el;
}
