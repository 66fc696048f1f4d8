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
        at: readTime(el.getAttribute("data-t") ?? "0"),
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
 * @param {string} text
 * @returns {number} microseconds
 */
function readTime(text) {
  const [, number, unit] = /^\s*(\d+\.?\d*|\.\d+)\s*([a-z]*)\s*$/.exec(text) ?? [];
  const factor = MICROSECONDS.get(unit);
  if (!factor) throw new Error(`data-t="${text}" is not a time such as 1.5s or 200ms`);
  return Math.round(Number(number) * factor);
}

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
