// Samples of a picture's signs, drawn by its own painter.

import { GLYPHS, dark, h, s } from "./shell.js";

/** The size of a sample, as in `SAMPLE` of the diagrams. */
const [WIDTH, HEIGHT] = [30, 18];

/** An item for each sign, by their places in the legend; pointing at one lights up all of its kind. */
export const samples = (figure, signs, names) => signs.map((index) => sample(figure, index, names[index]));

function sample(figure, index, [id, name]) {
  const ratio = devicePixelRatio || 1;
  const canvas = h("canvas", { width: WIDTH * ratio, height: HEIGHT * ratio, "aria-hidden": "true" });
  const context = canvas.getContext("2d");
  if (context) figure.call("sample", context, index, ratio, dark(figure.themed));
  const light = (on) => () => figure.highlights.set("legend", on ? [`sign:${id}`] : []);
  const button = h("button", { type: "button", onfocus: light(true), onblur: light(false) }, canvas, name);
  button.addEventListener("pointerenter", light(true));
  button.addEventListener("pointerleave", light(false));
  return h("li", {}, button);
}

/** What the marks over the slider stand for, in a legend. */
const KINDS = {
  cut: "partition (shaded while it lasts)",
  heal: "partition healed",
  crash: "crash",
  restart: "restart",
  election: "new leader",
  verdict: "a check is violated",
  act: "other intervention",
};

/** An item for each kind of mark that is over the time slider. */
export function marks({ transport }) {
  const kinds = Object.keys(GLYPHS).filter((kind) => transport.marks.some((mark) => mark.kind === kind));
  return kinds.map((kind) => {
    const glyph = s("path", { class: kind, d: `M15 9${GLYPHS[kind]}` });
    const sample = s("svg", { class: "sample", "aria-hidden": "true" }, glyph);
    return h("li", { title: "Over the time slider" }, sample, KINDS[kind]);
  });
}
