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
  const light = (on) => () => figure.light("legend", on ? [`sign:${id}`] : []);
  const button = h("button", { type: "button", onfocus: light(true), onblur: light(false) }, canvas, name);
  button.addEventListener("pointerenter", light(true));
  button.addEventListener("pointerleave", light(false));
  return h("li", {}, button);
}

/** What the marks over the slider stand for, in a legend. */
const KINDS = {
  cut: "network cut; pink while it lasts",
  heal: "network mended",
  crash: "crash",
  restart: "restart",
  election: "new leader",
  verdict: "a check fails",
  act: "done by hand, or by the example",
};

/** An item for each kind of mark that is over the time slider, and for what a caption lights up. */
export function marks({ transport, guide }) {
  const kinds = Object.keys(GLYPHS).filter((kind) => transport.marks.some((mark) => mark.kind === kind));
  const items = kinds.map((kind) => {
    const glyph = s("path", { class: kind, d: `M15 9${GLYPHS[kind]}` });
    const sample = s("svg", { class: "sample", "aria-hidden": "true" }, glyph);
    return h("li", { title: "Over the time slider" }, sample, KINDS[kind]);
  });
  const spoken = guide.steps.length > 0 && h("li", {}, h("i.lit", { "aria-hidden": "true" }), "what the caption speaks of");
  return spoken ? [...items, spoken] : items;
}
