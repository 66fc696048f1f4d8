// Two runs of one diagram on one clock. Both figures mark their differences, a worker finds the first
// event that differs, and a slider changes the second run's parameter towards the first run's value.

import { Job } from "../workers/job.js";
import { fillTable } from "../figure/notes.js";
import { button, h, slide, text } from "../figure/shell.js";
import { hasWholeSite, site } from "../site/addresses.js";
import { currentLanguage, selectLanguage, tr } from "../i18n.js";

/** @import { Between, Parting } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

let pairs = 0;

export class Pair {
  /** @type {Job<"Compare"> | null} */
  job = null;
  waiting = 0;
  /** True while the slider is changing a run. */
  sliding = false;
  /** True if something other than the slider has changed a run since the slider was created. */
  outdated = true;
  language = currentLanguage;

  /**
   * @param {string[]} links
   * @param {Record<string, string>} [attributes] of both elements
   * @param {{ names?: string[], isDeferred?: boolean, isDetailed?: boolean }} [options] `names` are the captions of the
   *   runs. With `isDeferred`, the comparison and its large module wait until the reader opens the section that `fold` makes.
   *   `isDetailed` adds the first events that differ, and a slider for a choice of two values.
   */
  constructor(links, attributes = {}, { names = [tr("First run"), tr("Second run")], isDeferred = false, isDetailed = false } = {}) {
    const clock = (this.clock = `pair ${++pairs}`);
    this.names = names;
    this.isDeferred = isDeferred;
    this.isDetailed = isDetailed;
    this.elements = links.map((src, at) => {
      const el = h("bivalent-figure", { src, clock }, h("b", { slot: "caption" }, names[at]));
      for (const [name, value] of Object.entries(attributes)) el.setAttribute(name, value);
      el.addEventListener("ready", () => this.watch(el.figure));
      el.addEventListener("change", () => this.changed());
      return el;
    });
    // A new element selects its own language.
    selectLanguage(this.language);
    this.between = h("div.between");
    this.marks = h("input", { type: "checkbox", checked: true, onchange: () => this.mark(this.elements[0].figure) });
    this.says = h("div.parting", { role: "status" });
    this.table = h("table.differs");
    this.scroll = h("div.scroll", { tabIndex: 0, role: "group", "aria-label": tr("Differences"), hidden: true }, this.table);
    this.el = h("div.pair", {}, this.between, h("div.runs", {}, ...this.elements), this.says, this.scroll);
    this.compare();
  }

  /**
   * Sets or removes an attribute of both elements.
   * @param {string} name
   * @param {string | null} value
   */
  setAttribute(name, value) {
    const shared = value ?? (name === "clock" ? this.clock : null);
    for (const el of this.elements) {
      if (shared == null) el.removeAttribute(name);
      else el.setAttribute(name, shared);
    }
  }

  /** @param {boolean} folded true to put the slider and the differences in a closed section */
  fold(folded) {
    if (folded === Boolean(this.folded)) return;
    selectLanguage(this.language);
    // A reason why the runs cannot be compared stays visible, above the runs.
    const report = this.el.firstChild === this.says ? [this.scroll] : [this.says, this.scroll];
    this.folded?.remove();
    this.folded = folded ? h("details.section", {}, h("summary", {}, tr("Differences between the runs")), this.between, ...report) : null;
    this.folded?.addEventListener("toggle", () => {
      if (!this.isDeferred) return;
      this.isDeferred = false;
      this.compare();
    });
    if (!folded) this.el.querySelector(".runs").before(this.between);
    this.el.append(...(folded ? [this.folded] : report));
  }

  close() {
    clearTimeout(this.waiting);
    this.job?.end();
  }

  /** @param {Figure} figure */
  watch(figure) {
    figure.addEventListener("report", () => this.mark(figure));
    // Only the same view of both can be compared.
    figure.stage.onLook = (view) => {
      for (const { figure: one } of this.elements) if (one?.player && one.stage.view !== view) one.stage.look(view);
    };
  }

  /** Highlights the nodes, verdicts and metrics that differ at the current time, in both figures. */
  mark(told) {
    const figures = this.elements.map((el) => el.figure);
    if (!figures.every((figure) => figure?.player)) return;
    figures[1].transport.moments.conceal(figures[0].guide.horizon);
    const fellow = figures.find((figure) => figure !== told);
    if (fellow.playing) return;
    // The following figure is a frame behind.
    if (told.playing) fellow.loop.catchUp();
    const comparable = this.marks.checked && figures.every((figure) => !figure.playback.isSeeking);
    const [one, other] = figures.map((figure) => (comparable ? shown(figure) : new Map()));
    const differing = [...new Set([...one.keys(), ...other.keys()])].filter((target) => one.get(target) !== other.get(target));
    for (const figure of figures) if (String(figure.highlights.of("pair")) !== String(differing)) figure.highlights.set("pair", differing);
  }

  /** Compares again, once the reader stops making changes. */
  changed() {
    this.outdated ||= !this.sliding;
    this.close();
    this.waiting = setTimeout(() => this.compare(), 300);
  }

  async compare() {
    if (this.isDeferred) return;
    const [one, other] = this.elements.map((el) => el.link());
    selectLanguage(this.language);
    const job = (this.job = new Job("Compare", one, other));
    text(this.says, tr("Computing both runs…"));
    try {
      if (this.outdated) this.offer(await job.ask("between"));
      while (await job.ask("work"));
      const differences = await job.ask("differences");
      this.tell(await job.ask("parting"));
      fillTable(this.table, { ...differences, head: [differences.head[0], ...this.names] });
      this.scroll.hidden = !differences.rows.length;
    } catch (error) {
      if (!job.isCancelled) this.refuse(error);
    }
    job.end();
  }

  /** Explains why the runs cannot be compared, and links to a pair that can. */
  async refuse(error) {
    text(this.says, `${tr("{reason}.", { reason: error.message })} `);
    this.el.prepend(this.says);
    if (!hasWholeSite) return;
    const figures = await Promise.all(this.elements.map((el) => el.start()));
    const at = figures.findIndex((figure) => figure?.player);
    if (at < 0 || figures[0]?.entry?.id === figures[1]?.entry?.id) return;
    const link = this.elements[at].link();
    selectLanguage(this.language);
    const href = new URL(`compare/?${new URLSearchParams({ a: link, b: link })}`, site).href;
    const label = at ? tr("Open the second run twice, and change one copy") : tr("Open the first run twice, and change one copy");
    this.says.append(h("a", { href }, label));
  }

  /** @param {Parting | undefined} parting */
  tell(parting) {
    if (!parting) return text(this.says, tr("Both runs have the same events."));
    const go = button(tr("Go to the first difference"), () => {
      this.elements.forEach((el) => (el.pause(), el.seek(parting.at / 1e6)));
      this.elements[0].scrollIntoView({ block: "start" });
    });
    const marks = h("label.check", {}, this.marks, " ", tr("Mark the differences in the pictures"));
    this.says.replaceChildren(h("p", {}, tr("The runs have different events."), " ", go), marks);
    if (!this.isDetailed) return;
    const events = parting.events.map((event, at) =>
      h("li", {}, event ? `${this.names[at]}: ${event}` : tr("{run}: the run has ended.", { run: this.names[at] })),
    );
    marks.before(h("ul", {}, ...events));
  }

  /**
   * Shows the slider, which moves the second run's parameter towards the first run's value.
   * @param {Between | undefined} between
   */
  offer(between) {
    this.outdated = false;
    this.between.replaceChildren();
    // Without a value between the ends, the slider could only make the runs equal.
    if (!between || (between.values.length < 3 && !this.isDetailed)) return;
    const { id, label, values } = between;
    const last = values.length - 1;
    const range = h("input", { type: "range", min: 0, max: last, step: 1 });
    const output = h("b");
    const put = (at) => {
      slide(range, at);
      text(output, values[at][1]);
      range.setAttribute("aria-valuetext", values[at][1]);
    };
    range.addEventListener("input", async () => {
      put(Number(range.value));
      const figure = await this.elements[1].start();
      this.sliding = true;
      figure?.set(id, values[range.value][0]);
      this.sliding = false;
    });
    put(last);
    const parts = tr("{label}: {value} in the first run; in the second {slider}", { label, value: values[0][1], slider: range });
    this.between.append(h("label", {}, ...parts), output);
  }
}

/**
 * Returns the state of each target that a figure shows: a verdict's status, a metric's rounded value, or an
 * object's description. A description is only compared with that of the other run, in the same language.
 * @param {Figure} figure
 */
function shown(figure) {
  const { verdicts, readout } = figure.report;
  const states = new Map();
  for (const [target, el] of figure.stage.hits.kept ?? []) states.set(target, el.ariaLabel);
  for (const { id, standing, waiting } of verdicts) states.set(`verdict:${id}`, `${standing} ${waiting}`);
  for (const reading of readout) states.set(`readout:${reading.id}`, reading.text);
  return states;
}
