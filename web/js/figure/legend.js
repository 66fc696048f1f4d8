// Samples of a picture's signs, drawn by its own painter.

import { dark, h } from "./shell.js";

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
