// The row above the picture: up to three tabs, and the menu "Inspect" with the views that suit the run.

import { h, show, text } from "./dom.js";
import { Dropdown } from "./dropdown.js";
import { moveFocus, setTabStop } from "./tab-list.js";
import { tr } from "../i18n.js";

/** The largest number of tabs in the row, unless the panes alone need more. */
const TABS_MAX = 3;

/** @import { Schema } from "../../types/page.d.ts" */
/** @typedef {HTMLButtonElement & { view: number }} ViewButton */

export class Tabs {
  /** The name of the open view, if it has no tab. */
  #inspected = h("b");
  /** @type {number | undefined} */
  #selected;
  /** @type {string[]} the ids of the views that the menu offers for the present run */
  #offered = [];
  /** @type {Set<number>} the views that a link, a guide or an answer has opened although the menu did not offer them */
  #extra = new Set();
  /** @type {string[]} the ids of the views that are too dense for a narrow figure */
  #dense;
  #isNarrow = false;
  /** The number of tabs of panes that take the place of the main picture's tab. */
  #paneCount = 0;
  /** @type {ViewButton[]} the menu's items for the views whose tabs have no room beside those of the panes */
  #folded;
  /** @type {HTMLElement} the menu "Inspect" */
  #menu;
  #successorOf;

  /**
   * @param {Pick<Schema, "views" | "offers">} diagram
   * @param {string} id the id of the list of tabs
   * @param {(view: number) => void} choose called with the index of the view that the reader selects
   * @param {(id: string) => number | undefined} successorOf returns the index of the view that a retired id opens
   */
  constructor({ views, offers }, id, choose, successorOf) {
    this.#successorOf = successorOf;
    this.views = views;
    this.#dense = offers.filter((offer) => offer.needs_width).map(({ view }) => view);
    /** @param {number} view @param {string} [summary] @returns {ViewButton} */
    const make = (view, summary) => {
      const onclick = () => {
        inspect.close();
        choose(view);
        // A page hides its only tab while that view is open.
        if (view === 0 && !this.tabs[0].offsetParent) [inspect.opener, ...this.items].find((el) => el.offsetParent)?.focus();
      };
      return Object.assign(
        h("button", { type: "button", onclick }, h("span", {}, this.#labelOf(view)), ...(summary ? [" ", h("small", {}, summary)] : [])),
        { view },
      );
    };
    this.tabs = [...views.keys()].filter((view) => view === 0 || views[view].tab).map((view) => make(view));
    const offered = offers.map(({ view, summary }) => make(this.indexOf(view) ?? 0, summary));
    const others = [...views.keys()].filter((view) => ![...this.tabs, ...offered].some((el) => el.view === view));
    this.#folded = this.tabs.slice(1).map(({ view }) => make(view));
    /** The items of the menu. Only those of the offered views and of the extra ones are visible. */
    this.items = [...this.#folded, ...offered, ...others.map((view) => make(view))];
    for (const tab of this.tabs) tab.setAttribute("role", "tab");
    const inspect = new Dropdown(
      h("button", { type: "button" }, h("span", {}, tr("Inspect", {}, "menu of views")), this.#inspected),
      ...this.items,
    );
    this.#menu = inspect.el;
    this.#showItems();
    inspect.el.classList.add("inspect");
    const shownItems = () => [inspect.opener, ...this.items].filter((el) => !el.hidden);
    inspect.el.addEventListener("keydown", (event) => moveFocus(event, shownItems(), ["ArrowUp", "ArrowDown"]));
    /** @type {HTMLElement} the list of tabs, which those of the panes may join */
    this.list = h("div.tabs", { id, role: "tablist", "aria-label": tr("Views") }, ...this.tabs);
    this.el = h("div.views", {}, this.list, inspect.el);
  }

  /**
   * Returns the index of the view with an id, or undefined if there is no such view.
   * @param {string | null | undefined} id
   */
  indexOf(id) {
    if (!id) return undefined;
    const index = this.ids.indexOf(id);
    return index < 0 ? this.#successorOf(id) : index;
  }

  /**
   * Returns true for the id of a deleted view. Its successor may be a pane, which only a link with that id opens.
   * @param {string | null | undefined} id
   */
  isRetired(id) {
    return id ? this.#successorOf(id) != null : false;
  }

  /** The ids of all views. */
  get ids() {
    return this.views.map(({ id }) => id);
  }

  /** @param {number} view */
  idOf(view) {
    return this.views[view].id;
  }

  /** @param {number} view */
  #labelOf(view) {
    return this.views[view].label;
  }

  /** @param {string[]} ids the ids of the views that suit the present run */
  offer(ids) {
    this.#offered = ids;
    this.#showItems();
  }

  /** @param {boolean} isNarrow true if the picture is about as narrow as a phone */
  followWidth(isNarrow) {
    this.#isNarrow = isNarrow;
    this.#showItems();
  }

  /** @param {number} count the number of tabs of panes in this row */
  makeRoom(count) {
    if (count === this.#paneCount) return;
    this.#paneCount = count;
    this.el.classList.toggle("with-panes", count > 0);
    this.#showSelection();
  }

  /** The items that the menu can show now. */
  get #usableItems() {
    const withTab = this.#folded.slice(0, Math.max(0, TABS_MAX - Math.max(this.#paneCount, 1)));
    return this.items.filter((el) => !withTab.includes(el));
  }

  #showItems() {
    const usable = this.#usableItems;
    const offered = this.#offered.filter((id) => !this.#isNarrow || !this.#dense.includes(id));
    /** @param {ViewButton} el */
    const isWanted = (el) => el.view === this.#selected || this.#extra.has(el.view) || offered.includes(this.idOf(el.view));
    for (const el of this.items) show(el, usable.includes(el) && (this.#folded.includes(el) || isWanted(el)));
    this.#menu.classList.toggle("single", this.items.filter((el) => !el.hidden).length === 1);
  }

  /** @param {number} view the view that is shown */
  select(view) {
    if (view === this.#selected) return;
    this.#selected = view;
    // The reader must be able to return to that view.
    if (this.#usableItems.find((el) => el.view === view)?.hidden) this.#extra.add(view);
    this.#showSelection();
  }

  #showSelection() {
    const [view, usable] = [this.#selected ?? 0, this.#usableItems];
    const item = usable.find((el) => el.view === view);
    const shown = this.tabs.filter((tab) => (tab.view ? usable.every((el) => el.view !== tab.view) : !this.#paneCount));
    for (const tab of this.tabs) {
      show(tab, shown.includes(tab));
      tab.setAttribute("aria-selected", String(tab.view === view));
    }
    setTabStop(this.list);
    for (const el of this.items) el.setAttribute("aria-current", String(el === item));
    text(this.#inspected, item ? this.#labelOf(view) : "");
    this.#showItems();
  }
}
