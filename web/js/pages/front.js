// The front page's figure: a picture that plays once, its sentence, a choice, a slider and a link to its page.

import { button, h, text } from "../figure/shell.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** @param {Figure} figure a figure that shows an example's opening */
export function showAsFront(figure) {
  const { root, stage, controls, entry } = figure;
  const frame = /** @type {HTMLElement} */ (root.querySelector(".plate"));
  const link = /** @type {HTMLAnchorElement} */ (document.querySelector(".begin"));
  const page = link.href;
  const rows = entry.controls.slice(0, 2).map((id) => controls.rows.find(({ spec }) => spec.id === id)?.el);
  const settings = h("div.controls", {}, ...rows);
  // A paused figure answers a change with the new outcome and its sentence.
  for (const type of ["input", "change"]) settings.addEventListener(type, () => figure.pause(), true);
  // The sentence has a fixed room here, so it can follow the slider during a drag.
  settings.addEventListener("pointerdown", () => (controls.down = false));
  frame.hidden = true;
  // The picture leaves `stage.pin`, which keeps the caption and any answer to "Show the causes".
  frame.before(h("div.front", {}, stage.area, h("div", {}, stage.pin, settings, h("p", {}, replayButton(figure), link))));
  figure.texts?.then(() => figure.notes && link.before(figure.notes.edits.button)).catch(() => {});
  // The diagram's page continues with the run that the reader sees here.
  figure.addEventListener("report", () => (link.href = figure.touched ? figure.address(figure.link(true)) : page));
  stage.measure();
}

/**
 * Makes the button that plays the run up to the moment on the screen. It plays once by itself, unless motion is reduced.
 * @param {Figure} figure
 */
function replayButton(figure) {
  const { guide, playback, replay } = figure;
  const toggle = () => (figure.playing || replay.isRunning ? figure.toggle() : replay.playToResult(Infinity));
  const el = button(tr("Replay"), toggle);
  figure.addEventListener("report", () => text(el, figure.playing ? tr("Pause") : replay.isRunning ? tr("Play") : tr("Replay")));
  const started = new AbortController();
  const startOnce = () => {
    // The guide has a step once the figure has reached the example's opening.
    if (!guide.step || playback.isSeeking || figure.working) return;
    started.abort();
    if (!figure.still && !figure.touched && !replay.isRunning && !figure.playing) replay.playToResult(Infinity, false);
  };
  figure.addEventListener("report", startOnce, started);
  return el;
}
