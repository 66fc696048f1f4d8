// The picture: a canvas the figure paints, real buttons over what can be pointed at, and a loop
// or a line that partitions the nodes. It never takes the page's scroll: a finger draws only in "part" mode, and drags
// or moves only what it is put on.

import { choicesFor } from "./choices.js";
import { AltText } from "./alt-text.js";
import { button, clamp, h, list, s, show, text, wheeled, windowRect, zoomButtons } from "./dom.js";
import { keepDrag } from "./drags.js";
import { Menus } from "./menus.js";
import { Panes } from "./panes.js";
import { drawsSketch } from "./sketch-views.js";
import { selectByKey } from "./tab-list.js";
import { FINGER, joinStops, spaceStops } from "./tab-stops.js";
import { Tabs } from "./tabs.js";
import { byPointer, tr } from "../i18n.js";

/** The smallest width at which the menu "Inspect" offers its dense views, in CSS pixels. */
const DENSE_WIDTH_MIN = 620;

/** A page's picture is magnified if it is wider than the first length, in a window that is higher than the second. */
const [PLAIN_WIDTH, PLAIN_WINDOW_HEIGHT] = [900, 800];

/** @import { Choice, Hit } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

export class Stage {
  /** @type {CanvasRenderingContext2D | null} */
  context = null;
  /** True if only the changed areas of the picture were painted last. */
  isPatched = false;
  /** @type {number[]} */
  trail = [];
  /** @type {string | undefined} the target that is pointed at */
  pointed;
  /** @type {((view: number) => void) | null} called when another view has its turn */
  onLook = null;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    /** The index of the view that is shown. The main picture has the index 0. */
    this.view = 0;
    /** @type {() => Choice[]} returns the actions that have buttons */
    this.actions = () => choicesFor(figure, "");
    /** How much more time the picture shows than by itself. */
    this.zoom = 1;
    /** The size of the scene. */
    this.width = 0;
    this.height = 0;
    /** The CSS pixels of the picture for each pixel of the scene. It exceeds 1 on a large screen, so that labels grow too. */
    this.magnification = 1;
    /** The factor by which a sketch or a sequence is made smaller, so that it fits its height. */
    this.reduction = 1;
    /** The last value of `scale`, which is slow to read because it forces a layout. */
    this.enlarged = 1;
    this.canvas = h("canvas", { role: "img", "aria-label": figure.entry.title });
    this.altText = new AltText(figure, this.canvas);
    this.hits = h("div.hits", { role: "group", "aria-label": tr("In the picture") });
    this.tip = h("div.tip", { hidden: true });
    this.loop = s("polyline", {});
    this.overlay = s("svg", { class: "loop", "aria-hidden": "true" }, this.loop);
    this.progress = h("div.computing", { hidden: true, role: "progressbar", "aria-label": tr("Computing the runs…") });
    const objects = this.makeObjectsButton();
    this.menus = new Menus(figure, this.hits, objects);
    this.area = h("div.area", { id: `${figure.uid}-panel` }, this.canvas, this.overlay, this.hits, objects, this.progress, this.tip);
    const successorOf = (/** @type {string} */ id) => figure.Player.successor_view(figure.entry.id, id);
    this.tabs = new Tabs(figure.entry, `${figure.uid}-views`, (view) => this.openTab(view), successorOf);
    this.panes = new Panes(figure);
    this.part = button(tr("Draw a partition"), () => this.setDrawing(!this.drawing));
    this.part.setAttribute("aria-pressed", "false");
    this.part.hidden = figure.entry.gesture !== "loop";
    this.part.title = tr("Draw a line between nodes, or a loop around some of them, to partition the network");
    this.acts = h("div.acts");
    /** The actions that have no room in `acts`. They are under "More settings". */
    this.moreActs = h("div.acts");
    /** True if every action has its button in `acts`, because an author has selected them. */
    this.showsAllActions = false;
    this.gesture = figure.entry.gesture;
    /** The actions on the whole figure, and the tools for the picture. The side panel shows both. */
    this.deeds = h("div.deeds", {}, this.acts);
    this.tools = h("div.tools", {}, this.moreActs, this.part, this.makeZoom());
    this.pin = h("div.pin", { onkeydown: selectByKey }, this.tabs.el, this.panes.el, this.area);
    this.el = h("div.stage", {}, this.pin);
    this.listen();
  }

  /** Makes the button that lists the objects without a tab stop. It is visible only while it has the focus. */
  makeObjectsButton() {
    const el = button(tr("List messages and other objects"), () => {
      // Messages would arrive while the reader chooses.
      this.figure.pause();
      this.figure.later("objects");
    });
    el.className = "objects";
    el.setAttribute("aria-haspopup", "menu");
    return el;
  }

  /** Where time has an axis, it can be shown closer, farther, or whole. */
  makeZoom() {
    const zoom = zoomButtons(
      (factor) => this.zoomBy(factor),
      () => this.zoomTo(this.zoom === Infinity ? 1 : Infinity),
    );
    show(zoom, !this.figure.entry.clock);
    return zoom;
  }

  zoomBy(factor) {
    this.zoomTo(clamp((this.zoom === Infinity ? 64 : this.zoom) * factor, 1 / 64, 64));
  }

  zoomTo(zoom) {
    this.zoom = zoom;
    this.frame();
  }

  /** @param {import("../link.js").Link} link a link whose view, tab and zoom are to be shown */
  restore(link) {
    this.zoom = link.get("zoom") === "all" ? Infinity : clamp(Number(link.get("zoom")) || 1, 1 / 64, 64);
    this.lookAt(link.get("view"));
    this.panes.open(link.get("tab") ?? "");
  }

  /** Returns the link keys for the current view, tab and zoom. A key that the link does not need is null. */
  viewKeys() {
    const zoom = this.zoom === Infinity ? "all" : Number(this.zoom.toPrecision(4));
    const curve = this.showsManyRuns && this.figure.call("enlarged_curve");
    const view = this.view ? this.tabs.idOf(this.view) : null;
    return { view, tab: this.panes.linkedTab, curve: curve || null, zoom: zoom === 1 ? null : zoom };
  }

  /** True if the picture is the enlarged curve of a slider. */
  get showsManyRuns() {
    return this.figure.entry.curves && this.tabs.idOf(this.view) === "runs";
  }

  get showsSequence() {
    return this.tabs.idOf(this.view) === "sequence";
  }

  /**
   * Shows the view with an id, or else the main picture.
   * @param {string | null | undefined} id
   */
  lookAt(id) {
    this.look(this.tabs.indexOf(id) ?? 0);
  }

  /** True if the picture does not depend on the playhead. */
  get isTimeless() {
    return Boolean(this.figure.entry.views[this.view]?.timeless);
  }

  /** @param {number} view the index of the view whose tab the reader has selected */
  openTab(view) {
    this.look(view);
    if (this.isTimeless) this.figure.replay.skip();
    if (this.isTimeless) this.figure.pause();
    this.figure.guide.commentary.setSubject("view");
  }

  /** @param {number} view the index of the view to show */
  look(view) {
    this.point(null);
    this.view = view;
    // A sketch has no gestures.
    this.part.disabled = drawsSketch(this);
    this.figure.root.classList.toggle("sketched", drawsSketch(this));
    this.area.classList.toggle("sequence", this.showsSequence);
    this.figure.controls.followView(view === 0);
    this.panes.followMotion();
    this.frame();
    this.figure.loop.reportSoon();
    this.onLook?.(view);
  }

  /** Follows the size of its place, until `signal` says to stop. */
  watch(signal) {
    const size = new ResizeObserver(() => this.resize());
    size.observe(this.area);
    signal.addEventListener("abort", () => size.disconnect());
  }

  listen() {
    this.canvas.addEventListener("contextrestored", () => this.frame());
    this.area.addEventListener("pointerdown", (event) => this.press(event));
    this.area.addEventListener("pointermove", (event) => this.move(event));
    this.area.addEventListener("pointerup", (event) => this.release(event));
    this.area.addEventListener("pointercancel", () => this.drop());
    this.area.addEventListener("pointerleave", () => this.point(null));
    this.area.addEventListener("wheel", (event) => this.wheel(event), { passive: false });
    // A finger on what can be dragged does not move the page.
    const start = (event) => event.target === this.canvas && this.grips(this.place(event.touches[0])) && event.preventDefault();
    this.area.addEventListener("touchstart", start, { passive: false });
  }

  /** Zooms time; without the modifier the page scrolls. */
  wheel(event) {
    const factor = wheeled(event);
    if (!factor || this.figure.entry.clock) return;
    event.preventDefault();
    this.zoomBy(factor);
  }

  resize() {
    const { width, height } = this.canvas;
    // A canvas of a new size is empty, and this comes after the frame's own painting.
    if (this.measure() && (width !== this.canvas.width || height !== this.canvas.height)) this.figure.loop.paint();
  }

  /** Takes the size of its place; whether there is something to paint. */
  measure() {
    const { clientWidth, clientHeight } = this.area;
    if (!clientWidth || !clientHeight) return false;
    // A sequence sets the picture's height from the result, so the window's height is used. An embed keeps its host's type size.
    const room = this.figure.host === this.figure.root ? Math.min(clientWidth / PLAIN_WIDTH, innerHeight / PLAIN_WINDOW_HEIGHT) : 1;
    this.magnification = clamp(Math.floor(100 * room) / 100, 1, 4) * this.reduction;
    this.width = clientWidth / this.magnification;
    this.height = this.panes.sceneHeight(this.width, clientHeight / this.magnification);
    this.overlay.setAttribute("viewBox", `0 0 ${this.width} ${this.height}`);
    this.area.style.setProperty("--magnification", this.magnification);
    this.enlarged = this.scale;
    if (this.figure.seen) this.frame();
    return this.figure.seen;
  }

  /** The factor by which the magnification, CSS transforms and zoom enlarge the picture. */
  get scale() {
    const shown = Math.round((100 * windowRect(this.area).width) / this.width) / 100;
    return clamp(shown || 1, 1, 4);
  }

  /** Pixels of the screen to one of the picture, which the page may show larger than it is laid out. */
  get fineness() {
    return (devicePixelRatio || 1) * this.enlarged;
  }

  /** The width and height that the canvas needs at the current ratio. */
  get pixels() {
    return [this.width, this.height].map((length) => Math.round(length * (this.ratio ?? 1)));
  }

  /** Tells the figure how large it is drawn, and how finely, and has it drawn. */
  frame(ratio = this.fineness) {
    if (!this.width) return;
    const { view } = this;
    this.tabs.followWidth(this.width < DENSE_WIDTH_MIN);
    this.tabs.select(view);
    this.ratio = ratio;
    const [width, height] = this.pixels;
    if (this.canvas.width !== width) this.canvas.width = width;
    if (this.canvas.height !== height) this.canvas.height = height;
    this.figure.call("frame", this.width, this.height, this.ratio, view);
    this.panes.followFrame();
    this.figure.narrator.followView(view);
    this.figure.call("zoom", this.zoom);
    this.figure.changed();
  }

  /** Gives most of a fine picture's pixels back, megabytes of them; a coarse one stays for whoever keeps the whole page. */
  rest(dark) {
    if (!this.width || this.ratio === 1) return;
    this.frame(1);
    this.draw(dark, false);
  }

  paint(dark, isMoving) {
    if (!this.width) return;
    // A figure that is resized while it is out of view still has a canvas of the old size.
    const [width, height] = this.pixels;
    if (this.canvas.width !== width || this.canvas.height !== height || this.ratio !== this.fineness) this.frame();
    this.draw(dark, isMoving);
  }

  draw(dark, isMoving) {
    this.context ??= this.canvas.getContext("2d");
    if (!this.context) return this.figure.fail(new Error(tr("the browser gives no canvas to draw on")));
    // Most of a picture stays the same from one frame of an animation to the next.
    this.isPatched = isMoving;
    if (!this.context.isContextLost?.()) this.figure.call(this.isPatched ? "paint_changes" : "paint", this.context, dark);
  }

  /** Lays a button over everything that takes part in keyboard order. */
  /** @param {Hit[]} hits */
  showHits(hits) {
    const focused = this.hits.querySelector(":focus");
    list(this.hits, hits, {
      key: (hit) => hit.target,
      make: (hit) => this.hitButton(hit.target),
      update: (el, { label, x, y, w, h: height }) => {
        if (el.getAttribute("aria-label") !== label) el.setAttribute("aria-label", label);
        const place = `${x},${y},${w},${height}`;
        if (el.place === place) return;
        el.place = place;
        el.small = Math.min(w, height) < FINGER;
        el.style.setProperty("left", `${x}px`);
        el.style.setProperty("top", `${y}px`);
        el.style.setProperty("width", `${w}px`);
        el.style.setProperty("height", `${height}px`);
      },
    });
    // A button loses the focus when its place in the order changes.
    focused?.focus({ preventScroll: true });
    byPointer(joinStops, spaceStops)(hits, this.hits.kept);
  }

  hitButton(target) {
    const label = () => el.getAttribute("aria-label");
    const el = h("button", { type: "button" });
    const tell = () => this.point({ target, label: label(), rect: windowRect(el) });
    el.addEventListener("click", (event) => {
      if (event.shiftKey && this.pick(target)) return;
      this.open({ target, label: label(), rect: windowRect(el) });
    });
    // What comes under a mouse that rests was not pointed at.
    el.addEventListener("pointermove", ({ pointerType }) => pointerType === "mouse" && this.pointed !== target && tell());
    el.addEventListener("focus", () => el.matches(":focus-visible") && tell());
    el.addEventListener("blur", () => this.point(null));
    return el;
  }

  /** Takes the target's own choice, done by pointing alone or at least about the picture, if it has one. */
  pick(target) {
    return this.take(target, ({ action, direct }) => direct || ["look", "seek"].includes(action.kind));
  }

  take(target, own) {
    const choice = choicesFor(this.figure, target).find(own);
    if (choice) this.figure.act(choice.action);
    return Boolean(choice);
  }

  open({ target, label, rect }) {
    if (this.take(target, ({ direct }) => direct)) return;
    const choices = choicesFor(this.figure, target).map((one) => ({
      label: one.label,
      level: one.level,
      pick: () => this.figure.act(one.action),
    }));
    choices.push(...(this.figure.notes?.why(target) ?? []));
    this.point(choices.length ? null : { target, label, rect });
    if (!choices.length) return this.figure.status(this.figure.call("describe", target) ?? label);
    const resume = this.figure.hold();
    this.figure.later("menu", {
      rect,
      title: label,
      choices,
      closed: resume,
    });
  }

  /**
   * Shows a button for each action on the whole figure. Most are under "More settings". An embedded figure shows the first
   * beside its controls, unless a cure takes its place, and a page shows only the way back to a map.
   */
  showActs() {
    const { notes, panel, page } = this.figure;
    const actions = this.actions();
    // A task may need any action, and the matches of a search are actions too.
    const showsAll = this.showsAllActions || notes?.tasks?.isActive || this.deeds.querySelector("input")?.value;
    const showsFirst = page ? actions[0]?.id === "return-to-map" : panel.headline.cure.hidden;
    const count = showsAll ? actions.length : Number(showsFirst);
    const buttons = {
      key: ({ action }) => `${action.kind} ${action.code}`,
      make: ({ action }) => button("", () => this.figure.act(action)),
      update: (el, { label }) => text(el, label),
    };
    list(this.acts, actions.slice(0, count), buttons);
    list(this.moreActs, actions.slice(count), buttons);
  }

  setDrawing(on) {
    this.drawing = on;
    this.area.classList.toggle("drawing", on);
    this.part.setAttribute("aria-pressed", on);
    if (on) this.figure.status(tr("Draw a loop around some nodes with a finger or the mouse."));
  }

  /** Where an event is in the scene, in CSS pixels. */
  place(event) {
    const { left, top, width } = windowRect(this.area);
    // The page may show it larger or smaller than it is laid out.
    const scale = width / this.width || 1;
    return [(event.clientX - left) / scale, (event.clientY - top) / scale];
  }

  /** Whether something at a place of the scene can be dragged from there. */
  grips(place) {
    return this.means([...place, ...place]);
  }

  /** The action that a trail means. */
  means(trail) {
    return this.figure.call("drawn", Float32Array.from(trail));
  }

  press(event) {
    const place = this.place(event);
    // What can be dragged may be a button as well.
    const held = this.gesture === "loop" && this.grips(place);
    if (event.button || (event.target !== this.canvas && !this.drawing && !held)) return;
    this.trail = place;
    this.down = event.pointerId;
    this.resume = null;
    const free = event.pointerType === "mouse" && !this.part.disabled;
    this.draws = this.drawing || free || this.grips(this.trail);
    if (!this.draws) return;
    this.area.setPointerCapture(event.pointerId);
    keepDrag(event);
  }

  move(event) {
    if (this.down === event.pointerId) {
      if (!this.draws) return;
      if (this.gesture === "pan") return this.pan(this.place(event));
      // A quick hand goes farther between two frames than from one replica to the next.
      const between = event.getCoalescedEvents?.() ?? [];
      for (const each of between.length ? between : [event]) this.trail.push(...this.place(each));
      this.loop.setAttribute("points", this.trail.join(" "));
    } else if (event.pointerType === "mouse" && event.target === this.canvas) {
      this.point(this.under(...this.place(event), false));
    }
  }

  release(event) {
    if (this.down !== event.pointerId) return;
    const trail = this.trail;
    const [x, y] = this.place(event);
    this.drop();
    if (Math.hypot(x - trail[0], y - trail[1]) < 6 && trail.length < 40) {
      const hit = this.under(x, y, event.pointerType !== "mouse");
      if (!hit) return this.point(null);
      if (event.shiftKey && this.pick(hit.target)) return;
      // The release itself closes every open menu, this one included if it came first.
      setTimeout(() => this.open(hit));
    } else if (this.draws && this.gesture !== "pan") {
      this.enclose(trail);
    }
  }

  /** Moves what is shown along with the hand; a run that is played waits meanwhile. */
  pan(to) {
    const action = this.means([...this.trail, ...to]);
    this.trail.splice(2, 2, ...to);
    if (!action) return;
    this.resume ??= this.figure.hold();
    this.figure.act(action);
  }

  drop() {
    this.down = null;
    this.resume?.();
    this.loop.removeAttribute("points");
  }

  /** Partitions the network along a drawn loop or line. */
  enclose(trail) {
    if (this.drawing) this.setDrawing(false);
    const action = this.means(trail);
    if (action) this.figure.act(action);
    else if (this.gesture === "loop")
      this.figure.status(tr("A line must pass between nodes. A loop must enclose some of the nodes, but not all of them."));
  }

  /** What is at a place of the scene, with its rectangle in the window. */
  under(x, y, touch) {
    const hit = this.figure.call("hit", x, y, touch);
    return hit ? this.inWindow(hit) : null;
  }

  /** @param {Hit} hit an object, which is returned with its rectangle in the window */
  inWindow(hit) {
    const { left, top, width } = windowRect(this.area);
    const scale = width / this.width || 1;
    const [x0, y0, w, h] = [hit.x, hit.y, hit.w, hit.h].map((length) => length * scale);
    return { ...hit, rect: new DOMRect(left + x0, top + y0, w, h) };
  }

  /** Says beside the pointer what it points at; a series of a chart stands out meanwhile. */
  point(hit) {
    this.pointed = hit?.target;
    this.figure.highlights.set("point", hit ? [hit.target] : []);
    show(this.tip, Boolean(hit));
    this.canvas.classList.toggle("points", Boolean(hit));
    if (!hit) return;
    text(this.tip, this.figure.call("describe", hit.target) ?? hit.label);
    const area = windowRect(this.area);
    const { clientWidth } = this.area;
    const scale = area.width / clientWidth || 1;
    const x = (hit.rect.left + hit.rect.width / 2 - area.left) / scale - this.tip.offsetWidth / 2;
    const above = (hit.rect.top - area.top) / scale - this.tip.offsetHeight - 6;
    const y = above < 0 ? (hit.rect.bottom - area.top) / scale + 6 : above;
    this.tip.style.setProperty("left", `${Math.max(0, Math.min(x, clientWidth - this.tip.offsetWidth))}px`);
    this.tip.style.setProperty("top", `${y}px`);
  }
}
