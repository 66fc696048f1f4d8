// Reads the steps of a story from an author's HTML. docs/stories.md describes the markup.

/** @import { Question, Step } from "../../types/page.d.ts" */

/** The microseconds in each unit of `data-t`. A bare number is a number of seconds, or of steps. */
const MICROSECONDS = new Map([
  ["", 1e6],
  ["s", 1e6],
  ["ms", 1e3],
  ["us", 1],
  ["min", 60e6],
]);

/**
 * Reads one step from each element.
 * @param {Iterable<Element>} elements
 * @param {string} firstLink the run of the steps before the first `data-src`
 * @param {(step: Element) => number} [timeOf] returns a step's time in microseconds, or NaN
 * @returns {Step[]}
 * @throws {Error} if a step is invalid; the message names the step
 */
export function readSteps(elements, firstLink, timeOf = readTime) {
  let link = firstLink;
  return [...elements].map((el, index) => {
    link = el.getAttribute("data-src") ?? link;
    try {
      const at = timeOf(el);
      if (Number.isNaN(at)) throw invalidTime(el);
      return {
        link,
        at,
        view: el.getAttribute("data-view") ?? undefined,
        highlight: el.getAttribute("data-highlight")?.match(/\S+/g) ?? [],
        caption: readCaption(el),
        question: readQuestion(el),
      };
    } catch (error) {
      throw new Error(`step ${index + 1}: ${error.message}`, { cause: error });
    }
  });
}

/**
 * @param {Element} step
 * @returns {number} microseconds, or NaN if the time is invalid
 */
function readTime(step) {
  const [, number, unit] = /^\s*(\d+\.?\d*|\.\d+)\s*([a-z]*)\s*$/.exec(step.getAttribute("data-t") ?? "0") ?? [];
  return Math.round(Number(number) * (MICROSECONDS.get(unit) ?? NaN));
}

/**
 * Reads the time of a step in a page's prose. As in version 0.1.0, any text may follow the number.
 * @param {Element} step
 * @returns {number} microseconds, or NaN if the time does not start with a number
 */
export function readProseTime(step) {
  const text = step.getAttribute("data-t") ?? "0";
  return readTime(step) || Math.max(0, Math.round(parseFloat(text) * (text.endsWith("ms") ? 1e3 : 1e6)));
}

/** @param {Element} step */
export const invalidTime = (step) => new Error(`data-t="${step.getAttribute("data-t")}" is not a time such as 1.5s or 200ms`);

/** @param {Node} node */
const textOf = (node) => (node.textContent ?? "").replace(/\s+/g, " ").trim();

/** @param {Element} step */
function readCaption(step) {
  // An inert document does not load the images of the copy.
  const copy = document.implementation.createHTMLDocument().importNode(step, true);
  for (const el of copy.querySelectorAll("[data-question], [data-question] + :is(ul, ol)")) el.remove();
  return textOf(copy);
}

/**
 * @param {Element} step
 * @returns {Question | undefined}
 */
function readQuestion(step) {
  const question = step.querySelector("[data-question]");
  if (!question) return undefined;
  const answers = [...step.querySelectorAll("[data-question] + :is(ul, ol) > li")];
  const correct = answers.filter((answer) => answer.hasAttribute("data-correct"));
  if (answers.length < 2) throw new Error("a question must be followed by a list of at least two answers");
  if (correct.length !== 1) throw new Error("exactly one answer must have the attribute data-correct");
  return { text: textOf(question), answers: answers.map(textOf), correct: textOf(correct[0]) };
}
