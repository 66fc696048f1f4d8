// The controls of a schema: native inputs, labelled, with typed values and a way back.

import { adjustParameter } from "./changes.js";
import { assign, attribute, button, h, show, slide, text } from "./dom.js";
import { Origin } from "./origin.js";
import { hasButtons, isShown, withUnit, writeRaw } from "./parameters.js";
import { PictureControls } from "./picture-controls.js";
import { SettingsList } from "./settings-list.js";
import { endingAt, scaleOf, shareOf } from "./slider-scale.js";
import { lengthOf, tr } from "../i18n.js";

/** The number of visible controls that fit beside the picture at their full height. */
const ROOMY_ROWS = 4;

/** The unit of a whole number, where its label does not name it; other values come with theirs. */
const unit = ({ shows_unit, unit }) => (shows_unit ? h("small", {}, ` (${unit})`) : null);

/** @import { Parameter, Player, Value } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Controls {
  /** @type {[any, string, object] | null} a row, its value and its drag, to be set in the next frame */
  pending = null;

  /** @type {unknown} the row whose slider is setting its value */
  #sliding = null;

  /** Whether a pointer is down. */
  down = false;

  /** @type {any} the row whose help is shown */
  helped = null;

  /** The id of the parameter that the reader has set last. */
  lastChanged = "";

  /** @type {string[] | undefined} the visible controls, if a task, a story or a guide's step has chosen them */
  #chosen;

  /** False while another view replaces the main picture, and with it the controls that it draws. */
  #showsMainPicture = true;

  /** @type {Origin} */
  #origin;

  #list = new SettingsList();

  #networkTitle = h("p.network-title", {}, tr("The network"));

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.pictured = new PictureControls(figure);
    this.rows = figure.entry.specs.map((spec) => this.row(spec));
    const { controls, choices } = figure.entry;
    // An embedded figure shows only the diagram's own choice until its controls are opened.
    for (const { el } of this.#rowsOf(controls.slice(0, choices))) el.classList.add("own");
    this.help = h("p.help", { "aria-hidden": "true" });
    this.end = h(
      "p.end",
      {},
      button(tr("Reset all settings"), () => this.reset()),
    );
    /** The controls that are always visible. */
    this.el = h("div.controls");
    /** The place of a page's line "Try", below the diagram's own controls. */
    this.invitationSlot = h("div.invitation-slot");
    /** The controls under "More settings". */
    this.more = this.#list.el;
    this.more.append(this.end, this.help);
    this.arrange();
  }

  /** @param {string[]} ids */
  #rowsOf(ids) {
    return ids.flatMap((id) => this.rows.filter(({ spec }) => spec.id === id));
  }

  /** @param {boolean} showsMainPicture */
  followView(showsMainPicture) {
    if (!this.pictured.ids.length || showsMainPicture === this.#showsMainPicture) return;
    this.#showsMainPicture = showsMainPicture;
    if (!this.#chosen) this.arrange();
  }

  /** @param {string[]} [ids] the parameters whose controls are visible instead of the usual ones; the others go under "More settings" */
  arrange(ids) {
    this.#chosen = ids;
    const drawn = this.#showsMainPicture ? this.pictured.ids : [];
    const visible = this.#rowsOf(ids ?? this.figure.entry.controls.filter((id) => !drawn.includes(id)));
    this.el.replaceChildren(...this.#inParts(visible));
    this.#list.fill(this.rows.filter((row) => !visible.includes(row)));
    if (this.values) this.show(this.values);
  }

  /** @param {any[]} rows the visible rows. A page's side panel puts the diagram's own first, and the network's under a title. */
  #inParts(rows) {
    const { page, guide, entry } = this.figure;
    if (!page || guide?.isFramed) return rows.map(({ el }) => el);
    const ids = Object.values(entry.slider_names).flat();
    const network = rows.filter(({ spec, range }) => range && ids.includes(spec.id));
    const own = rows.filter((row) => !network.includes(row));
    return [...own.map(({ el }) => el), this.invitationSlot, this.#networkTitle, ...network.map(({ el }) => el)];
  }

  /** @param {Record<string, string>} helps the help texts by parameter id, with backticks around link syntax */
  setHelps(helps) {
    for (const { spec, help, label } of this.rows) {
      const parts = (helps[spec.id] ?? "").split("`");
      help.replaceChildren(...parts.map((part, index) => (index % 2 ? h("code", {}, part) : part)));
      label.title = help.textContent;
    }
  }

  /** @param {Parameter} spec */
  row(spec) {
    const id = `${this.figure.uid}-${spec.id}`;
    /** @type {any} */
    const row = { spec, id, error: h("p.error", { id: `${id}-error`, role: "alert", hidden: true }) };
    row.help = h("span.hide", { id: `${id}-help` });
    row.note = h("small.remark", { id: `${id}-note` });
    row.label = h("label", { htmlFor: id }, spec.label, unit(spec));
    const parts = (this[spec.kind] ?? this.amount).call(this, row);
    for (const part of parts) part.setAttribute("aria-describedby", `${id}-help ${id}-note ${id}-error`);
    row.el = h(`div.row.${spec.kind}`, {}, row.label, ...parts, row.note, row.help, row.error);
    row.el.dataset.see = `control:${spec.id}`;
    // What it means stands in one line at the foot, so that nothing moves under the hand.
    const help = () => {
      this.helped = row;
      this.help.dataset.setting = spec.label.replace(/^./, (first) => first.toUpperCase());
      this.help.replaceChildren(...row.help.cloneNode(true).childNodes);
    };
    for (const type of ["pointerenter", "focusin"]) row.el.addEventListener(type, help);
    row.label.addEventListener("dblclick", () => this.resetRow(row));
    row.el.addEventListener("keydown", (event) => {
      const typing = event.target.type === "text";
      if (typing || (event.key !== "Delete" && event.key !== "Backspace")) return;
      event.preventDefault();
      this.resetRow(row);
    });
    return row;
  }

  /** A number: a range and a field that shows the value with its unit and takes a typed one. */
  amount(row) {
    const { spec } = row;
    // An author may narrow the slider, and the other settings may end it earlier.
    let [offered, end, scale] = [spec, spec.max, scaleOf(spec)];
    const raw = () => scale.valueAt(Number(range.value));
    const range = h("input", { type: "range", id: row.id, ...scale.ends });
    const field = h("input", { type: "text", autocomplete: "off", "aria-label": tr("{label}, typed", { label: spec.label }) });
    // A value that the slider has not set may lie between its stops. Its position keeps that exact value.
    let home = { position: "", text: "" };
    let shown = "";
    const chosen = () => (range.value === home.position ? home.text : writeRaw(spec, raw()));
    // All values of one drag share this object. A drag that returns to its first value ends without `change`.
    let drag = {};
    for (const type of ["change", "pointerdown"]) range.addEventListener(type, () => (drag = {}));
    range.addEventListener("input", () => this.soon(row, chosen(), drag));
    range.addEventListener("dblclick", () => this.resetRow(row));
    field.addEventListener("change", () => this.typed(row, withUnit({ ...spec, ...offered }, field.value, shown)));
    field.addEventListener("focus", () => field.select());
    row.range = range;
    row.share = () => shareOf(spec, raw());
    row.setRange = (narrowed) => {
      [offered, end] = [narrowed, null];
      row.put(this.values[this.rows.indexOf(row)]);
    };
    let longest = 0;
    // The field fits a long unit. It never shrinks, which would resize the slider during a drag.
    // Digits fill their whole width, so a count also needs room for the padding and the border.
    const fit = () => {
      const length = lengthOf(field.value, 2);
      if (length <= longest) return;
      longest = length;
      field.style.minWidth = `calc(${longest}ch + ${spec.kind === "count" ? 8 : 0}px)`;
    };
    if (spec.kind === "count") field.addEventListener("input", () => field.value.length <= String(spec.max).length && fit());
    row.put = (value) => {
      if (value.max !== end) {
        [end, shown, scale] = [value.max, "", scaleOf(endingAt(offered, spec, value))];
        Object.assign(range, scale.ends);
      }
      const at = scale.positionOf(value.raw);
      // Neighbouring stops can round to one value. An arrow key could not pass them if the thumb moved back.
      slide(range, shown === value.text && raw() === value.raw ? Number(range.value) : at);
      if (value.text !== shown && this.#sliding !== row) {
        const isAtEnd = range.value === range.min || range.value === range.max;
        home = { position: isAtEnd ? "" : range.value, text: value.text };
      }
      shown = value.text;
      attribute(range, "aria-valuetext", value.display);
      assign(field, "value", spec.kind === "count" ? value.text : value.display);
      fit();
    };
    return [range, field];
  }

  switch(row) {
    const box = h("input", { type: "checkbox", id: row.id, role: "switch" });
    box.addEventListener("change", () => this.set(row, box.checked ? "on" : "off"));
    row.put = ({ raw }) => (box.checked = raw === 1);
    return [box];
  }

  choice(row) {
    const { options, buttons } = row.spec;
    if (buttons && this.figure.page) return this.segments(row, buttons);
    return hasButtons({ options }) ? this.segments(row) : this.select(row);
  }

  select(row) {
    const { options, buttons = [] } = row.spec;
    // Values that share a button on the page look alike in the picture, so they also share an entry.
    const entryOf = (value) => buttons.map((ids) => ids.split("|")).find((ids) => ids.includes(value))?.[0] ?? value;
    const entries = options.filter(({ id }) => entryOf(id) === id).map(({ id, label }) => h("option", { value: id }, label));
    const el = h("select", { id: row.id }, ...entries);
    el.addEventListener("change", () => this.set(row, el.value));
    row.put = ({ text: value }) => assign(el, "value", entryOf(value));
    return [el];
  }

  /** @param {any} row @param {string[]} buttons the values of each button, with `|` between them; it sets the first */
  segments(row, buttons = row.spec.options.map(({ id }) => id)) {
    const values = buttons.map((ids) => ids.split("|"));
    const radios = values.map(([id]) => h("input", { type: "radio", name: row.id, value: id, onchange: () => this.set(row, id) }));
    const labelOf = (value) => row.spec.options.find(({ id }) => id === value).label;
    const labels = radios.map((radio) => h("label", {}, radio, h("span", {}, labelOf(radio.value))));
    row.put = ({ text: value }) => radios.forEach((radio, at) => (radio.checked = values[at].includes(value)));
    row.label = h("span.name", { id: `${row.id}-name` }, row.spec.label);
    return [h("div.segments", { role: "radiogroup", "aria-labelledby": `${row.id}-name` }, ...labels)];
  }

  seed(row) {
    const field = h("input", { type: "text", id: row.id, inputMode: "numeric", autocomplete: "off" });
    field.addEventListener("change", () => this.typed(row, field.value));
    const dice = button(
      tr("Choose a random seed"),
      () => this.set(row, String(Math.floor(Math.random() * 1e4))),
      "M2 2h12v12H2zm3 3h2v2H5zm4 4h2v2H9z",
    );
    dice.classList.add("dice");
    row.put = ({ text: value }) => assign(field, "value", value);
    return [field, dice];
  }

  /** Sets what was typed. */
  typed(row, value) {
    this.free(() => this.set(row, value));
  }

  /** Does something once no pointer is down: what it moves would else take a click from its target. */
  free(does) {
    if (!this.down) return does();
    const up = new AbortController();
    const then = () => (up.abort(), setTimeout(does));
    for (const type of ["pointerup", "pointercancel"]) addEventListener(type, then, { signal: up.signal, capture: true });
  }

  /** Knows whether a pointer is down, anywhere. */
  listen({ signal }) {
    const { figure } = this;
    // A slider beside the picture or in a guide's step stays where it is, so the caption may change during its drag.
    const staysInPlace = () => figure.guide.isFramed || figure.side.offsetLeft > figure.stage.area.offsetLeft;
    const isSafe = (event) => event.composedPath()[0].type === "range" && staysInPlace();
    const on = (type, down) => addEventListener(type, (event) => (this.down = down && !isSafe(event)), { signal, capture: true });
    on("pointerdown", true);
    on("pointerup", false);
    on("pointercancel", false);
  }

  /** Sets at most once a frame while a range is dragged. */
  soon(row, value, drag = {}) {
    if (!this.pending) requestAnimationFrame((time) => this.flush(time));
    this.pending = [row, value, drag];
  }

  /** @param {number} time the time of the current frame, which then shows the new run */
  flush(time) {
    if (!this.pending) return;
    const [row, value, drag] = this.pending;
    this.pending = null;
    this.#sliding = row;
    this.set(row, value, drag);
    this.#sliding = null;
    this.figure.loop.frame(time);
  }

  /** Sets one parameter; what is wrong with the value is said beside it, and the run at hand stays. */
  set(row, value, gesture = {}) {
    this.lastChanged = row.spec.id;
    this.showIssue(row, adjustParameter(this.figure, row.spec.id, value, gesture));
  }

  /** @param {any} row @param {import("../../types/page.d.ts").Issue | null | undefined} issue */
  showIssue(row, issue) {
    text(row.error, issue?.message ?? "");
    show(row.error, Boolean(issue));
    row.el.classList.toggle("wrong", Boolean(issue));
  }

  get origin() {
    return this.#origin;
  }

  /**
   * Makes a run the origin, to which the controls return.
   * @param {number | null} moment the time at which that run opened, if it has one
   * @param {Player | null} [player] that run, if the figure shows another
   */
  setOrigin(moment, player = this.figure.player) {
    if (!player) return;
    this.#origin = new Origin(player, moment);
    this.#list.forget();
    this.show(this.figure.call("values"));
  }

  /**
   * Returns one control to the origin's value. A narrowed slider may not reach that, and has its own.
   * @param {any} row
   */
  resetRow(row) {
    this.set(row, row.ownDefault ?? this.#origin.valueFor(this.values, this.rows.indexOf(row)));
  }

  reset() {
    for (const row of this.rows) this.showIssue(row, null);
    // The button is about to be hidden.
    if (this.end.matches(":focus-within")) this.figure.more.querySelector("summary")?.focus();
    this.#origin.restore(this.figure);
  }

  /** Shows the values the figure has, in the schema's order: `{ raw, text, display, default, idle, note }`. */
  show(values) {
    this.values = values;
    const of = Object.fromEntries(this.rows.map((row, at) => [row.spec.id, values[at].text]));
    show(this.end, this.#origin.differsFrom(values));
    this.rows.forEach((row, at) => {
      row.put(values[at]);
      this.#list.show(row, values[at]);
      show(row.el, isShown(row.spec, of));
    });
    this.el.classList.toggle("crowded", this.el.querySelectorAll(".row:not([hidden])").length > ROOMY_ROWS);
    if (this.helped?.el.matches("[hidden], .advanced .unused")) text(this.help, "");
  }
}
