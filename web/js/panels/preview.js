// Shows what a paste box has read, and applies it to the figure on request.

import { button, h, show, text } from "../figure/shell.js";
import { asset } from "../site/addresses.js";
import { jobModule } from "../workers/job-module.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import * as Reader from "../../types/reader.d.ts" */
/** @typedef {{ kind: import("../../types/wire.d.ts").PasteBox, el: HTMLElement, field: HTMLTextAreaElement, status: HTMLElement }} Box */

/** The largest file, in bytes. */
const FILE_MAX = 32 << 20;
/** Of a longer text, the field shows only the first lines, because laying it out would take seconds. */
const SHOWN_MAX = 2e5;
/** The pause in typing after which the text is read, in milliseconds. */
const PAUSE = 250;
const unitOptions = () => [
  ["s", tr("seconds")],
  ["ms", tr("milliseconds")],
  ["us", tr("microseconds")],
  ["ns", tr("nanoseconds")],
];

/**
 * Loads the readers and the styles, and adds a preview to a paste box.
 * @param {Figure} figure
 * @param {Box} box
 */
export async function preview(figure, box) {
  const [reader] = await Promise.all([jobModule("reader", figure.language?.choice), addStyles(box.el)]);
  figure.useLanguage();
  return new Preview(figure, box, /** @type {any} */ (reader));
}

/**
 * Adds the preview's styles to the document or shadow root of an element. The preview also works without them.
 * @param {any} el
 */
async function addStyles(el) {
  const response = await fetch(asset("preview.css")).catch(() => null);
  if (!response?.ok) return;
  const sheet = new el.ownerDocument.defaultView.CSSStyleSheet();
  sheet.replaceSync(await response.text());
  el.getRootNode().adoptedStyleSheets?.push(sheet);
}

export class Preview {
  /** @type {{ text: string, note: string | null } | null} the file that was opened, until the field is edited */
  file = null;
  /** @type {number[] | undefined} the regions or the column that the user has chosen */
  chosen;
  /** @type {string | undefined} the unit that the user has chosen for bare numbers */
  unit;
  /** @type {[string, string][]} the link keys that the button sets */
  keys = [];
  /** The text that was read last. */
  source = "";
  timer = 0;
  /** Counts edits and files, so that a slow file cannot replace a later input. */
  version = 0;

  /**
   * @param {Figure} figure
   * @param {Box} box
   * @param {typeof Reader} reader
   */
  constructor(figure, box, reader) {
    this.figure = figure;
    this.box = box;
    this.reader = reader;
    this.choices = h("div.choices");
    this.table = h("div.scroll", { tabIndex: 0, role: "region", "aria-label": tr("Preview of the values") });
    this.notes = h("ul");
    this.use = button(tr("Use these values"), () => this.apply());
    this.outcome = h("p", { role: "status" });
    this.el = h("div.preview", { hidden: true }, this.choices, this.table, this.notes, this.use, this.outcome);
    box.el.append(this.el);
    this.restart();
  }

  /** Reads the field again after a pause in typing. */
  edited() {
    this.version++;
    this.file = null;
    this.use.disabled = true;
    clearTimeout(this.timer);
    // A text that has already been read keeps its choices.
    this.timer = setTimeout(() => (this.box.field.value === this.source ? this.read() : this.restart()), PAUSE);
  }

  /** @param {File} file */
  async open(file) {
    const version = ++this.version;
    clearTimeout(this.timer);
    try {
      if (file.size > FILE_MAX) throw new Error(tr("the file is larger than {size} MiB", { size: FILE_MAX >> 20 }));
      const bytes = new Uint8Array(await file.arrayBuffer());
      if (version !== this.version) return;
      this.file = this.reader.decode(bytes);
    } catch (error) {
      return this.refuse(tr("{file}: {reason}.", { file: file.name, reason: error.message }));
    }
    const all = this.file.text;
    this.box.field.value = all.length < SHOWN_MAX ? all : `${all.slice(0, 2000).split("\n", 3).join("\n")}\n…`;
    if (all.trim()) this.restart();
    else this.refuse(tr("{file}: the file is empty.", { file: file.name }));
  }

  /** @param {string} message */
  refuse(message) {
    this.say(message, true);
    show(this.el, false);
  }

  /**
   * @param {string} message
   * @param {boolean} isError
   */
  say(message, isError) {
    this.box.status.classList.toggle("error", isError);
    text(this.box.status, message);
  }

  /** Reads a new text, and forgets the choices that were made for the previous one. */
  restart() {
    this.chosen = this.unit = undefined;
    this.choices.replaceChildren();
    const found = this.read();
    if (!found) return;
    if (found.options.length) this.choices.append(this.box.kind === "round-trips" ? this.regions(found) : this.columns(found));
    this.choices.append((this.units = this.select(tr("Unit of the numbers"), unitOptions(), "ms", (unit) => (this.unit = unit))));
    show(this.units, found.asks_unit);
  }

  /** Reads the text with the current choices, and shows the result. */
  read() {
    const source = (this.source = this.file?.text ?? this.box.field.value);
    if (!source.trim()) {
      this.say("", false);
      return void show(this.el, false);
    }
    let found;
    try {
      found = this.reader.preview(this.box.kind, source, this.chosen && Uint32Array.from(this.chosen), this.unit);
    } catch (error) {
      return void this.refuse(tr("The text could not be read ({reason}).", { reason: error.message }));
    }
    this.keys = found.keys;
    this.say(found.message, found.is_error);
    this.table.replaceChildren(table(found));
    show(this.table, found.rows.length > 0);
    if (this.units) show(this.units, found.asks_unit || Boolean(this.unit));
    const notes = [this.file?.note, ...found.notes].filter(Boolean);
    this.notes.replaceChildren(...notes.map((note) => h("li", {}, note)));
    this.use.disabled = !found.keys.length;
    this.outcome.className = "";
    text(this.outcome, "");
    show(this.el, true);
    return found;
  }

  /**
   * Makes a check box for each region.
   * @param {import("../../types/page.d.ts").Preview} found
   */
  regions({ options, chosen }) {
    const onchange = () => {
      this.chosen = boxes.flatMap((box, index) => (box.checked ? [index] : []));
      this.read();
    };
    const boxes = options.map((_, index) => h("input", { type: "checkbox", checked: chosen.includes(index), onchange }));
    const labels = options.map((name, index) => h("label", {}, boxes[index], name));
    return h("fieldset", {}, h("legend", {}, tr("Regions to use")), h("div", {}, ...labels));
  }

  /**
   * Makes the choice of the column with the latencies.
   * @param {import("../../types/page.d.ts").Preview} found
   */
  columns({ options, chosen }) {
    const items = options.map((name, index) => [String(index), name]);
    if (!chosen.length) items.unshift(["", tr("Choose the latencies")]);
    return this.select(tr("Numbers to use"), items, String(chosen[0] ?? ""), (value) => {
      this.chosen = value ? [Number(value)] : undefined;
    });
  }

  /**
   * @param {string} label
   * @param {string[][]} items the value and the text of each option
   * @param {string} current
   * @param {(value: string) => void} choose
   * @returns {HTMLElement}
   */
  select(label, items, current, choose) {
    const options = items.map(([value, name]) => h("option", { value, selected: value === current }, name));
    const onchange = ({ target }) => {
      choose(target.value);
      this.read();
    };
    return h("label", {}, label, h("select", { onchange }, ...options));
  }

  /** Sets the link keys in one change, which can be undone. */
  apply() {
    const { figure } = this;
    const [before, second, now] = [figure.plain, figure.secondRun, figure.moment];
    const issue = figure.call("act", "set", new Link("").with(Object.fromEntries(this.keys)).query);
    figure.rerun(now);
    figure.notes?.edits.made(before, false, second);
    this.outcome.className = issue ? "error" : "";
    text(this.outcome, issue ? `${tr("The values were applied with a warning.")} ${issue.message}` : tr("The values were applied."));
  }
}

/**
 * Makes a table whose first column names the rows.
 * @param {import("../../types/page.d.ts").Preview} found
 */
function table({ head, rows }) {
  const columns = h("tr", {}, ...head.map((name) => (name ? h("th", { scope: "col" }, name) : h("td"))));
  /** @param {string[]} row */
  const row = ([name, ...cells]) => h("tr", {}, h("th", { scope: "row" }, name), ...cells.map((cell) => h("td", {}, cell)));
  return h("table", {}, head.length ? h("thead", {}, columns) : null, h("tbody", {}, ...rows.map(row)));
}
