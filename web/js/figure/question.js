// The question of a narrated run: asked before the run answers it, and told whether the reader was right.

import { button, show, text } from "./shell.js";

/** @import { Guide } from "./guide.js" */

/** Has a guide ask, and tell, at each of its steps. @param {Guide} guide */
export function asks(guide) {
  guide.asks = () => {
    ask(guide);
    tell(guide);
  };
  guide.asks();
}

/** Offers the answers, where the reader is asked. @param {Guide} guide */
function ask(guide) {
  const { question } = guide;
  const now = question?.step === guide.step && guide.chosen == null;
  for (const el of [guide.asked, guide.answers]) show(el, now);
  for (const el of [guide.back, guide.on, guide.skip]) show(el, !now);
  if (!now || !question) return;
  const { words, answers } = question;
  const choices = answers.map(([label], at) => button(label, () => predict(guide, at)));
  text(guide.asked, words);
  guide.answers.replaceChildren(
    ...choices,
    button("Show me", () => predict(guide, -1)),
  );
  guide.answers.setAttribute("aria-label", words);
}

/** Takes a prediction, and has the run answer it. */
function predict(guide, at) {
  guide.chosen = at;
  ask(guide);
  text(guide.words, "Let us see.");
  guide.next();
}

/** Says whether the prediction was right, once the run has shown it. @param {Guide} guide */
function tell(guide) {
  const { question, chosen } = guide;
  const told = question && chosen != null && chosen >= 0 && guide.step === question.step + 1;
  show(guide.outcome, Boolean(told));
  if (!told) return;
  const [asked, until] = [0, 1].map((on) => guide.steps[question.step + on]?.at ?? Infinity);
  const lines = guide.figure.voice.feed.filter(({ at }) => at > asked && at <= until);
  const right = question.answers.findIndex(([, pattern]) => lines.some(({ words }) => words.includes(pattern)));
  const said = question.answers[chosen][0];
  const good = right === chosen;
  guide.outcome.classList.toggle("good", good);
  const answer = right < 0 ? "" : ` The run says: ${question.answers[right][0]}.`;
  text(guide.outcome, good ? `✓ You predicted it: ${said}.` : `✕ You said: ${said}.${answer}`);
}
