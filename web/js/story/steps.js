// Reads the steps of a story from an author's HTML. docs/stories.md describes the markup.

import { readText, STYLES, textOf } from "./step-text.js";
import { FORMULAS } from "../figure/formulas.js";
import { tr } from "../i18n.js";

/** @import { Question, Step } from "../../types/page.d.ts" */

/** The microseconds in each unit of `data-t`. A bare number is a number of seconds, or of steps. */
const MICROSECONDS = new Map([
  ["", 1e6],
  ["s", 1e6],
  ["ms", 1e3],
  ["us", 1],
  ["min", 60e6],
]);

const QUESTION = "[data-question]";

/** Our attributes, each with the names that an author may write by mistake, without `data-`. */
const LOOKALIKES = {
  "data-t": /^(t|at|time|moment)$/,
  "data-src": /^(s[rc]{2}|link|run)$/,
  "data-view": /^v[ie]{2}ws?$/,
  "data-highlight": /^h\w*l\w*g\w*$|^hilite$/,
  "data-alt": /^alt-?(te?xt)?$/,
  "data-feedback": /^fe\w*-?ba\w*$/,
};

/**
 * Reads one step from each element.
 * @param {Iterable<Element>} elements
 * @param {string} firstLink the run of the steps before the first `data-src`
 * @returns {Step[]}
 * @throws {Error} if a step is invalid; the message names the step
 */
export function readSteps(elements, firstLink) {
  let link = firstLink;
  return [...elements].map((el, index) => {
    link = el.getAttribute("data-src") ?? link;
    try {
      return {
        link,
        at: readTime(el),
        view: el.getAttribute("data-view") ?? undefined,
        highlight: el.getAttribute("data-highlight")?.match(/\S+/g) ?? [],
        ...readCaption(el),
        alt: el
          .getAttribute("data-alt")
          ?.match(/[^ \t\r\n\f]+/g)
          ?.join(" "),
        question: readQuestion(el),
      };
    } catch (error) {
      throw new Error(tr("step {number}: {reason}", { number: index + 1, reason: error.message }), { cause: error });
    }
  });
}

/**
 * @param {Element} step
 * @returns {number} microseconds
 * @throws {Error} if the time is invalid
 */
function readTime(step) {
  const value = step.getAttribute("data-t") ?? "0";
  const [, number, unit] = /^\s*(\d+\.?\d*|\.\d+)\s*([a-z]*)\s*$/.exec(value) ?? [];
  const factor = MICROSECONDS.get(unit);
  if (!factor) throw new Error(tr('data-t="{value}" is not a time such as 1.5s or 200ms', { value }));
  return Math.round(Number(number) * factor);
}

/**
 * Finds the mistakes in a step's markup that do not prevent the step.
 * @param {Element} step
 * @returns {string[]}
 */
export function markupMistakes(step) {
  const mistakes = [step, ...answersOf(step.querySelector(QUESTION))].flatMap(attributeMistakes);
  const questions = step.querySelectorAll(QUESTION);
  if (questions.length > 1) mistakes.push(tr("A step can have only one question."));
  if (questions.length) return mistakes;
  if (step.querySelector("[data-correct]")) mistakes.push(tr("The answers must follow an element with the attribute data-question."));
  if (!textOf(step)) mistakes.push(tr("The step has no caption."));
  return mistakes;
}

/**
 * Finds the attributes that resemble one of ours. Other attributes may belong to the host page's framework.
 * @param {Element} el
 * @returns {string[]}
 */
export function attributeMistakes(el) {
  return el.getAttributeNames().flatMap((name) => {
    // An element of the page's prose, such as an image, may need the names without the prefix.
    if (!name.startsWith("data-") && !el.matches("li")) return [];
    const [meant = name] = Object.entries(LOOKALIKES).find(([, pattern]) => pattern.test(name.replace(/^data[-_]?/, ""))) ?? [];
    return meant === name || el.hasAttribute(meant)
      ? []
      : [tr("The attribute {name} is unknown. Write {intended}.", { name, intended: meant })];
  });
}

/**
 * Returns a step's caption, and the formulas of all its texts.
 * @param {Element} step
 */
function readCaption(step) {
  const { text, spans, formulas: caption } = readText(step, `${QUESTION},${QUESTION}+:is(ul,ol)`);
  const isPlain = spans.every((span) => STYLES.every((key) => !span[key]));
  const asked = step.querySelector(QUESTION);
  const [question = [], ...answers] = asked ? [asked, ...answersOf(asked)].map((el) => readText(el).formulas) : [];
  return { caption: text, spans: isPlain ? undefined : spans, [FORMULAS]: { caption, question, answers } };
}

/** @param {Element | null} question */
function answersOf(question) {
  const list = question?.nextElementSibling;
  return list?.matches("ul,ol") ? [...list.querySelectorAll(":scope>li")] : [];
}

/**
 * @param {Element} step
 * @returns {Question | undefined}
 */
function readQuestion(step) {
  const question = step.querySelector(QUESTION);
  if (!question) return undefined;
  const answers = answersOf(question);
  const correct = answers.filter((answer) => answer.hasAttribute("data-correct"));
  if (answers.length < 2) throw new Error(tr("a question must be followed by a list of at least two answers"));
  if (correct.length !== 1) throw new Error(tr("exactly one answer must have the attribute data-correct"));
  const feedback = answers.map((answer) => answer.getAttribute("data-feedback")?.trim() ?? "");
  return {
    text: textOf(question),
    answers: answers.map(textOf),
    correct: textOf(correct[0]),
    feedback: feedback.some(Boolean) ? feedback : undefined,
  };
}
