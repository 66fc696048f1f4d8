// Follows a figure's settings, and has the curve of one slider computed for the chart and for the view "Many runs".

import { Sampler } from "../workers/sampler.js";
import { asset } from "../site/addresses.js";
import { Chart } from "./chart.js";
import { lateStyles } from "./late-styles.js";
import { button, show } from "./shell.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { SampledRun } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** The time after the last change at which sampling resumes, in milliseconds. A drag keeps the processors to itself. */
const RESUME_DELAY = 90;
/** The shortest time between two updates of the chart while results arrive, in milliseconds. */
const REDRAW_DELAY = 60;

/**
 * The row of a slider. `share` returns its value's place in the parameter's whole range, from 0 to 1.
 * @typedef {{ spec: { id: string }, el: HTMLElement, range: HTMLInputElement, share: () => number }} Slider
 */

export class Curves {
  #figure;
  #sampler;
  /** @type {Chart | null} */
  #chart = null;
  /** @type {Slider[]} */
  #sliders;
  /** @type {string[]} the ids of the sliders that are displayed */
  #shown = [];
  #isChartShown = false;
  /** The player and the settings that the curve belongs to. */
  #known = { player: /** @type {unknown} */ (null), settings: "" };
  /** @type {Promise<SampledRun[]> | null} the opening's precomputed runs, once they are requested */
  #precomputed = null;
  /** @type {unknown} the player that has received those runs */
  #supplied = null;
  /** The id of the slider that the reader has used last. */
  #active = "";
  /** The settings before the reader's first change. */
  #firstSettings;
  #sizes = new ResizeObserver(() => this.#findShown());
  #resumeTimer = 0;
  #redrawTimer = 0;
  /** The button with which a page's reader asks for the chart. */
  #opener = button(tr("Chart of many runs"), () => this.#toggleChart(), null, "button.link.chart-opener");

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
    this.#firstSettings = figure.plain;
    this.#sampler = new Sampler(figure, () => this.#redrawSoon());
    const rows = /** @type {Slider[]} */ (/** @type {unknown} */ (figure.controls.rows));
    this.#sliders = rows.filter((row) => row.range);
    for (const slider of this.#sliders) {
      for (const type of ["input", "change", "click"]) slider.el.addEventListener(type, () => this.#activate(slider));
      for (const type of ["input", "change"]) {
        slider.el.addEventListener(type, () => this.#shown.includes(slider.spec.id) && this.#offerChart());
      }
      slider.range.addEventListener("input", () => this.#drag(slider));
      this.#sizes.observe(slider.range);
    }
    // An author's prose may speak of the chart, so an embedded figure has it from the start.
    if (!figure.page) this.#addChart();
    figure.until.signal.addEventListener("abort", () => this.#sizes.disconnect());
    figure.addEventListener("report", () => this.#follow());
  }

  /** Follows a slider's move with the chart, or with the button that opens it. */
  #offerChart() {
    const { chartSlot, entry, page, stage } = this.#figure;
    if (!page || entry.page_has_chart) return this.#addChart();
    if (chartSlot.hidden || this.#opener.isConnected) return;
    this.#opener.ariaExpanded = "false";
    stage.deeds.prepend(this.#opener);
  }

  #toggleChart() {
    const opens = this.#opener.ariaExpanded === "false";
    this.#opener.ariaExpanded = String(opens);
    if (this.#chart) show(this.#chart.el, opens);
    else this.#addChart();
    if (opens) requestAnimationFrame(() => this.#figure.chartSlot.scrollIntoView({ block: "nearest" }));
  }

  /** Puts the chart into its place, unless it is there already or the figure has no chart. */
  #addChart() {
    const { chartSlot, uid } = this.#figure;
    if (this.#chart || chartSlot.hidden) return;
    const { el, svg } = (this.#chart = new Chart(uid, () => this.#enlarge()));
    Promise.resolve(lateStyles()).then(() => chartSlot.replaceChildren(el));
    this.#sizes.observe(svg);
  }

  #enlarge() {
    const { stage } = this.#figure;
    stage.openTab(stage.tabs.indexOf("runs") ?? 0);
    stage.area.scrollIntoView({ block: "nearest" });
  }

  /** @param {Slider} slider the slider that now has the curve, if it is displayed */
  #activate({ spec: { id } }) {
    if (!this.#shown.includes(id) || this.#active === id) return;
    this.#active = id;
    this.#figure.call("enlarge_curve", id);
    if (this.#chart?.slider !== id) this.#chart?.markOutdated();
    this.#postponeSampling(RESUME_DELAY);
  }

  /** @param {Slider} slider */
  #drag({ spec, share }) {
    // The new run is computed in the next frame, and should not have to share the processors.
    this.#postponeSampling(RESUME_DELAY);
    const isCharted = this.#chart?.moveMarker(spec.id, share());
    // The chart changes to this slider even during a long drag, but only after the new picture.
    if (!isCharted && this.#shown.includes(spec.id)) this.#redrawSoon(true);
  }

  /** Only the sliders outside "More settings" can have the curve, and only while they are displayed. */
  #findShown() {
    const rows = [...this.#figure.controls.el.children];
    const shown = rows.flatMap((row) => this.#sliders.filter(({ el, range }) => el === row && range.offsetWidth > 0));
    this.#shown = shown.map(({ spec }) => spec.id);
    this.#isChartShown = Boolean(this.#chart?.el.offsetWidth) && shown.length > 0;
    this.#follow();
    if (this.#isChartShown) this.#redrawSoon();
  }

  /** Marks the chart as out of date if the settings have changed, and has the missing runs computed. */
  #follow() {
    const { player, plain, stage, controls } = this.#figure;
    const settings = `${plain} ${this.#shown} ${this.#isChartShown || stage.showsManyRuns}`;
    if (player === this.#known.player && settings === this.#known.settings) {
      // Sampling stops while the figure is out of view, and may stop while it plays.
      if (!this.#resumeTimer) this.#sampler.resume();
      return;
    }
    const isFirst = !this.#known.player;
    // A slider's own value does not affect its curve.
    const isOwnChange = player === this.#known.player && controls.lastChanged === this.#chart?.slider;
    if (!isOwnChange) this.#chart?.markOutdated();
    this.#known = { player, settings };
    this.#postponeSampling(isFirst ? 0 : RESUME_DELAY);
  }

  /** @param {number} delay the time until sampling resumes, in milliseconds */
  #postponeSampling(delay) {
    this.#sampler.suspend();
    clearTimeout(this.#resumeTimer);
    this.#resumeTimer = setTimeout(() => this.#resume(), delay);
  }

  async #resume() {
    const [figure, known] = [this.#figure, this.#known];
    const isWanted = this.#isChartShown || figure.stage.showsManyRuns;
    if (isWanted && this.#shown.length) figure.call("choose_curves", this.#shown);
    // A link that opens the view "Many runs" has chosen the slider itself.
    const slider = this.#shown.includes(this.#active) ? this.#active : figure.entry.charted;
    if (slider && !figure.stage.showsManyRuns) figure.call("enlarge_curve", slider);
    if (isWanted) await this.#supplyPrecomputed();
    if (known !== this.#known) return;
    this.#resumeTimer = 0;
    if (!isWanted) return;
    this.#redraw();
    this.#sampler.start();
  }

  /** Gives the figure the runs that the site build has computed for the opening, if the figure shows it or has started there. */
  async #supplyPrecomputed() {
    const figure = this.#figure;
    await figure.texts?.catch(() => null);
    const start = new Link(figure.examples[0]?.steps[0].link ?? "").without("panes");
    const isStart = (/** @type {string} */ link) => start.equals(new Link(link).without("panes"));
    if (![figure.plain, this.#firstSettings].some(isStart) || this.#supplied === figure.player) return;
    // If the download fails, the workers compute the same runs.
    this.#precomputed ??= fetch(asset(`${figure.entry.id}/curves.json`))
      .then((response) => (response.ok ? response.json() : []))
      .catch(() => []);
    this.#sampler.store(await this.#precomputed);
    this.#supplied = figure.player;
  }

  /** @param {boolean} [isUrgent] true to redraw even while sampling is suspended */
  #redrawSoon(isUrgent = false) {
    this.#redrawTimer ||= setTimeout(() => {
      this.#redrawTimer = 0;
      if (isUrgent || !this.#resumeTimer) this.#redraw();
    }, REDRAW_DELAY);
  }

  #redraw() {
    const figure = this.#figure;
    if (this.#isChartShown) this.#chart?.show((width, height) => figure.call("chart", width, height));
    if (figure.stage.showsManyRuns) figure.changed();
  }
}
