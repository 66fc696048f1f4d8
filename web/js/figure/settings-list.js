// The list under "More settings": the settings that affect the run, followed by the fold "Advanced settings".
// An *idle* setting has no effect on the present run. It is in the fold if it has been set, and is otherwise not shown.

import { h, section, text } from "./dom.js";
import { tr } from "../i18n.js";

/** @import { Parameter, Value } from "../../types/page.d.ts" */

/** @typedef {{ spec: Parameter, el: HTMLElement, note: HTMLElement }} Row */

/**
 * Returns a marker for each row, under the heading of its group.
 * @param {Row[]} rows
 * @param {Map<Row, Comment>} markers the map that receives the markers
 */
function groups(rows, markers) {
  markers.clear();
  for (const row of rows) markers.set(row, new Comment());
  // A row without a heading would seem to belong to the group before it.
  const names = [...new Set(["", ...rows.map(({ spec }) => spec.group)])];
  /** @param {string} name */
  const of = (name) => [...markers].flatMap(([row, marker]) => (row.spec.group === name ? [marker] : []));
  return names.flatMap((name) => (name ? [h("fieldset", {}, h("legend", {}, name), ...of(name))] : of(name)));
}

export class SettingsList {
  /** @type {HTMLElement} */
  #listed = h("div.listed");
  /** @type {HTMLElement} */
  #folded = h("div.controls");
  /** @type {Map<Row, Comment>} each row's position before the fold */
  #listedAt = new Map();
  /** @type {Map<Row, Comment>} each row's position in the fold */
  #foldedAt = new Map();
  /** @type {Set<Row>} the rows that have had another value than their default. A row that is reset stays under the pointer. */
  #set = new Set();
  /** @type {Map<Row, Value> | null} the values that wait until the pointer is released, so that no slider moves during its drag */
  #postponed = null;

  constructor() {
    const fold = section(tr("Advanced settings"), this.#folded);
    fold.classList.add("advanced");
    /** @type {HTMLElement} */
    this.el = h("div.controls.more-settings", {}, this.#listed, fold);
    this.el.addEventListener("pointerdown", ({ target }) => /** @type {Element} */ (target).matches("[type=range]") && this.#postpone());
  }

  /** @param {Row[]} rows the rows of the list, in place of the present ones */
  fill(rows) {
    this.#listed.replaceChildren(...groups(rows, this.#listedAt));
    this.#folded.replaceChildren(...groups(rows, this.#foldedAt));
    for (const row of rows) this.#place(row, row.spec.advanced);
  }

  /** Forgets which settings were set, because another run has been opened. */
  forget() {
    this.#set.clear();
  }

  /**
   * Shows a row's remark, and moves the row to the place that suits its value.
   * @param {Row} row
   * @param {Value} value
   */
  show(row, value) {
    if (this.#postponed) return void this.#postponed.set(row, value);
    const { text: current, default: usual, idle, note = "" } = value;
    text(row.note, note);
    if (current !== usual) this.#set.add(row);
    row.el.classList.toggle("unused", Boolean(idle) && !this.#set.has(row));
    // An embedded figure may have taken the row out of the list.
    if (this.el.contains(row.el)) this.#place(row, row.spec.advanced || idle);
  }

  #postpone() {
    const values = (this.#postponed ??= new Map());
    const released = new AbortController();
    const release = () => {
      released.abort();
      this.#postponed = null;
      for (const [row, value] of values) this.show(row, value);
    };
    for (const type of ["pointerup", "pointercancel"]) addEventListener(type, release, { signal: released.signal, capture: true });
  }

  /**
   * A row is moved only if it must be, because a move ends a drag and takes the focus away.
   * @param {Row} row
   * @param {boolean} isFolded
   */
  #place(row, isFolded) {
    const marker = (isFolded ? this.#foldedAt : this.#listedAt).get(row);
    if (marker && marker.nextSibling !== row.el) marker.after(row.el);
  }
}
