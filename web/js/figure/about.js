// What a page tells of its figure once that is live: what its signs, controls and measures mean, what
// has happened, what is often said, what is simplified.

import { openAt } from "./menu.js";
import { button, currentPanel, dark, h, list, mark, section, show } from "./shell.js";
import { marks as marksOf, samples } from "./legend.js";

/** Lines of the feed that are kept in sight. */
const LINES = 40;

/** @import { FeedLine, Texts } from "../../types/page.d.ts" */

/** Adds all that to a figure. */
export async function about(figure) {
  if (!figure.entry.clock) pinch(figure.stage.area, (factor) => figure.stage.zoomBy(factor));
  /** @type {Texts} */
  const texts = await figure.texts;
  const legend = new Legend(figure, texts.legend);
  const feed = new Feed(figure);
  figure.notes.first.append(feed.el);
  const update = () => {
    legend.show();
    feed.show();
  };
  figure.addEventListener("report", update);
  update();
  if (figure.page) remember(figure);
  figure.controls.explain(texts.helps);
  figure.panel.explain(texts.measures, (opener, words) => explain(figure, opener, words));
  figure.notes.addTexts(texts);
}

/** Opens the view or the verdict that the address names, and keeps the open verdict in the address. */
function remember(figure) {
  const { stage, panel, entry } = figure;
  const named = currentPanel();
  if (named === "present") figure.later("present");
  const view = entry.views.findIndex(({ id }) => id === named);
  if (view >= 0) {
    stage.look(view);
    // From now on, the query names the view.
    mark(named, false);
  }
  panel.openVerdict(named);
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
    if (before) zoomBy(before / apart());
  });
}

/** What a readout means, beside it. */
function explain(figure, opener, words) {
  const popover = h("div.menu.meaning", { popover: "auto", role: "dialog", tabIndex: -1, "aria-label": "Definition" }, h("p", {}, words));
  openAt(figure.root, opener.getBoundingClientRect(), popover);
  popover.focus();
}

/** The legend, which lists the symbols that are in the picture now. */
class Legend {
  constructor(figure, signs) {
    this.figure = figure;
    this.signs = signs;
    this.items = h("ul");
    this.el = section("Legend", this.items);
    this.el.classList.add("legend");
    figure.sections?.append(this.el);
    this.el.addEventListener("toggle", () => this.show());
    show(this.el, signs.length > 0);
  }

  show() {
    const { figure } = this;
    if (!figure.player) return;
    if (!this.el.open) return;
    const signs = [...figure.call("signs")];
    const marks = marksOf(figure);
    const known = `${signs}/${marks.map((mark) => mark.textContent)}/${dark(figure.themed)}`;
    if (known === this.known) return;
    this.known = known;
    this.items.replaceChildren(...samples(figure, signs, this.signs), ...marks);
  }
}

/** What has happened, the latest first. */
class Feed {
  constructor(figure) {
    this.figure = figure;
    this.lines = h("ol");
    this.all = h("input", { type: "checkbox", onchange: () => this.show() });
    this.none = h("p", {}, "No events yet. Play the run, or step through it.");
    this.el = h(
      "section.feed",
      {},
      h("h2", {}, "Event log"),
      h("label.check", {}, this.all, " Show routine events"),
      this.none,
      h("div.scroll", { tabIndex: 0, role: "region", "aria-label": "Event log" }, this.lines),
    );
  }

  show() {
    const { figure } = this;
    const shown = figure.voice.feed.filter(({ minor }) => this.all.checked || !minor);
    // Where all that happened is minor, it is all there is to tell.
    const lines = (shown.length ? shown : figure.voice.feed).slice(-LINES).reverse();
    show(this.none, !lines.length);
    list(this.lines, lines, {
      key: ({ at, words }) => `${at} ${words}`,
      make: (line) => this.line(line),
      update: () => {},
    });
  }

  /** @param {FeedLine} line */
  line({ at, words }) {
    const go = () => {
      this.figure.pause();
      this.figure.seek(at);
    };
    const jump = button(this.figure.says(at), go);
    jump.title = "Go to this moment";
    return h("li", {}, jump, h("span", {}, words));
  }
}
