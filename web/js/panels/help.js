// The help: what the signs of the picture mean, and what keys do.

import { samples } from "../figure/legend.js";
import { acts } from "../figure/keys.js";
import { openDialog } from "../figure/menu.js";
import { h, stored } from "../figure/shell.js";
import { tr } from "../i18n.js";

/** Opens a dialog with the symbols of a figure's present picture, and its keys. */
export async function help(figure) {
  const { legend: names } = await figure.texts;
  const signs = samples(figure, names);
  const legend = h("div.legend", {}, ...part(tr("Symbols in the picture"), signs));
  const keyboard = [keyTable([...keys(figure), ["?", tr("Open this help")]]), keySwitch(figure)];
  const dialog = openDialog(document.body, tr("Legend and keyboard shortcuts"), legend, ...keyboard);
  // The lists are longer than a phone's screen, so the button that closes them comes first.
  const close = dialog.lastElementChild;
  dialog.prepend(close);
  close.focus();
  return dialog;
}

/** A list with its title, if there is anything in it. */
const part = (title, items) => (items.length ? [h("p", {}, title), h("ul", {}, ...items)] : []);

/** The keys of a figure, which keys.js heeds. */
const keys = (figure) => [
  [tr("Space", {}, "keyboard"), tr("Play or pause. During the guide, go to the next step.")],
  ["← →", tr("Step back or forward one event. On a tab, select the previous or next view.")],
  [tr("Shift ← →", {}, "keyboard"), tr("Move back or forward by 2% of the run")],
  [tr("Home End", {}, "keyboard"), tr("Go to the start or the end of the run")],
  ["[ ]", tr("Play slower or faster")],
  [tr("Ctrl Z", {}, "keyboard"), tr("Undo the last change")],
  [", .", tr("Go to the previous or next named moment")],
  ...(figure.entry.clock
    ? []
    : [
        ["+ -", tr("Zoom the time axis in or out")],
        ["0", tr("Reset the zoom")],
      ]),
  [tr("Shift W", {}, "keyboard"), tr("Show the causes of the object under the pointer, or else of the first check")],
  [tr("1 to 9", {}, "keyboard"), tr("Select one of the first nine objects in the picture")],
  ...Object.entries(acts(figure)).map(([key, { label }]) => [key, label]),
];

/** Lets single keys be switched off, for those whose software types them. */
function keySwitch(figure) {
  const box = h("input", { type: "checkbox", checked: figure.shortcutsEnabled });
  box.addEventListener("change", () => {
    figure.enableShortcuts(box.checked);
    stored.set("bivalent-keys", box.checked ? null : "off");
  });
  return h("label.check", {}, box, " ", tr("Enable single-key shortcuts"));
}

/** @param {string} keys the names of keys, or a range such as "1 to 9", which gets a single cap */
const keycaps = (keys) => (/^\d/.test(keys) ? [keys] : keys.split(" ")).map((key) => h("kbd", {}, key));

/** A table of keys and what they do. */
const keyTable = (keys) =>
  h(
    "table.keys",
    {},
    h("tbody", {}, ...keys.map(([key, does]) => h("tr", {}, h("th", { scope: "row" }, ...keycaps(key)), h("td", {}, does)))),
  );
