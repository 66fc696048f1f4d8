// The explanations that a page adds to its live figure: the legend, and the meanings of its controls and metrics.

import { windowRect } from "./dom.js";
import { openAt } from "./menu.js";
import { followPanel, mark } from "./panel-address.js";
import { button, dark, h, section, show } from "./shell.js";
import { samples } from "./legend.js";
import { tr } from "../i18n.js";

/** @import { Texts } from "../../types/page.d.ts" */

/** Adds all that to a figure. */
export async function about(figure) {
  if (!figure.entry.clock) pinch(figure.stage.area, (factor) => figure.stage.zoomBy(factor));
  /** @type {Texts} */
  const texts = await figure.texts;
  const legend = new Legend(figure, texts.legend);
  figure.addEventListener("report", () => legend.show());
  if (figure.page) remember(figure);
  figure.controls.setHelps(texts.helps);
  defineMeasures(figure, texts.measures);
}

/**
 * Adds the definitions of the verdicts, and makes the name of each metric open its definition.
 * @param {import("./figure.js").Figure} figure
 * @param {Record<string, string>} measures
 */
function defineMeasures(figure, measures) {
  const { panel } = figure;
  /** @param {any} row */
  const define = (row) => {
    const [words, name] = [measures[row.dataset.id], row.firstChild];
    if (!words || name.querySelector("button")) return;
    const opener = button(name.textContent, () => explain(figure, opener, words));
    opener.className = "term";
    opener.setAttribute("aria-haspopup", "dialog");
    name.replaceChildren(opener);
  };
  Object.assign(panel, { measures, onRow: define });
  for (const row of panel.el.querySelectorAll("tr")) define(row);
  for (const chip of /** @type {NodeListOf<any>} */ (panel.chips.querySelectorAll(".chip"))) panel.fill(chip, chip.verdict);
}

/** Opens the view or the verdict that the address names, and keeps the open verdict in the address. */
function remember(figure) {
  const { stage, panel } = figure;
  followPanel((named) => {
    if (named === "present") figure.later("present");
    const view = stage.tabs.indexOf(named);
    if (view != null) {
      stage.look(view);
      // From now on, the query names the view.
      mark(named, false);
    }
    panel.openVerdict(named);
  });
  panel.chips.addEventListener("toggle", ({ target }) => mark(target.verdict.id, target.open), true);
}

/** Has two fingers on an element show more or less time, by a factor. */
function pinch(area, zoomBy) {
  const fingers = new Map();
  const apart = () => {
    const [a, b] = fingers.values();
    return Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) || 1;
  };
  const on = (type, does) => area.addEventListener(type, (event) => event.pointerType === "touch" && does(event));
  on("pointerdown", (event) => fingers.set(event.pointerId, event));
  for (const type of ["pointerup", "pointercancel"]) on(type, (event) => fingers.delete(event.pointerId));
  on("pointermove", (event) => {
    if (!fingers.has(event.pointerId)) return;
    const before = fingers.size === 2 && apart();
    fingers.set(event.pointerId, event);
    if (!before) return;
    // A host page would take either finger for a swipe.
    event.stopPropagation();
    zoomBy(before / apart());
  });
}

/** What a readout means, beside it. */
function explain(figure, opener, words) {
  const popover = h(
    "div.menu.meaning",
    { popover: "auto", role: "dialog", tabIndex: -1, "aria-label": tr("Definition") },
    h("p", {}, words),
  );
  openAt(figure.root, windowRect(opener), popover);
  popover.focus();
}

/** The legend, which lists the symbols that are in the picture now. */
class Legend {
  constructor(figure, signs) {
    this.figure = figure;
    this.signs = signs;
    this.items = h("ul");
    this.el = section(tr("Legend"), this.items);
    this.el.classList.add("legend");
    figure.sections?.append(this.el);
    this.el.addEventListener("toggle", () => this.show());
    show(this.el, signs.length > 0);
  }

  show() {
    const { figure } = this;
    if (!figure.player) return;
    if (!this.el.open) return;
    const known = `${figure.call("signs")}/${dark(figure.themed)}`;
    if (known === this.known) return;
    this.known = known;
    this.items.replaceChildren(...samples(figure, this.signs));
  }
}
