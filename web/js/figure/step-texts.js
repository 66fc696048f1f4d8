// The texts of a guide's step as nodes, with their emphasis, links and formulas.

import { h } from "./dom.js";
import { FORMULAS, withFormulas } from "./formulas.js";
import { tr } from "../i18n.js";

/** @import { Question, Span, Step } from "../../types/page.d.ts" */

/** @param {Step} step */
export function captionOf(step) {
  const caption = new DocumentFragment();
  let offset = 0;
  for (const span of step.spans ?? [{ text: step.caption }]) {
    caption.append(styled(span, withFormulas(span.text, step[FORMULAS]?.caption, offset)));
    offset += span.text.length;
  }
  return caption;
}

/** @param {Step} step a step with a question */
export const questionOf = (step) => withFormulas(step.question?.text ?? "", step[FORMULAS]?.question);

/** @param {Step} step @param {string} answer */
export const answerOf = (step, answer) => withFormulas(answer, step[FORMULAS]?.answers[step.question?.answers.indexOf(answer) ?? 0]);

/**
 * Returns the reply to a prediction.
 * @param {Step} step a step with a question
 * @param {string} prediction the chosen answer, or ""
 * @param {string} tag the language of the author's feedback
 * @returns {{ isGood: boolean, words: (string | Node)[] }}
 */
export function outcomeOf(step, prediction, tag) {
  const { answers, correct, feedback } = /** @type {Question} */ (step.question);
  const isRight = prediction === correct;
  const isGood = isRight || !prediction;
  const verdict = isRight ? [tr("Your prediction was right.")] : tr("The answer is: {answer}.", { answer: answerOf(step, correct) });
  const chosen = isRight ? [] : [" ", ...tr("You chose “{answer}”.", { answer: answerOf(step, prediction) })];
  const reply = feedback?.[answers.indexOf(prediction)];
  return { isGood, words: [isGood ? "✓ " : "✕ ", ...verdict, reply ? h("span.feedback", { lang: tag }, ...chosen, ` ${reply}`) : ""] };
}

/**
 * Creates a part of a caption.
 * @param {Span} span a span whose link `showStory` has checked
 * @param {Node} text
 * @returns {Node}
 */
function styled(span, text) {
  const { href } = span;
  const content = ["code", "em", "strong"].reduce((inner, tag) => (span[tag] ? h(tag, {}, inner) : inner), text);
  if (!href) return content;
  // Only a link within the site may replace the page, and no link may replace the figure in its frame.
  const isLocal = window === top && href.startsWith(`${location.origin}/`);
  return h("a", isLocal ? { href } : { href, target: "_blank", rel: "noopener noreferrer" }, content);
}
