// The tabs above the picture: the main picture, the other views, and all views together.

import { h } from "./dom.js";

/** The index that stands for all views side by side. */
export const ALL_VIEWS = -1;

/** The id of that layout in links and attributes. */
const ALL_ID = "all";

/** @import { Schema } from "../../types/page.d.ts" */

export class Tabs {
  /**
   * @param {Pick<Schema, "views" | "retired">} diagram
   * @param {(view: number) => void} choose called with the index of the view that the reader selects
   */
  constructor({ views, retired }, choose) {
    /** The ids of former views, with the ids of the views that they open. */
    this.retired = new Map(retired);
    this.views = views;
    /** @param {string} label @param {number} view @returns {HTMLButtonElement & { view: number }} */
    const tab = (label, view) => Object.assign(h("button", { type: "button", role: "tab", onclick: () => choose(view) }, label), { view });
    this.all = tab("All views", ALL_VIEWS);
    this.all.className = "all";
    this.tabs = [...views.map(({ label }, view) => tab(label, view)), this.all];
    this.el = h("div.tabs", { role: "tablist", "aria-label": "Views" }, ...this.tabs);
    this.el.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => this.key(event));
  }

  /**
   * Returns the index of the view with an id, or undefined if there is no such view.
   * @param {string | null | undefined} id
   */
  indexOf(id) {
    if (id === ALL_ID) return ALL_VIEWS;
    const index = this.views.findIndex((view) => view.id === (this.retired.get(id ?? "") ?? id));
    return index < 0 ? undefined : index;
  }

  /** The ids of all tabs. */
  get ids() {
    return [...this.views.map(({ id }) => id), ALL_ID];
  }

  /** @param {number} view */
  idOf(view) {
    return this.views[view]?.id ?? ALL_ID;
  }

  /** @param {number} view the view that is shown */
  select(view) {
    for (const tab of this.tabs) {
      const selected = tab.view === view;
      if (tab.ariaSelected === String(selected)) continue;
      tab.setAttribute("aria-selected", String(selected));
      tab.tabIndex = selected ? 0 : -1;
      // On a phone, the row of tabs scrolls sideways.
      if (selected) this.el.scrollLeft = tab.offsetLeft - this.el.offsetLeft - 48;
    }
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const shown = this.tabs.filter((tab) => !tab.hidden);
    const next = shown.at((shown.findIndex((tab) => tab === event.target) + step) % shown.length);
    next?.click();
    next?.focus();
  }
}
