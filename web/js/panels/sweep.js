// The panel that sweeps: a link's run under many seeds and settings, made in workers.

import { Below, scroller, toggle } from "./below.js";
import { Job } from "../workers/job.js";
import { setPanel } from "../figure/panel-address.js";
import { save } from "../figure/save.js";
import { button, clamp, currentPanel, dark, h, s, show, statusWords, text, trusted } from "../figure/shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** Workers at most, and how long a slice of theirs is to take, in milliseconds. */
const WORKERS = 4;
const SLICE = 200;

/** Of fewer runs the 99th percentile is the largest. */
const MANY = 100;

/**
 * A number to four digits, or whole; nothing of nothing.
 * @param {number | null | undefined} number
 */
const rounded = (number) =>
  number && (Math.abs(number) >= 1000 || Math.abs(number) < 1e-9 ? Math.round(number) : Number(number.toPrecision(4)));

/** Opens the panel of a figure, or closes it. */
export const sweep = (figure, opener) => toggle(figure, opener, Panel);

class Panel extends Below {
  constructor(figure) {
    super(figure, "sweep", tr("Sweep", {}, "heading"));
    this.sheet = new CSSStyleSheet();
    document.adoptedStyleSheets.push(this.sheet);
    this.vary = [this.varied(tr("Vary", {}, "label of a menu")), this.varied(tr("Also vary", {}, "label of a menu"))];
    this.seeds = this.field(
      tr("Seeds per setting"),
      h("input", { type: "text", inputMode: "numeric", autocomplete: "off", value: "40" }),
      "small",
      tr("{number} or more seeds also give the p99", { number: MANY }),
    );
    this.of = this.field(tr("Show", {}, "label of a menu"), h("select"));
    this.worst = this.field(tr("Run that a point opens"), h("select"));
    this.go = button(tr("Start the sweep"), () => this.start());
    this.set = h(
      "fieldset",
      {},
      h("legend.hide", {}, tr("Sweep settings")),
      ...this.vary.map(({ line }) => line),
      h("div.line", {}, this.seeds.el, this.go),
    );
    this.el.append(
      this.heading,
      h(
        "p",
        {},
        tr("One run is only one sample. A sweep repeats the run with many seeds, varies one or two parameters, and plots the results."),
      ),
      this.set,
      this.count,
      this.wrong,
      this.makeProgress(tr("Completed runs")),
      h("div.line", {}, this.of.el, this.worst.el),
      this.result,
    );
    this.makeResult();
    this.set.addEventListener("change", () => this.check());
    this.of.input.addEventListener("change", () => ((this.chosen = true), this.fillWorst(), this.draw()));
    this.worst.input.addEventListener("change", () => this.draw());
    this.offer();
  }

  /** A parameter and its values. */
  varied(label) {
    const key = this.field(label, h("select"));
    const values = this.field(tr("Values"), h("input", { type: "text", autocomplete: "off", spellcheck: false }), "wide");
    key.input.addEventListener("change", () => this.fillValues({ key, values }));
    return { key, values, line: h("div.line", {}, key.el, values.el) };
  }

  makeResult() {
    this.picture = scroller(tr("Plot", {}, "noun"));
    this.picture.classList.add("picture");
    this.table = h("table");
    this.says = h("div.says");
    this.result.append(
      this.says,
      this.picture,
      scroller(tr("The plot as a table"), this.table),
      h(
        "p.buttons",
        {},
        button(tr("Copy as CSV"), async () => this.copy(tr("Table"), await this.keeper.ask("csv", this.by))),
        button(tr("Save as SVG"), () => this.keep()),
        this.copyCommand(),
      ),
      this.note,
      this.makeCommand(),
    );
    new ResizeObserver(() => Math.abs(this.picture.clientWidth - (this.wide ?? 0)) > 8 && this.draw()).observe(this.picture);
  }

  // What to run.

  /** The job that plans. Once a sweep has begun it keeps what comes of it, and there is another. */
  get planner() {
    if (this.plans?.ended) this.plans = null;
    return (this.plans ??= new Job("Sweep"));
  }

  get link() {
    return this.figure.call("link", false);
  }

  /** Offers the parameters that there are, at first one that has a range. */
  async offer() {
    try {
      this.parameters = await this.planner.ask("parameters", this.link);
    } catch (error) {
      return this.failed(error, () => this.offer());
    }
    const option = ({ id, label }) => h("option", { value: id }, label);
    this.vary.forEach(({ key }, at) =>
      key.input.append(...(at ? [h("option", { value: "" }, tr("no second parameter"))] : []), ...this.parameters.map(option)),
    );
    const kinds = new Map(this.figure.entry.specs.map(({ id, kind }) => [id, kind]));
    const range = this.parameters.find(({ id }) => !/^(choice|switch)$/.test(kinds.get(id) ?? ""));
    if (range) this.vary[0].key.input.value = range.id;
    this.vary.forEach((one) => this.fillValues(one));
    this.followAddress();
  }

  followAddress() {
    // `offer` calls this method again when the parameters have arrived.
    if (!this.parameters) return;
    this.recall();
    this.check();
  }

  /** Fills the fields as the address says: `#sweep?seeds=40&loss=1%25,4%25`. */
  recall() {
    const asked = new URLSearchParams(new Link(currentPanel()).query);
    this.seeds.input.value = asked.get("seeds") ?? this.seeds.input.value;
    asked.delete("seeds");
    const known = [...asked].filter(([id]) => this.parameters.some((one) => one.id === id));
    for (const [at, field] of known.length ? this.vary.entries() : []) {
      const [id, set] = known[at] ?? ["", ""];
      field.key.input.value = id;
      this.fillValues(field);
      field.values.input.value = set;
    }
    const others = [...asked.keys()].filter((id) => !known.some(([one]) => one === id));
    const words = tr("The link also varies {parameters}, which this figure does not have.", { parameters: others.join(", ") });
    this.linkNote?.remove();
    if (others.length) this.heading.after((this.linkNote = h("p", { role: "status" }, words)));
  }

  /** Has the address lead to this sweep. */
  remember(seeds, varied) {
    const asked = new URLSearchParams([["seeds", seeds], ...varied.map(({ key, values }) => [key.input.value, values.input.value])]);
    setPanel(`sweep?${asked}`);
  }

  fillValues({ key, values }) {
    const found = this.parameters.find(({ id }) => id === key.input.value);
    values.input.value = found?.values ?? "";
    show(values.el, Boolean(found));
  }

  /** Plans what the fields say; whether it can be run. What is wrong is said beside its field. */
  async check() {
    const varied = this.vary.filter(({ key }) => key.input.value);
    /** @type {[string, string, string[]]} */
    const asked = [this.link, this.seeds.input.value, varied.map(({ key, values }) => `${key.input.value}=${values.input.value}`)];
    const turn = (this.turn = (this.turn ?? 0) + 1);
    const panel = currentPanel();
    let plan;
    try {
      plan = await this.planner.ask("plan", ...asked);
    } catch (error) {
      if (turn === this.turn) this.complain(error);
      return null;
    }
    if (turn !== this.turn) return null;
    this.complain(null);
    // The reader may have followed a link meanwhile, whose event `hashchange` has yet to arrive.
    if (panel === currentPanel()) this.remember(asked[1], varied);
    const seeds = Number(asked[1]);
    const summary = tr("{runs}: {settings}, {seeds} each.", {
      runs: tr(["{count} run", "{count} runs"], { count: plan.runs }),
      settings: tr(["{count} setting", "{count} settings"], { count: plan.runs / seeds }),
      seeds: tr(["{count} seed", "{count} seeds"], { count: seeds }),
    });
    text(this.count, [summary, ...plan.issues].join(" "));
    this.fillShown(plan);
    return { ...plan, asked, varied: varied.map(({ key }) => key.input.value) };
  }

  /** Says what is wrong, beside the field that it is about; or that nothing is. */
  complain(error) {
    const fields = { seeds: this.seeds };
    for (const { key, values } of this.vary) fields[key.input.value] ??= values;
    this.complainOf(error, fields, [this.seeds, ...this.vary.map(({ values }) => values)]);
  }

  /** What can be shown of a plan's runs. */
  fillShown({ charts, readout, verdicts }) {
    this.verdicts = verdicts;
    this.charts = charts;
    const words = ({ id, label, unit }) => [id, unit ? `${label}, ${unit}` : label];
    const options = [...charts, ...readout, ...verdicts].map(words);
    const { input } = this.of;
    const was = input.value;
    input.replaceChildren(...options.map(([value, label]) => h("option", { value }, label)));
    input.value = options.some(([id]) => id === was) ? was : options[0][0];
    if (input.value !== was) this.fillWorst();
  }

  fillWorst() {
    const [of] = this.measured(this.of.input.value);
    const [question] = this.verdicts;
    const violated = ({ id, label }) => [id, tr("run with {property}: violated", { property: label })];
    const verdict = this.verdicts.find(({ id }) => id === of);
    const choices = verdict
      ? [violated(verdict)]
      : [
          [of, tr("run with the largest value")],
          [`${of}:min`, tr("run with the smallest value")],
          ...(question ? [violated(question)] : []),
        ];
    this.worst.input.replaceChildren(...choices.map(([value, label]) => h("option", { value }, label)));
  }

  /** The readouts that are shown: those of a chart, or one. */
  measured(id) {
    return this.charts.find((chart) => chart.id === id)?.of ?? [id];
  }

  get by() {
    return this.worst.input.value;
  }

  // Running.

  async start() {
    if (this.run) return;
    const plan = await this.check();
    if (!plan || this.run) return;
    this.keeper?.end();
    this.keeper = this.plans;
    this.plans = null;
    const run = (this.run = { ...plan, next: 0, done: 0, since: performance.now(), jobs: [], kept: [] });
    this.set.disabled = true;
    show(this.progress, true);
    this.tell();
    this.progress.lastChild.focus();
    const workers = clamp(Math.min(navigator.hardwareConcurrency ?? 1, run.runs), 1, WORKERS);
    try {
      const ready = await Promise.all(Array.from({ length: workers }, () => this.work(run)));
      if (!ready.some(Boolean)) throw run.failed;
    } catch (error) {
      if (!run.over) this.complain(error);
    }
    await this.finish(run);
  }

  /** One worker's part: slices, until none are left. Whether it could start: if not, the others do its part. */
  async work(run) {
    /** @type {Job<"Sweep">} */
    const job = new Job("Sweep");
    run.jobs.push(job);
    /** @type {[string, string, string[]]} */
    const asked = run.asked;
    try {
      await job.ask("plan", ...asked);
    } catch (error) {
      run.failed = error;
      return false;
    }
    for (let count = 1; run.next < run.runs && !run.over;) {
      const from = run.next;
      count = Math.min(count, run.runs - from);
      run.next += count;
      const began = performance.now();
      const made = await job.ask("run", from, count);
      run.kept.push(this.keeper.ask("take", made));
      run.done += count;
      this.tell();
      count = clamp(Math.round((count * SLICE) / (performance.now() - began || 1)), 1, 2 * count);
    }
    return true;
  }

  /** How far it is; aloud at every quarter. */
  tell() {
    const { done, runs, since } = this.run;
    const left = Math.ceil((((performance.now() - since) / done) * (runs - done)) / 1000);
    const aloud = tr(["{done} of {count} run", "{done} of {count} runs"], { done, count: runs });
    const estimate = tr(["{done} of {count} run, about {seconds} s left", "{done} of {count} runs, about {seconds} s left"], {
      done,
      count: runs,
      seconds: left,
    });
    this.tellFar(done, runs, done ? estimate : aloud, aloud);
  }

  cancel() {
    this.run.over = true;
    for (const job of this.run.jobs) job.end();
  }

  /** Shows what came of it, though it may not be all. */
  async finish(run) {
    for (const job of run.jobs) job.end();
    await Promise.all(run.kept);
    const short = await this.keeper.ask("incomplete");
    this.run = null;
    this.set.disabled = false;
    this.last = run;
    show(this.progress, false);
    text(
      this.count,
      [
        run.done < run.runs
          ? tr(["Cancelled after {done} of {count} run.", "Cancelled after {done} of {count} runs."], { done: run.done, count: run.runs })
          : tr(["{count} run completed.", "{count} runs completed."], { count: run.done }),
        short
          ? tr(["{count} of them reached a size limit and is incomplete.", "{count} of them reached a size limit and are incomplete."], {
              count: short,
            })
          : "",
      ].join(" "),
    );
    if (!run.done) return this.go.focus();
    show(this.result, true);
    await this.begin();
    await this.draw();
    this.picture.focus({ preventScroll: true });
  }

  // What came of it.

  /** Begins with the first quantity that differs between the settings, unless the reader has chosen one. */
  async begin() {
    if (this.chosen) return;
    const { rows } = await this.keeper.ask("rows", this.by);
    const find = (list, id) => list.find((one) => one.id === id);
    const came = (id) => rows.map(({ readout, verdicts }) => find(readout, id)?.mean ?? find(verdicts, id)?.holds);
    const differs = (id) => new Set(came(id)).size > 1 && came(id).every((value) => value != null);
    const first = [...this.of.input.options].find(({ value }) => this.measured(value).every(differs));
    if (!first) return;
    this.of.input.value = first.value;
    this.fillWorst();
  }

  /** Keeps the plot as a file. */
  async keep() {
    try {
      const svg = await this.keeper.ask("picture", this.of.input.value, this.by, this.wide, dark());
      save("sweep.svg", new Blob([svg], { type: "image/svg+xml" }));
    } catch (error) {
      text(this.note, error.message);
    }
  }

  async draw() {
    if (!this.last || this.run || this.result.hidden) return;
    const [of, by] = [this.of.input.value, this.by];
    this.wide = this.picture.clientWidth;
    try {
      const [svg, rows, command] = await Promise.all([
        this.keeper.ask("plot", of, by, this.wide),
        this.keeper.ask("rows", by),
        this.keeper.ask("command", by),
      ]);
      this.showPicture(svg);
      this.showTable(rows, of);
      text(this.command, command);
      text(this.note, "");
    } catch (error) {
      text(this.note, error.message);
    }
  }

  /** Puts the picture in; each point becomes a link to the run it is to open. Its style comes apart: the page allows none inline. */
  showPicture(svg) {
    const [before, rest] = svg.split("<style>");
    const [css, after] = rest.split("</style>");
    this.sheet.replaceSync(css);
    const picture = new DOMParser().parseFromString(trusted.createHTML(before + after), "text/html").querySelector("svg");
    if (!picture) return;
    picture.setAttribute("role", "group");
    picture.setAttribute("aria-label", tr("Plot", {}, "noun"));
    for (const rect of /** @type {NodeListOf<SVGElement>} */ (picture.querySelectorAll("[data-target]"))) {
      const link = rect.dataset.target ?? "";
      if (link.startsWith("key:")) {
        rect.setAttribute("tabindex", "0");
        continue;
      }
      const a = s("a", { href: this.figure.address(link), "data-link": link, "aria-label": rect.getAttribute("aria-label") });
      for (const name of ["role", "aria-label", "data-target"]) rect.removeAttribute(name);
      rect.replaceWith(a);
      a.append(rect);
    }
    this.picture.replaceChildren(picture);
  }

  showTable({ rows }, of) {
    const { varied, verdicts, readout } = this.last;
    const label = (key) => this.parameters.find(({ id }) => id === key)?.label ?? key;
    const is = verdicts.find(({ id }) => id === of);
    const ids = this.measured(of);
    const columns = ids.map((id) => readout.find((one) => one.id === id));
    const many = ids.length > 1;
    const most = Math.max(...rows.map(({ n }) => n));
    const top = most < MANY ? tr("largest", {}, "statistic") : "p99";
    const titles = { ...statusWords(), mean: tr("mean", {}, "statistic"), ci95: "± 95 %", p50: "p50", p99: top };
    const fields = is ? ["holds", "violated", "unknown"] : many ? ["mean", "ci95"] : ["mean", "ci95", "p50", "p99"];
    const names = fields.map((field) => titles[field]);
    const row = ({ setting, n, readout, verdicts, worst }) => {
      const found = ids.map((id) => (is ? verdicts : readout).find((one) => one.id === id));
      const link =
        worst && h("a", { href: this.figure.address(worst.link) }, tr("seed {seed}: {result}", { seed: worst.seed, result: worst.found }));
      link?.setAttribute("data-link", worst.link);
      // Some runs have nothing of it to measure: no crash, no cut.
      const had = found[0]?.n ?? n;
      const cells = [
        had < n ? tr("{number} of {total}", { number: had, total: n }) : n,
        ...found.flatMap((one) => fields.map((name) => rounded(one?.[name]) ?? "–")),
        link ?? "–",
      ];
      return h("tr", {}, ...varied.map((key) => h("th", { scope: "row" }, setting[key])), ...cells.map((cell) => h("td", {}, cell)));
    };
    const heads = ids.flatMap((_, at) => names.map((name) => (many ? `${columns[at].label}: ${name}` : name)));
    const head = [...varied.map(label), tr("runs measured"), ...heads, this.worst.input.selectedOptions[0].textContent];
    const unit = is ? "" : columns[0].unit;
    const what = this.charts.find(({ id }) => id === of)?.label ?? columns[0]?.label;
    this.table.replaceChildren(
      h("caption", {}, is ? tr("{property}, number of runs", { property: is.label }) : unit ? `${what}, ${unit}` : what),
      h("thead", {}, h("tr", {}, ...head.map((cell) => h("th", { scope: "col" }, cell)))),
      h("tbody", {}, ...rows.map(row)),
    );
    const words = rows
      .filter(({ says }) => says)
      .map(({ setting, says }) => h("p", {}, [...varied.map((key) => `${label(key)} ${setting[key]}`), says].join(": ")));
    this.says.replaceChildren(...words);
  }
}
