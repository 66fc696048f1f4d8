// The picture of a checked history, with its tabs and its bar. The worker draws the visible window as SVG.

import { save } from "../figure/save.js";
import { clamp, dark, s, show, text } from "../figure/shell.js";
import { inline } from "../panels/below.js";
import { listen } from "./gestures.js";
import { count, part, tableOf } from "./parts.js";
import { tr } from "../i18n.js";

/** @import { CheckSummary, TimelineOutline, TimelinePicture, TimelineWindow } from "../../types/page.d.ts" */
/** @typedef {import("../workers/job.js").Job<"HistoryCheck">} CheckJob */
/** @typedef {{ from: number, span: number, lane: number }} Position the first event, the number of events and the first lane */

/** The smallest number of events in the window. */
const SPAN_MIN = 3;

/** The distance between events at which most labels are readable, in CSS pixels. */
const READABLE_STEP = 52;

export class Viewer {
  /** @type {{ job: CheckJob, summary: CheckSummary } | null} */
  shown = null;
  /** @type {TimelinePicture | null} the latest picture */
  picture = null;
  view = "history";
  /** @type {Record<string, Position>} */
  positions = {};
  isDrawing = false;
  isStale = false;

  /** @param {(error: Error) => void} fail reports that the worker could not draw */
  constructor(fail) {
    this.fail = fail;
    /** @type {HTMLButtonElement[]} */
    this.tabs = [...part("tabs").children];
    for (const tab of this.tabs) tab.addEventListener("click", () => this.open(tab.dataset.view ?? ""));
    part("tabs").addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => this.switchTab(event));
    listen(part("timeline"), this);
    part("zoom-in").onclick = () => this.zoom(1 / 2);
    part("zoom-out").onclick = () => this.zoom(2);
    part("show-all").onclick = () => this.showAll();
    part("jump").onclick = () => this.jump();
    part("save").onclick = () => this.save().catch(fail);
    part("position").oninput = () => this.move({ from: Number(part("position").value) - this.position.span / 2 });
    part("lanes").oninput = () => this.move({ lane: Number(part("lanes").value) });
    new ResizeObserver(() => this.redraw()).observe(part("timeline"));
  }

  /** The name of the timeline that the bar moves. The table lists the window of the whole history. */
  get timeline() {
    return this.view === "counterexample" || this.view === "cycle" ? "counterexample" : "history";
  }

  get position() {
    return this.positions[this.timeline];
  }

  /** @returns {TimelineOutline} */
  get outline() {
    return /** @type {any} */ (this.shown).summary[this.timeline];
  }

  /**
   * Replaces the picture with a message.
   * @param {string} message
   * @param {boolean} [isError]
   */
  clear(message, isError = false) {
    this.shown = this.picture = null;
    for (const id of ["timeline", "cycle", "table", "overview", "caption"]) part(id).replaceChildren();
    text(part("placeholder"), message);
    part("placeholder").classList.toggle("failed", isError);
    this.open("history");
  }

  /**
   * @param {CheckJob} job
   * @param {CheckSummary} summary
   */
  show(job, summary) {
    this.shown = { job, summary };
    this.positions = {
      history: this.around(summary.history),
      counterexample: { from: 0, span: summary.counterexample?.events ?? 0, lane: 0 },
    };
    if (summary.counterexample && summary.counterexample.events > 4 * this.readableSpan) {
      this.positions.counterexample = this.around(summary.counterexample);
    }
    if (summary.cycle) part("cycle").replaceChildren(inline(summary.cycle, "cycle"));
    this.open(summary.cycle ? "cycle" : summary.counterexample ? "counterexample" : "history");
  }

  get readableSpan() {
    return Math.max(SPAN_MIN, part("tabs").clientWidth / READABLE_STEP);
  }

  /**
   * Returns a readable window around the violation, or at the start if there is none.
   * @param {TimelineOutline} outline
   * @returns {Position}
   */
  around({ focus, witness }) {
    const span = this.readableSpan;
    if (!focus) return { from: 0, span, lane: 0 };
    const first = Math.max(witness[0] - 2, focus.end + 3 - 2 * span);
    const from = Math.min(first, focus.end + 3 - 0.75 * span);
    return { from, span: Math.max(span, focus.end + 3 - from), lane: focus.lane - 2 };
  }

  /** @param {string} view */
  open(view) {
    const summary = this.shown?.summary;
    this.view = view;
    /** @type {Record<string, unknown>} */
    const available = { cycle: summary?.cycle, counterexample: summary?.counterexample, history: true, table: true };
    for (const tab of this.tabs) {
      const isSelected = tab.dataset.view === view;
      show(tab, Boolean(available[tab.dataset.view ?? ""]));
      tab.setAttribute("aria-selected", String(isSelected));
      tab.tabIndex = isSelected ? 0 : -1;
    }
    const panel = !summary ? "placeholder" : view === "cycle" || view === "table" ? view : "timeline";
    for (const id of ["placeholder", "timeline", "cycle", "table"]) show(part(id), id === panel);
    show(part("lanes"), false);
    for (const id of ["zoom-in", "zoom-out", "show-all", "position"]) part(id).disabled = !summary || view === "cycle";
    part("save").disabled = panel !== "timeline";
    part("jump").disabled = !summary?.history.focus;
    if (!summary) return;
    text(part("caption"), summary.explanation);
    this.drawOverview();
    this.move({});
  }

  /** @param {KeyboardEvent} event */
  switchTab(event) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    const tabs = this.tabs.filter((tab) => !tab.hidden);
    const next = tabs.at((tabs.findIndex((tab) => tab === event.target) + step) % tabs.length);
    next?.click();
    next?.focus();
  }

  /** Marks the faults and the violation on the position slider. */
  drawOverview() {
    const { faults, witness, events } = this.outline;
    const x = (/** @type {number} */ event) => `${(100 * event) / events}%`;
    const bands = faults.map(([from, to]) =>
      s("rect", { class: "fault", x: x(from), width: x(Math.max(to - from, events / 400)), y: 13, height: 18 }),
    );
    const marks = witness.map((at) => s("line", { class: "witness", x1: x(at + 0.5), x2: x(at + 0.5), y1: 6, y2: 38 }));
    part("overview").replaceChildren(s("rect", { class: "window", y: 6, height: 32, rx: 3 }), ...bands, ...marks);
  }

  /**
   * Changes the window, and keeps it inside the history.
   * @param {Partial<Position>} change
   */
  move(change) {
    const { events } = this.outline;
    const position = Object.assign(this.position, change);
    position.span = clamp(position.span, Math.min(SPAN_MIN, events), events);
    position.from = clamp(position.from, 0, events - position.span);
    const { from, span } = position;
    const frame = part("overview").firstChild;
    frame.setAttribute("x", `${(100 * from) / events}%`);
    frame.setAttribute("width", `${(100 * span) / events}%`);
    Object.assign(part("position"), { max: events, step: "any", value: from + span / 2 });
    const range = tr("Events {first} to {last} of {total}", {
      first: count(Math.floor(from) + 1),
      last: count(Math.ceil(from + span)),
      total: count(events),
    });
    part("position").setAttribute("aria-valuetext", range);
    this.redraw();
  }

  /** @param {number} dx @param {number} dy */
  pan(dx, dy) {
    if (!this.picture) return;
    const { from, span, lane } = this.position;
    const { plot_width: width, lane_height: height, hidden_lanes: hidden } = this.picture;
    this.move({ from: from + (dx * span) / width, lane: clamp(lane + dy / height, 0, hidden) });
  }

  /** @param {number} factor @param {number} [x] */
  zoom(factor, x) {
    const { from, span } = this.position;
    const share = x == null || !this.picture ? 0.5 : clamp((x - this.picture.plot_left) / this.picture.plot_width, 0, 1);
    const zoomed = clamp(span * factor, SPAN_MIN, this.outline.events);
    this.move({ from: from + share * (span - zoomed), span: zoomed });
  }

  showAll() {
    this.move({ from: 0, span: Infinity });
  }

  jump() {
    if (!this.shown) return;
    this.positions.history = this.around(this.shown.summary.history);
    this.open(this.view === "table" ? "table" : "history");
  }

  /**
   * Describes the operation or the fault at a point in the caption.
   * @param {number} x
   * @param {number} y
   */
  select(x, y) {
    const item = this.picture?.items.findLast(({ area: [left, top, w, h] }) => x >= left && x <= left + w && y >= top && y <= top + h);
    text(part("caption"), item?.description ?? this.shown?.summary.explanation ?? "");
  }

  /** @returns {TimelineWindow} */
  get window() {
    const { clientWidth: width, clientHeight: height } = part("timeline");
    return { ...this.position, width, height, is_counterexample: this.timeline === "counterexample" };
  }

  /** Requests a picture. Changes that arrive while the worker draws are combined into the next request. */
  async redraw() {
    this.isStale = true;
    if (this.isDrawing) return;
    this.isDrawing = true;
    while (this.isStale && this.shown) {
      const { job } = this.shown;
      this.isStale = false;
      await this.draw(job).catch((error) => job === this.shown?.job && this.fail(error));
    }
    this.isDrawing = false;
  }

  /** @param {CheckJob} job */
  async draw(job) {
    const { view, position } = this;
    const isCurrent = () => job === this.shown?.job && view === this.view;
    if (view === "table") {
      const table = await job.ask("table", this.window);
      if (isCurrent()) part("table").replaceChildren(tableOf(table));
    } else if (view !== "cycle") {
      const picture = await job.ask("draw", this.window);
      if (!isCurrent()) return;
      this.picture = picture;
      position.lane = clamp(position.lane, 0, picture.hidden_lanes);
      part("timeline").replaceChildren(inline(picture.svg, "timeline"));
      show(part("lanes"), picture.hidden_lanes > 0);
      Object.assign(part("lanes"), { max: Math.ceil(picture.hidden_lanes), value: position.lane });
    }
  }

  async save() {
    const svg = await this.shown?.job.ask("file", this.window, dark());
    if (svg) save("history.svg", new Blob([svg], { type: "image/svg+xml" }));
  }
}
