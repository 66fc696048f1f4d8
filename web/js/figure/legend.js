// Samples of a picture's signs, drawn by its own painter.

import { dark, h } from "./shell.js";

/** The size of a sample, as in `SAMPLE` of the diagrams. */
const [WIDTH, HEIGHT] = [30, 18];

/**
 * Returns a list item for each symbol that the picture has now. Pointing at an item highlights its objects.
 * @param {import("./figure.js").Figure} figure
 * @param {[string, string][]} names the id and the name of each of the diagram's symbols
 */
export const samples = (figure, names) => [...(figure.call("signs") ?? [])].map((index) => sample(figure, index, names[index]));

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
