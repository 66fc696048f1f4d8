// The chart of many runs below a figure's sliders. The module lays it out, and this script draws it as SVG.

import { clamp, h, s, text } from "./dom.js";
import { tr } from "../i18n.js";

/** @import { ChartView, Label, Layer } from "../../types/page.d.ts" */

export class Chart {
  /** @type {ChartView | undefined} */
  #view;
  #title = h("span.title");
  #note = h("p.note");
  #notice = tr("Computing the runs…");
  #gist = h("span.hide");
  #series = s("g", { class: "series" });
  #frame = s("path", { class: "frame" });
  #marker = s("path", { class: "marker" });
  #pointers = s("g", { class: "pointers" });
  #labels = s("g", {});
  /** The drawing without its labels. Lines are clipped to it, so that even a dragged marker crosses no label. */
  #unlabelled = s("path", { "clip-rule": "evenodd" });
  #clip = s("clipPath", {}, this.#unlabelled);
  svg = s(
    "svg",
    { "aria-hidden": "true", preserveAspectRatio: "xMinYMin" },
    this.#clip,
    this.#series,
    this.#frame,
    this.#marker,
    this.#pointers,
    this.#labels,
  );

  /**
   * @param {string} uid the prefix of the figure's element ids
   * @param {() => void} enlarge called when the reader clicks the chart
   */
  constructor(uid, enlarge) {
    this.#gist.id = `${uid}-chart`;
    this.#clip.id = `${uid}-unlabelled`;
    const props = { type: "button", title: tr("Enlarge the chart"), "aria-describedby": this.#gist.id, onclick: enlarge };
    /** @type {HTMLElement} */
    this.el = h("div.runs-chart", {}, h("button", props, this.#title, this.svg), this.#gist, this.#note);
    text(this.#title, tr("Many runs"));
    this.markOutdated();
  }

  /** The id of the charted slider. */
  get slider() {
    return this.#view?.slider;
  }

  /** Keeps the drawing, but shows that it belongs to earlier settings. */
  markOutdated() {
    this.el.dataset.progress = "pending";
    text(this.#note, this.#notice);
    text(this.#gist, "");
    this.#removeValues();
  }

  /**
   * Moves the marker while a slider is dragged. Returns false if the chart shows another slider.
   * @param {string} slider
   * @param {number} position the position on the slider's track, from 0 to 1
   */
  moveMarker(slider, position) {
    if (this.#view?.slider !== slider) return false;
    const [from, to] = this.#view.span;
    this.#placeMarker(this.#view.left + this.#view.width * clamp((position - from) / (to - from || 1), 0, 1));
    this.#removeValues();
    return true;
  }

  /** @param {(width: number, height: number) => ChartView | undefined} layOut */
  show(layOut) {
    const size = [this.svg.clientWidth, this.svg.clientHeight];
    const view = layOut(size[0], size[1]);
    const keepsOutdated = view?.progress === "pending" && view.slider === this.slider;
    this.el.dataset.progress = view?.progress ?? "final";
    text(this.#note, view && view.progress !== "final" ? this.#notice : (view?.note ?? tr("These settings have no chart.")));
    if (keepsOutdated) return this.#placeMarker(view.marker);
    this.#view = view;
    // If the chart loses room before its next layout, the drawing shrinks with it.
    this.svg.setAttribute("viewBox", `0 0 ${size.join(" ")}`);
    text(this.#title, view?.title ?? tr("Many runs"));
    text(this.#gist, view?.gist ?? "");
    this.#series.replaceChildren(...(view?.series ?? []).map(layer));
    this.#pointers.replaceChildren(...(view?.labels ?? []).flatMap(pointer));
    this.#labels.replaceChildren(...(view?.labels ?? []).map(label));
    this.#frame.setAttribute("d", view?.frame ?? "");
    const holes = (view?.labels ?? []).map(({ x, y, width }) => box(x - 2, y - 7, width + 4, 14));
    this.#unlabelled.setAttribute("d", box(-2, -2, size[0] + 4, size[1]) + holes.join(""));
    for (const line of this.svg.querySelectorAll(".marker,.series :not(.band)")) line.setAttribute("clip-path", `url(#${this.#clip.id})`);
    this.#placeMarker(view?.marker ?? 0);
  }

  /** @param {number} x */
  #placeMarker(x) {
    this.#marker.setAttribute("d", `M${x} 0V${this.#view?.height ?? 0}`);
  }

  #removeValues() {
    this.#view?.labels.forEach(({ name }, index) => text(this.#labels.children[index], name));
  }
}

/** @type {(x: number, y: number, width: number, height: number) => string} */
const box = (x, y, width, height) => `M${x} ${y}h${width}v${height}H${x}Z`;

/** @param {Layer} layer */
function layer({ path, colour, fill, dashed }) {
  const el = s("path", { d: path, class: fill ? "band" : "", "fill-opacity": fill, "stroke-dasharray": dashed ? "6 3" : "none" });
  el.style.setProperty("color", `var(--${colour})`);
  return el;
}

/**
 * Returns the line from a label to its band or curve, which ends in a dot.
 * @param {Label} label
 */
function pointer({ pointer: line, colour }) {
  if (!line) return [];
  const [x, start, end] = line;
  const el = s("path", { d: `M${x} ${start}V${end}m-2.5 0a2.5 2.5 0 0 0 5 0a2.5 2.5 0 0 0 -5 0` });
  el.style.setProperty("color", `var(--${colour})`);
  return [el];
}

/** @param {Label} label */
function label({ text: words, x, y, colour, bold, outlined }) {
  const el = s("text", { x, y, class: outlined ? "outlined" : "", "font-weight": bold ? 700 : 400 }, new Text(words));
  el.style.setProperty("color", `var(--${colour})`);
  return el;
}
