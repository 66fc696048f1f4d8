// The controls of a bare figure: a plain time slider, and action buttons that stay in place. css/bare.css hides the rest.

import { namedActions } from "./actions.js";
import { wordsOf } from "./attributes.js";
import { make } from "./markup.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** The number of steps of the time slider. */
const STEPS = 200;

/** @param {Figure} figure */
export function makeBare(figure) {
  selectLanguage(figure.language);
  // A letter would perform an action that the author has not named.
  figure.enableShortcuts(false);
  addTimeSlider(figure);
  addActions(figure);
}

/**
 * Adds a slider that spans the cycle. It moves evenly during playback, so that idle time takes no room on it.
 * @param {Figure} figure
 */
function addTimeSlider(figure) {
  const { playback, transport, host } = figure;
  const range = make("input", { type: "range", min: 0, max: STEPS, value: 0 });
  range.addEventListener("input", () => {
    figure.pause();
    figure.seek(Math.round(playback.pace.timeAfter((playback.pace.duration * range.value) / STEPS)));
  });
  const follow = () => {
    if (!wordsOf(host, "transport")?.length) return;
    const { pace, moment } = playback;
    // Several positions may round to the same time, and the keyboard must get past them.
    const isExact = Math.round(pace.timeAfter((pace.duration * range.value) / STEPS)) === moment;
    if (!isExact) range.value = (STEPS * pace.elapsedAt(moment)) / (pace.duration || 1);
    range.style.setProperty("--part", range.value / STEPS);
    if (!figure.playing || !range.ariaValueText) range.ariaValueText = figure.says(moment);
  };
  for (const type of ["move", "report"]) figure.addEventListener(type, follow);
  transport.play.after(make("label", { className: "progress" }, tr("Time"), range));
}

/**
 * Adds the buttons of the attribute `actions`. A run offers an action only at some times, but a button that came and
 * went in each cycle would be hard to hit. It therefore stays, and first moves the playhead to such a time.
 * @param {Figure} figure
 */
function addActions(figure) {
  const el = make("div", { className: "acts" });
  const offered = () => namedActions(figure, wordsOf(figure.host, "actions") ?? []);
  /** @param {string} label @param {string} code @param {number} time a time at which the run offers the action */
  const offer = (label, code, time) => ({
    textContent: label,
    onclick: () => {
      const find = () => offered().find(({ action }) => action.code === code);
      if (!find()) {
        figure.seek(time);
        figure.loop.catchUp();
      }
      const choice = find();
      if (choice) figure.act(choice.action);
    },
  });
  figure.addEventListener("cycle", () => {
    const { pace } = figure.playback;
    const offers = new Map();
    // The later time wins, at which the reader has seen more of the scene.
    for (const share of wordsOf(figure.host, "actions")?.length ? [0, 0.25, 0.5, 0.75, 1] : []) {
      const time = Math.round(pace.timeAfter(share * pace.duration));
      for (const { label, action } of figure.cycle?.readAt(offered, time) ?? []) offers.set(action.code, offer(label, action.code, time));
    }
    // The buttons are reused, so that one keeps the focus.
    [...offers.values()].forEach((props, at) =>
      Object.assign(el.children[at] ?? el.appendChild(make("button", { type: "button" })), props),
    );
    for (const unused of [...el.children].slice(offers.size)) unused.remove();
  });
  figure.stage.acts.before(el);
}
