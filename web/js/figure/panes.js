// The tabs of the main picture's panes. Panes that do not fit side by side get tabs, except in a bare figure and on paper,
// which stack them. A page also has tabs for the *other panes*, which are not part of its picture.

import { attribute, h, list, show, text } from "./dom.js";
import { labelPanel, setTabStop } from "./tab-list.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { PaneTab } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** The largest height to which a picture grows so that it needs no tabs, in CSS pixels. */
const WHOLE_HEIGHT_MAX = 360;

/** The largest height of panes that are scaled down into a small figure's picture, which has at least 230 pixels. */
const SCALED_HEIGHT_MAX = 270;

export class Panes {
  #figure;
  /** The id of a pane of the open tab. It outlasts the player, which each new link replaces. */
  #open = "";
  /** @type {string[]} the highlighted targets, until their tab is open or the reader has chosen another */
  #wanted = [];
  #isPrinting = false;
  #offersOthers = false;
  /** The height that the picture keeps for all its panes, or 0. */
  #wholeHeight = 0;
  /** The state that the row shows. */
  #shown = "";
  #isStill = false;
  /** @type {HTMLElement} the tabs, which are a list of their own unless they join that of the views */
  el = h("div.tabs.pane-tabs", { hidden: true });

  /** @param {Figure} figure */
  constructor(figure) {
    this.#figure = figure;
    this.el.id = `${figure.uid}-panes`;
    figure.addEventListener("report", () => this.#update());
  }

  /** True if the figure has no playback, because nothing travels in its panes. A page always has playback. */
  get isStill() {
    return this.#isStill;
  }

  /** Hides the playback bar of a picture in which nothing moves. */
  followMotion() {
    const figure = this.#figure;
    const shown = figure.page || figure.stage.view > 0 ? [] : (figure.call("pane_choices") ?? []).filter((pane) => pane.is_chosen);
    this.#isStill = shown.length > 0 && shown.every((pane) => !pane.moves);
    figure.transport.setTimeless(this.#isStill || figure.stage.isTimeless);
    if (this.#isStill && figure.playing) figure.playback.pause();
  }

  /** The value of the key `tab`, or null if a link opens the same tab without it. */
  get linkedTab() {
    const open = this.#openTab;
    // A guide's step may open on any tab.
    if (!open || (open.is_initial && !this.#figure.guide.isFramed)) return null;
    return open.panes.includes(this.#open) ? this.#open : open.panes[0];
  }

  /** The ids of the other panes that are shown in place of the picture, or null. */
  get shownOthers() {
    const open = this.#openTab;
    return open && !open.is_in_picture ? open.panes : null;
  }

  /**
   * Returns a link that shows the open tab outside a page too, where the other panes have no tabs.
   * @param {string | Link} link
   */
  portable(link) {
    const others = this.shownOthers;
    return others ? new Link(String(link)).with({ panes: others.join(","), tab: null }) : new Link(String(link));
  }

  get #openTab() {
    return this.#figure.stage.view > 0 ? undefined : this.#figure.call("pane_tabs")?.find((tab) => tab.is_open);
  }

  get #isStacked() {
    return (this.#isPrinting && !this.shownOthers) || Boolean(this.#figure.cycle?.isBare);
  }

  /** False if the panes are stacked, or if a small figure scales them down a little to keep its reserved height. */
  get #hasTabs() {
    const figure = this.#figure;
    const isScaled = () => (figure.call("stacked_height", figure.stage.width) ?? Infinity) <= SCALED_HEIGHT_MAX;
    return !this.#isStacked && !(figure.root.closest(".small") && isScaled());
  }

  /** Follows a new player, a new size or a new view. The elements wait for the next report, because a resize may be under way. */
  followFrame() {
    this.#allowTabs();
    this.#figure.call("open_pane", this.#open);
    this.#shown = "";
  }

  /** Tells the module which panes may have tabs. A step of a guide or of a story shows only its own. */
  #allowTabs() {
    const figure = this.#figure;
    const offersOthers = figure.page && !figure.guide.isFramed && !figure.guide.story;
    if (offersOthers !== this.#offersOthers) figure.changed();
    this.#offersOthers = offersOthers;
    figure.call("set_pane_tabs", this.#hasTabs);
    figure.call("offer_other_panes", offersOthers);
  }

  /**
   * Opens the tab that draws some targets. They may appear only later, when the run is computed or played.
   * @param {string[]} targets
   */
  reveal(targets) {
    this.#wanted = targets;
    if (targets.length && !this.el.hidden) this.#figure.loop.reportSoon();
  }

  /** @param {string} id a pane whose tab to open, or "" for the initial tab */
  open(id) {
    const figure = this.#figure;
    this.#open = id;
    figure.call("open_pane", id);
    figure.stage.point(null);
    // The buttons over the picture's objects follow in the next report.
    figure.changed();
    figure.loop.reportSoon();
  }

  /**
   * Returns the height of the scene: that of its place, or on paper that of the stacked panes.
   * @param {number} width
   * @param {number} height
   */
  sceneHeight(width, height) {
    return Math.max(height, (this.#isPrinting && this.#figure.call("stacked_height", width)) || 0);
  }

  /** @param {boolean} isPrinting */
  setPrinting(isPrinting) {
    if (isPrinting === this.#isPrinting || !this.#figure.call("pane_choices")?.length) return;
    this.#isPrinting = isPrinting;
    this.#figure.stage.measure();
    this.#figure.stage.frame();
    this.#update();
  }

  /** Brings the tabs, or the height of the stacked panes, up to date. */
  #update() {
    const figure = this.#figure;
    const { stage, root } = figure;
    if (!stage.width) return;
    this.followMotion();
    this.#allowTabs();
    if (this.#wanted.length && !this.el.hidden) this.#openWanted();
    this.#makeRoomForAll();
    const tabs = figure.call("pane_tabs") ?? [];
    const stacked = this.#isStacked ? figure.call("stacked_height", stage.width) : undefined;
    const state = JSON.stringify([tabs, stacked, figure.guide.isFramed]);
    if (state === this.#shown) return;
    this.#shown = state;
    stage.area.classList.toggle("stacked", Boolean(stacked));
    root.style.setProperty("--stacked", `${stacked ?? 0}px`);
    // The row keeps its place during print, so that the picture does not change its size.
    if (!this.#isPrinting) this.#showTabs(tabs);
  }

  /** Raises the picture if all panes need little more height than their tabs would. */
  #makeRoomForAll() {
    const figure = this.#figure;
    const { stage } = figure;
    const needed = this.#hasTabs ? (figure.call("stacked_height", stage.width) ?? 0) : 0;
    const height = needed <= WHOLE_HEIGHT_MAX ? needed : 0;
    if (height === this.#wholeHeight || this.#isPrinting) return;
    this.#wholeHeight = height;
    stage.area.classList.toggle("whole", height > 0);
    stage.area.style.setProperty("--whole", `${height}px`);
    if (height > stage.height) stage.resize();
  }

  #openWanted() {
    const figure = this.#figure;
    const openPane = () => figure.call("pane_tabs")?.find((tab) => tab.is_open)?.panes[0] ?? "";
    if (figure.loop.isRunPending || figure.playback.isSeeking) return;
    const before = openPane();
    figure.call("open_pane_with", this.#wanted);
    if (!figure.playing) this.#wanted = [];
    if (openPane() !== before) this.open(openPane());
  }

  /** @param {string} id a pane of the tab that the reader has selected */
  #choose(id) {
    const { stage } = this.#figure;
    this.#wanted = [];
    this.open(id);
    if (stage.view > 0) stage.openTab(0);
    this.#update();
  }

  /** @param {PaneTab[]} tabs */
  #showTabs(tabs) {
    const { stage } = this.#figure;
    const isMain = stage.view === 0;
    // In the row of the views, these tabs take the place of the main picture's tab, and need no height of their own.
    const sharesRow = tabs.length > 0 && stage.tabs.el.offsetHeight > 0;
    if (sharesRow && this.el.parentNode !== stage.tabs.list) stage.tabs.list.prepend(this.el);
    if (!sharesRow && this.el.nextSibling !== stage.area) stage.area.before(this.el);
    attribute(this.el, "role", sharesRow ? "none" : "tablist");
    if (sharesRow) this.el.removeAttribute("aria-label");
    else attribute(this.el, "aria-label", tr("Parts of the picture"));
    stage.tabs.makeRoom(sharesRow ? tabs.length : 0);
    show(this.el, sharesRow || (tabs.length > 0 && isMain));
    list(this.el, tabs, {
      key: (/** @type {PaneTab} */ { panes }) => panes[0],
      make: (/** @type {PaneTab} */ { panes }) => h("button", { type: "button", role: "tab", onclick: () => this.#choose(panes[0]) }),
      update: (/** @type {HTMLElement} */ el, /** @type {PaneTab} */ { label, is_open }) => {
        text(el, label);
        attribute(el, "aria-selected", String(is_open && isMain));
      },
    });
    const tabList = sharesRow || this.el.hidden ? stage.tabs.list : this.el;
    setTabStop(tabList);
    labelPanel(tabList, stage.area);
  }
}
