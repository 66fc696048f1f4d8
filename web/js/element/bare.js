// The controls of a bare figure: a plain time slider, and action buttons that stay in place. css/bare.css hides the rest.

import { namedActions } from "./actions.js";
import { wordsOf } from "./attributes.js";
import { make } from "./markup.js";
import { addTimeSlider } from "./time-slider.js";
import { selectLanguage } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** @param {Figure} figure */
export function makeBare(figure) {
  selectLanguage(figure.language);
  // A letter would perform an action that the author has not named.
  figure.enableShortcuts(false);
  addTimeSlider(figure);
  addActions(figure);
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
