// The figure's keyboard shortcuts, which help.js lists. A handled key is cancelled, and the element then
// keeps it from the host page.

import { choicesFor } from "./choices.js";
import { clamp, shortcutOf } from "./shell.js";
import { SPEEDS } from "./transport.js";
import { tr } from "../i18n.js";
import { stepName } from "./wording.js";

/** @import { Choice } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * What can be done to the figure as a whole, by the first free letter of its id.
 * @param {Figure} figure
 * @returns {Record<string, Choice>}
 */
export function acts(figure) {
  /** @type {Record<string, Choice>} */
  const found = {};
  for (const choice of choicesFor(figure, "")) {
    const key = [...(choice.id ?? "")].find((letter) => /[a-z]/.test(letter) && !found[letter]);
    if (key) found[key] = choice;
  }
  return found;
}

/** Does what a key stands for, unless it is meant for something else. */
export function pressed(figure, event) {
  const [target, key] = [event.target, shortcutOf(event)];
  const elsewhere = target !== document.body && !figure.root.contains(target);
  if (!figure.shortcutsEnabled && key.length === 1 && key !== " ") return;
  if (!figure.player || elsewhere || !key || event.defaultPrevented) return;
  if (target.closest("[popover],dialog,textarea,input:not([type=range],[type=checkbox],[type=radio])")) return;
  if (key === "Ctrl+z") {
    event.preventDefault();
    return figure.notes.edits.undo();
  }
  if (key !== "Escape" && target.closest("select,[type=radio]")) return;
  if (key === " " && target.closest("button,summary,a,input")) return;
  if (/^(Arrow|Home|End)/.test(key) && target.closest("input,[role=tablist],.scroll")) return;
  const does = towards(target, key) ?? deed(figure, key, event.shiftKey);
  if (!does) return;
  event.preventDefault();
  does();
}

/** Where arrows lead through many things of one kind, moves the focus to the nearest that way, if there is one. */
function towards(from, key) {
  const way = { ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1] }[key];
  if (!way || !from.others) return null;
  const place = (el) => [el.offsetLeft + el.offsetWidth / 2, el.offsetTop + el.offsetHeight / 2];
  const [x, y] = place(from);
  /** @param {any} el how far it is, or infinitely far if it is not that way */
  const far = (el) => {
    const [right, down] = [place(el)[0] - x, place(el)[1] - y];
    const ahead = right * way[0] + down * way[1];
    return ahead > 1 ? ahead + 4 * Math.abs(right * way[1] + down * way[0]) : Infinity;
  };
  const next = from.others.reduce((best, el) => (far(el) < far(best) ? el : best));
  return () => {
    if (far(next) === Infinity) return;
    from.tabIndex = -1;
    next.tabIndex = 0;
    next.focus();
  };
}

/**
 * @param {Figure} figure
 * @param {number} by 1 for the next faster fixed speed, or -1 for the next slower one
 */
function changeSpeed(figure, by) {
  const { playback, transport } = figure;
  const index = SPEEDS.indexOf(playback.speed ?? (stepName(figure) ? 2 : 0.1));
  transport.setSpeed(SPEEDS[clamp(index + by, 0, SPEEDS.length - 1)]);
  figure.status(tr("Speed {speed}", { speed: transport.speed.selectedOptions[0].text }));
}

/**
 * Selects an object of the picture if it can be selected, and otherwise gives it the focus.
 * @param {Figure} figure
 * @param {number} index
 */
function choose({ stage }, index) {
  const el = stage.hits.children[index];
  if (!el) return;
  const [target] = [...stage.hits.kept].find(([, kept]) => kept === el);
  if (!stage.pick(target)) el.focus();
}

function deed(figure, key, shift) {
  const by = (way) => () => (shift ? figure.transport.scrub(way) : figure.step(way > 0));
  const fixed = {
    " ": () => figure.transport.playOrNext(),
    ArrowLeft: by(-1),
    ArrowRight: by(1),
    Home: () => figure.transport.rewind(),
    End: () => figure.seek(figure.call("end")),
    "[": () => changeSpeed(figure, -1),
    "]": () => changeSpeed(figure, 1),
    "+": () => figure.stage.zoomBy(1 / 2),
    "-": () => figure.stage.zoomBy(2),
    0: () => figure.stage.zoomTo(1),
    ",": () => figure.transport.jump(-1),
    ".": () => figure.transport.jump(1),
  };
  if (key === "Escape" && figure.stage.drawing) return () => figure.stage.setDrawing(false);
  if (key === "Escape") return figure.guide.isFramed && (() => figure.guide.leave());
  if (key === "W") return figure.notes.why(figure.stage.pointed ?? figure.panel.chips.firstChild?.dataset.see)[0]?.pick;
  if (/^[1-9]$/.test(key)) return () => choose(figure, Number(key) - 1);
  const choice = acts(figure)[key];
  return fixed[key] ?? (choice && (() => figure.act(choice.action)));
}
