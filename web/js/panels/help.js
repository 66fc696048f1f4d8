// The help: what the signs of the picture mean, and what keys do.

import { marks as marksOf, samples } from "../figure/legend.js";
import { acts } from "../figure/keys.js";
import { openDialog } from "../figure/menu.js";
import { h, stored } from "../figure/shell.js";

/** Opens a dialog with all signs and the keys of a figure. */
export async function help(figure) {
  const { legend: names } = await figure.texts;
  const signs = samples(figure, [...names.keys()], names);
  const marks = marksOf(figure);
  const legend = h("div.legend", {}, ...part("In the picture", signs), ...part("Over the time slider", marks));
  const keyboard = [keyTable([...keys(figure), ["?", "this help"]]), keySwitch(figure)];
  return openDialog(document.body, "How to read and use it", legend, ...keyboard);
}

/** A list with its title, if there is anything in it. */
const part = (title, items) => (items.length ? [h("p", {}, title), h("ul", {}, ...items)] : []);

/** The keys of a figure, which keys.js heeds. */
const keys = (figure) => [
  ["Space", "play or pause"],
  ["← →", "one event back or on"],
  ["Shift ← →", "a fiftieth of the run back or on"],
  ["Home End", "to the start, to the end"],
  ["[ ]", "slower, faster"],
  ["Ctrl Z", "undo a change made in the picture"],
  [", .", "to the mark before, after"],
  ...(figure.entry.clock
    ? []
    : [
        ["+ -", "less or more time in the picture"],
        ["0", "as much time as at first"],
      ]),
  ["Shift W", "why? What led to the thing pointed at, or else to the first verdict"],
  ["1 to 9", "go to the first to ninth thing in the picture"],
  ...Object.entries(acts(figure)).map(([key, { label }]) => [key, label]),
];

/** Lets single keys be switched off, for those whose software types them. */
function keySwitch(figure) {
  const box = h("input", { type: "checkbox", checked: !figure.quiet });
  box.addEventListener("change", () => {
    figure.quiet = !box.checked;
    stored.set("bivalent-keys", figure.quiet ? "off" : null);
  });
  return h("label.check", {}, box, " single keys are shortcuts");
}

/** A table of keys and what they do. */
const keyTable = (keys) =>
  h(
    "table.keys",
    {},
    h("tbody", {}, ...keys.map(([key, does]) => h("tr", {}, h("th", { scope: "row" }, h("kbd", {}, key)), h("td", {}, does)))),
  );
