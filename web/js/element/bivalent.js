// The element <bivalent-figure src="LINK">: a live figure in a page of somebody else's.
// A still stands at once; what runs is loaded once for all figures, when the first is in sight.

import { withData } from "../figure/fragment.js";
import { namedActions } from "./actions.js";
import { base, load, NAME, picture, plain } from "./loading.js";

/** How far below the window a figure begins to load. */
const AHEAD = "50%";

/** The attributes that ask for a part of the figure. */
const PARTS = ["view", "verdicts", "params", "transport", "actions"];

/** @type {WeakMap<any, Map<string, CSSStyleSheet>>} the sheets by the window of their document, which alone takes them */
const sheets = new WeakMap();

function sheet(text, window) {
  const made = sheets.get(window) ?? new Map();
  sheets.set(window, made);
  if (!made.has(text)) {
    made.set(text, new window.CSSStyleSheet());
    made.get(text).replaceSync(text);
  }
  return made.get(text);
}

/** The figures in the page. */
const standing = new Set();
/** @type {Map<string | null, BivalentFigure>} by the name of a clock that figures share, whose playhead the others follow */
const leaders = new Map();
const look = () => standing.forEach((figure) => figure.showTheme());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", look);
// Pages change their theme by an attribute of their root or body, some of them slowly.
const surroundings = new MutationObserver(look);
addEventListener("transitionend", ({ target }) => (target === document.documentElement || target === document.body) && look());

/** Whether it is dark around an element: the first ground behind it is, or if there is none its text is light. */
function inTheDark(el) {
  for (let at = el; at; at = at.assignedSlot ?? at.parentElement ?? at.getRootNode().host) {
    const [light, opacity] = lightness(getComputedStyle(at).backgroundColor);
    if (opacity > 0.5) return light < 0.5;
  }
  return lightness(getComputedStyle(el).color)[0] > 0.5;
}

/** How light a computed colour is, and how opaque, each from 0 to 1. */
function lightness(color) {
  const [, space, values] = /^([a-z]+)\((?:[a-z][\w-]* )?(.*)\)$/.exec(color) ?? ["", "rgb", "0 0 0"];
  const [first, green, blue, opacity = 1] = (values.match(/-?[\d.]+(?:e-?\d+)?/g) ?? []).map(Number);
  const most = { rgb: 255, rgba: 255, lab: 100, lch: 100 }[space] ?? 1;
  const light = /^(rgba?|color)$/.test(space) ? 0.3 * first + 0.59 * green + 0.11 * blue : first;
  return [light / most, opacity];
}

const STILL =
  ":host{display:block}.root[data-theme=dark]{color-scheme:dark}.root[data-theme=light]{color-scheme:light}:host([hidden]),[hidden]{display:none!important}.root{margin:0}" +
  "img,::slotted([slot=poster]){display:block;width:100%;height:auto}img{aspect-ratio:16/9}.stand{position:relative}" +
  // What comes into sight is live a moment later, and as high then, so that the text after it stays.
  "figcaption{font-size:14px;line-height:1.4;padding-top:4px}" +
  ":host{container-type:inline-size}.root{--high:610px;--foot:72px}" +
  "@container (min-width:620px){.root{--high:476px;--foot:36px}}@container (min-width:860px){.root{--high:600px}}" +
  ".root.small{--high:440px;--foot:0px}.small>figcaption{box-sizing:border-box;min-height:40px}@container (max-width:479.98px){.root.small{--high:484px}}" +
  "@media screen{.coming{height:calc(var(--high) + var(--foot))}.coming img,.coming ::slotted(img){max-height:100%;object-fit:contain}" +
  // The stills of two runs share the place of one.
  ":host([against]) .coming{display:flex}:host([against]) .coming ::slotted(img){min-width:0}" +
  "@container (max-width:479.98px){:host([against]) .coming{display:block}:host([against]) .coming ::slotted(img){max-height:50%}}}" +
  // In a corner: what the still shows stays in sight.
  ".start{position:absolute;inset:0;width:100%;border:0;background:none;font:600 16px system-ui;cursor:pointer;display:grid;place-items:end;padding:12px}" +
  ".start span{padding:10px 18px;border-radius:6px;background:canvastext;color:canvas}@media print{.start{display:none}}";

/** What a figure says, whatever the page around it is; but not its caption. */
const ENGLISH = { dir: "ltr", lang: "en" };

function make(tag, props, ...children) {
  const el = Object.assign(document.createElement(tag), props);
  el.append(...children);
  return el;
}

/** @import { BivalentMethods } from "../../types/element.d.ts" */

/** @implements {BivalentMethods} */
class BivalentFigure extends HTMLElement {
  static observedAttributes = ["src", "against", "theme", "controls"];

  constructor() {
    super();
    const shadow = (this.shadow = this.attachShadow({ mode: "open" }));
    this.poster = make("img", { part: "poster", decoding: "async", onerror: () => (this.poster.hidden = true) });
    const slot = make("slot", { name: "poster" }, this.poster);
    this.stand = make("div", { className: "stand", ...ENGLISH }, slot);
    this.live = make("div", { hidden: true, ...ENGLISH });
    const caption = make("figcaption", { part: "caption" }, make("slot", { name: "caption" }));
    this.frame = make("figure", { className: "root", part: "figure" }, this.stand, this.live, caption);
    shadow.append(this.frame);
    this.dressIn("");
    this.addEventListener("error", () => this.foot?.remove());
    for (const turned of ["pointerdown", "keydown"]) this.addEventListener(turned, () => this.take(), true);
  }

  connectedCallback() {
    standing.add(this);
    for (const el of [document.documentElement, document.body]) el && surroundings.observe(el, { attributes: true });
    this.showTheme();
    // Moved, not removed: it goes on.
    if (!this.figure && !this.pair) this.wait();
  }

  /** In another document, which takes no sheet of the one before. */
  adoptedCallback() {
    this.dressIn(this.worn);
  }

  disconnectedCallback() {
    standing.delete(this);
    this.sight?.disconnect();
    queueMicrotask(() => {
      if (!this.isConnected && this.pair) this.end();
      if (this.isConnected || !this.figure) return;
      // Put back later, it goes on where it was.
      const playing = this.figure.playing;
      this.kept = this.figure.player && { link: this.link(true), playing };
      this.end();
    });
  }

  attributeChangedCallback(name, before, now) {
    if (name === "theme") {
      this.showTheme();
    } else if (name === "controls") {
      this.open(now != null && now !== "false");
    } else if (before !== now) {
      this.kept = null;
      const live = this.figure ?? this.starting;
      this.end();
      if (!this.isConnected) return;
      this.wait();
      if (live) this.start();
    }
  }

  /** Waits for its moment behind the still. */
  wait() {
    const id = this.source.split("?")[0];
    if (!id) return;
    if (!plain(id)) {
      this.poster.hidden = true;
      return this.failed(new Error(`there is no diagram "${id}"`));
    }
    this.still();
    if (this.getAttribute("reveal") === "interaction" && !this.kept) this.offer();
    else this.watch();
  }

  /** Shows the picture that stands until the figure is live. */
  async still() {
    const { source, poster, stand, frame } = this;
    const [id] = source.split("?");
    poster.alt = `A static image of the diagram ${id}.`;
    frame.classList.toggle("small", this.small);
    stand.hidden = false;
    this.live.hidden = true;
    // Where the page brings a still of its own, ours is not even fetched.
    if (this.querySelector("[slot=poster]")) return;
    const src = new URL(await picture(source), base).href;
    if (source === this.source && !stand.hidden && poster.src !== src) Object.assign(poster, { src, hidden: false });
  }

  /** Has a tap start it. */
  offer() {
    this.button?.remove();
    // A small figure is as high as its still, whoever starts it.
    this.stand.className = this.small ? "stand coming" : "stand";
    const start = () => this.start().then(() => this.play());
    this.button = make(
      "button",
      { className: "start", part: "start", type: "button", onclick: start },
      make("span", { textContent: "Run this figure" }),
    );
    this.stand.append(this.button);
  }

  /** Starts it when it comes into sight. */
  watch() {
    this.stand.className = "stand coming";
    this.sight?.disconnect();
    this.sight = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && this.start(), {
      rootMargin: AHEAD,
    });
    this.sight.observe(this);
  }

  /** Makes it live, once; resolves to the figure. */
  start() {
    this.sight?.disconnect();
    return (this.starting ??= this.begin());
  }

  async begin() {
    const turn = (this.turn = {});
    const link = this.kept?.link ?? this.source;
    let parts, paired;
    try {
      parts = await load(link.split("?")[0]);
      if (this.hasAttribute("against")) paired = await import("./pair.js");
    } catch (error) {
      if (turn === this.turn) this.failed(error);
      return null;
    }
    // Removed or given another source meanwhile.
    if (turn !== this.turn) return this.starting ?? null;
    if (!this.isConnected) {
      this.end();
      return null;
    }
    const { Figure, Player, module, style } = parts;
    this.dressIn(style);
    this.stand.hidden = true;
    this.live.hidden = false;
    if (paired) return this.compare(paired.Pair);
    const box = make("div", {});
    this.live.replaceChildren(box);
    const playing = this.kept ? this.kept.playing : this.wishes("autoplay");
    // What the link itself says of it holds.
    const linked = /[?&]play\b/i.test(link);
    const whole = playing && !linked ? `${link}${link.includes("?") ? "&" : "?"}play` : link;
    this.figure = new Figure(box, whole, { Player, module, base, host: this, themed: this.frame });
    if (!this.figure.player) return this.figure;
    if (!playing && !linked) this.figure.pause();
    this.dress();
    this.dispatchEvent(new CustomEvent("ready"));
    return this.figure;
  }

  /** Shows its run beside that of `against`; what a page asks of it is asked of the first. */
  async compare(Pair) {
    const given = [...PARTS, "theme", "autoplay", "controls"].filter((name) => this.hasAttribute(name));
    const attributes = Object.fromEntries(given.map((name) => [name, this.getAttribute(name)]));
    this.pair = new Pair([this.source, this.getAttribute("against")], attributes);
    this.live.replaceChildren(this.pair.el);
    const figure = await this.pair.elements[0].start();
    this.dispatchEvent(new CustomEvent("ready"));
    return figure;
  }

  /** Puts on the still's styles, and those of the live figure. */
  dressIn(style) {
    this.worn = style;
    const { defaultView } = this.ownerDocument;
    if (defaultView) this.shadow.adoptedStyleSheets = [STILL, style].filter(Boolean).map((text) => sheet(text, defaultView));
  }

  /** Puts the theme in force that is asked for, or that of what is around it. */
  showTheme() {
    const asked = this.getAttribute("theme") ?? "";
    if (/^(light|dark)$/.test(asked)) this.frame.dataset.theme = asked;
    else if (this.isConnected) this.frame.dataset.theme = inTheDark(this) ? "dark" : "light";
  }

  /** Adds what only an embedded figure has. */
  dress() {
    const { figure } = this;
    const named = {
      stage: figure.stage.el,
      verdicts: figure.panel.chips,
      transport: figure.transport.el,
      plate: figure.stage.el.parentNode,
    };
    for (const name of Object.keys(named)) named[name].part = name;
    figure.panel.headline.el.part = "result verdicts";
    figure.panel.onOpen = () => this.small || this.open(true);
    this.switch = make("button", {
      type: "button",
      textContent: "Controls",
      onclick: () => this.open(!this.frame.classList.contains("open")),
    });
    const whole = make("a", { textContent: "Open the full page", target: "_blank", rel: "noopener", href: figure.address(this.link()) });
    whole.addEventListener("click", () => (whole.href = figure.address(this.link(true))));
    const share = make("button", { type: "button", textContent: "Share", onclick: () => figure.share() });
    // Under the caption, which belongs to the picture; what the run says has its place beside the buttons.
    this.foot = make("div", { className: "foot", part: "foot", ...ENGLISH }, this.switch, share, figure.voice.el, whole);
    this.frame.append(this.foot);
    this.open(this.wishes("controls"));
    this.trim();
    this.follow();
    figure.onMoved = (time) => this.leads(time);
  }

  /** The other live figures on the same clock. */
  get fellows() {
    const clock = this.getAttribute("clock");
    return clock == null ? [] : [...standing].filter((one) => one !== this && one.figure?.player && one.getAttribute("clock") === clock);
  }

  /** Has the others on its clock follow, if it leads them. */
  leads(time) {
    const clock = this.getAttribute("clock");
    if (!leaders.get(clock)?.figure?.player) leaders.set(clock, this);
    if (leaders.get(clock) !== this) return;
    for (const { figure } of this.fellows) {
      if (figure.playing) figure.pause();
      figure.seek(time);
    }
  }

  /** Takes the lead as the reader turns to it, and goes on if the one before was playing. */
  take() {
    const clock = this.getAttribute("clock");
    const before = leaders.get(clock);
    if (clock == null || !this.figure || before === this) return;
    leaders.set(clock, this);
    if (!before?.figure?.playing) return;
    before.figure.pause();
    this.figure.speed = before.figure.speed;
    this.figure.toggle();
  }

  /** Whether its page asks for a part of the figure alone. */
  get small() {
    return PARTS.some((name) => this.hasAttribute(name));
  }

  /** The names in an attribute, or null without it; `none` is a list of none. */
  names(attribute) {
    const value = this.getAttribute(attribute);
    if (value == null) return null;
    return value.split(/[\s,]+/).filter((name) => name && name !== "none");
  }

  /** Says which of the names in the attributes there are none of here. */
  check() {
    const { entry } = this.figure;
    this.figure.tell(0);
    const known = {
      view: [...entry.views.map(({ id }) => id), "all"],
      params: entry.specs.map(({ id }) => id),
      transport: ["full", "play", "none"],
      verdicts: this.figure.report.verdicts.map(({ id }) => id),
    };
    const issues = Object.entries(known).flatMap(([key, all]) =>
      (this.names(key) ?? [])
        .filter((name) => !all.includes(name))
        .map((name) => ({ key, message: `unknown value "${name}"; the valid values are ${all.join(", ")}` })),
    );
    if (issues.length) this.figure.notice.show("Some attributes of this figure are invalid:", issues);
  }

  /** Leaves of the figure what the page asks for: one view, some verdicts, actions and controls. */
  trim() {
    const { figure, frame } = this;
    if (!this.small) return;
    this.check();
    const [view] = this.names("view") ?? [];
    if (view) figure.stage.lookAt(view);
    const { panel, controls } = figure;
    panel.only = this.names("verdicts");
    if (panel.only) panel.headline.el.replaceWith(panel.chips);
    panel.headline.why.remove();
    const actions = this.names("actions");
    if (actions) figure.stage.actions = () => namedActions(figure, actions);
    figure.stage.part.hidden ||= Boolean(actions && !actions.includes("draw"));
    figure.stage.deeds.prepend(figure.stage.part);
    frame.dataset.transport = this.getAttribute("transport") ?? "full";
    const rows = (this.names("params") ?? []).map((id) => controls.rows.find(({ spec }) => spec.id === id)?.el);
    controls.el.replaceChildren(...rows.filter(Boolean));
    controls.el.classList.add("params");
    controls.el.hidden = !controls.el.firstChild;
    panel.show(figure.report);
    figure.anew();
  }

  /**
   * Ties paragraphs of the page to moments: `steps` selects them, each has `data-t`, in seconds. The one
   * in the middle of the window has the figure go to its moment.
   */
  follow() {
    const selector = this.getAttribute("steps");
    if (!selector) return;
    const middle = new IntersectionObserver(
      (entries) => {
        const shown = entries.findLast((entry) => entry.isIntersecting);
        /** @type {any} */
        const step = shown?.target;
        if (!step) return;
        this.figure?.pause();
        this.seek(parseFloat(step.dataset.t) / (/ms$/.test(step.dataset.t) ? 1000 : 1));
      },
      { rootMargin: "-45% 0px -45% 0px" },
    );
    for (const step of document.querySelectorAll(selector)) middle.observe(step);
    this.steps = middle;
  }

  /** Shows or hides what is measured and the controls. */
  open(on) {
    this.frame.classList.toggle("open", on);
    this.switch?.setAttribute("aria-expanded", on);
  }

  failed(error) {
    console.error(error);
    this.starting = null;
    this.stand.className = "stand";
    const message = `This figure could not be loaded: ${error.message}.`;
    this.live.replaceChildren(make("p", { role: "alert", textContent: message }));
    this.live.hidden = false;
    this.dispatchEvent(new CustomEvent("error", { detail: { message } }));
  }

  end() {
    this.steps?.disconnect();
    this.figure?.close();
    this.pair?.close();
    this.pair = this.figure = this.starting = this.turn = null;
    this.live.replaceChildren();
    this.foot?.remove();
    this.button?.remove();
  }

  /** Whether a switch is on; some frameworks write "false" for one that is not. */
  wishes(name) {
    return this.hasAttribute(name) && this.getAttribute(name) !== "false";
  }

  /** The link, though it may be given as an address. */
  get source() {
    const [address, hash = ""] = (this.getAttribute("src") ?? "").split(/(?=#)/);
    return withData(address.replace(/^(?:[^?]*\/)?([^/?]+)\/?(?=\?|$)/, "$1"), hash);
  }

  // What a page may ask of it. All but `link` start it if need be.

  /** The figure, leading the others on its clock. */
  async leading() {
    const figure = await this.start();
    this.take();
    return figure;
  }

  async play() {
    const figure = await this.leading();
    if (figure?.player && !figure.playing) figure.toggle();
  }

  async pause() {
    (await this.leading())?.pause();
  }

  /** Goes to a moment, in seconds. */
  async seek(seconds) {
    const figure = await this.leading();
    if (figure?.player && Number.isFinite(seconds)) figure.seek(Math.round(seconds * 1e6));
  }

  /** Goes one event on, or back. */
  async step(forward = true) {
    const figure = await this.leading();
    if (figure?.player) figure.step(forward);
  }

  /** The run at hand as `src` would have it; with the playhead's moment if asked for. */
  link(moment = false) {
    return this.figure?.link(moment) ?? this.source;
  }
}

// A second copy of this script leaves the first in charge.
if (!customElements.get(NAME)) customElements.define(NAME, BivalentFigure);
