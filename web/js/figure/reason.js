// The plain answer to "Why?" about a figure's result: two sentences, a highlight and the test of the faults.

import { startFaultTest } from "./fault-test.js";
import { button, h, onEscape } from "./shell.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "./figure.js" */

/** The value of the link key `why` that opens this answer. */
const QUESTION = "result";

/**
 * Explains the result in place of the caption, until the reader closes the answer or moves the playhead.
 * A result with neither a plain answer nor a fault opens its formal check instead.
 * @param {Figure} figure
 * @param {boolean} [isLinked] true if a link asks for the answer, whose run must first be computed
 */
export function reason(figure, isLinked = false) {
  figure.asked?.close();
  figure.pause();
  if (!isLinked) {
    figure.stage.look(0);
    return void showAnswer(figure)?.focus({ preventScroll: true });
  }
  const waiting = new AbortController();
  const close = () => {
    waiting.abort();
    figure.setAnswer(null);
  };
  const answerOnceComputed = () => {
    if (figure.working || figure.playback.isSeeking) return;
    close();
    showAnswer(figure);
  };
  figure.setAnswer({ question: QUESTION, close });
  figure.addEventListener("report", answerOnceComputed, waiting);
}

/**
 * Returns the element with the answer, unless the formal check takes its place.
 * @param {Figure} figure
 * @returns {HTMLElement | undefined}
 */
function showAnswer(figure) {
  const { verdict } = figure.panel.headline;
  const answer = figure.call("reason");
  const [opened, moment] = [new AbortController(), figure.moment];
  const removals = startFaultTest(figure, opened.signal);
  if (!answer && !removals) return void (verdict && figure.panel.openVerdict(verdict));
  const close = () => {
    opened.abort();
    if (el.matches(":focus-within")) figure.panel.headline.why.focus({ preventScroll: true });
    el.remove();
    figure.setAnswer(null);
    figure.highlights.set("why", []);
  };
  const check = verdict ? button(tr("Show the formal check"), () => figure.panel.openVerdict(verdict)) : null;
  const el = h(
    "div.caption.causes.reason",
    { role: "group", "aria-label": tr("Why?"), tabIndex: -1, onkeydown: onEscape(close) },
    h("div.words", {}, h("p.serif", {}, answer?.text ?? figure.panel.headline.sentence.textContent), removals),
    h("div.steps", {}, check, button(tr("Close"), close)),
  );
  figure.stage.pin.append(el);
  figure.setAnswer({ question: QUESTION, close });
  figure.highlights.set(
    "why",
    (answer?.targets ?? []).map((target) => `focus:${target}`),
  );
  figure.addEventListener("move", () => figure.moment !== moment && close(), opened);
  return el;
}
