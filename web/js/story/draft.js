// The story that the editor is working on. Each diagram has its own, which is stored as JSON.

import { markdownOf, parseCaption } from "./markdown.js";
import { parsed } from "./story-link.js";
import { tr } from "../i18n.js";

/** @import { Question, Step, Story } from "../../types/page.d.ts" */

/**
 * A question that may be incomplete. `correct` is an index into `answers`, and `feedback` is parallel to them.
 * @typedef {{ text: string, answers: string[], correct: number, feedback?: string[] }} DraftQuestion
 */

/**
 * A step whose link has no names. `objects` lists the target and the label of everything that can be
 * highlighted. `verdict` is the id and the status of the step's result, which the file expects.
 * @typedef {Omit<Step, "question" | "spans"> & { question?: DraftQuestion, objects: string[][], verdict?: string[] }} DraftStep
 */

/**
 * If `markdown` is true, the captions are inline Markdown. `nextCaption` is a typed caption that is not yet a step.
 * @typedef {Omit<Story, "steps"> & { names: Record<string, string>, markdown: boolean, steps: DraftStep[], nextCaption?: string }} Draft
 */

/** @returns {Draft} */
export const emptyDraft = () => ({ title: "", names: {}, markdown: true, steps: [] });

/**
 * Reads a stored draft. A missing or damaged one is empty.
 * @param {string} json
 * @returns {Draft}
 */
export function readDraft(json) {
  const draft = parsed(json);
  // The captions of a draft without the field `markdown` are plain text.
  return { ...emptyDraft(), markdown: !draft?.steps?.length, ...draft };
}

/**
 * Returns true if a stored draft has anything that its author has entered.
 * @param {string} json
 */
export function hasWork(json) {
  const { steps, title, names, nextCaption } = readDraft(json);
  return steps.length > 0 || [title, nextCaption, ...Object.values(names)].some((text) => text?.trim());
}

/**
 * Returns the value of a key in a link, or "".
 * @param {string} link
 * @param {string} name
 */
const valueIn = (link, name) => new URLSearchParams(link.split("?")[1]).get(name) ?? "";

/**
 * Returns a link without a key. The link is as a figure writes it, so the key is not the first.
 * @param {string} link
 * @param {string} name
 */
export const without = (link, name) => link.replace(new RegExp(`&${name}=[^&]*`), "");

/**
 * Returns the names in a link, by id.
 * @param {string} link
 * @returns {Record<string, string>}
 */
export const namesIn = (link) => Object.fromEntries([...valueIn(link, "names").matchAll(/([^,:]+):([^,]*)/g)].map((item) => item.slice(1)));

/**
 * Returns the ids that have a name, each with its name, in alphabetical order.
 * @param {Draft} draft
 */
export const namedIds = ({ names }) =>
  Object.entries(names)
    .map(([id, name]) => [id, name.trim()])
    .filter(([, name]) => name)
    .sort(([a], [b]) => (a < b ? -1 : 1));

/**
 * Returns the value of the link key `names`.
 * @param {Draft} draft
 */
const namesValue = (draft) =>
  namedIds(draft)
    .map((item) => item.join(":"))
    .join(",");

/**
 * Returns a link with the draft's names. The key is there even if it is empty, so that no other names apply.
 * @param {string} link
 * @param {Draft} draft
 */
export const withNames = (link, draft) =>
  `${without(link, "names")}${link.includes("?") ? "" : "?v=1"}&names=${encodeURIComponent(namesValue(draft))}`;

/**
 * Converts a story into a draft.
 * @param {Story} story
 * @returns {Draft}
 */
export function draftOf({ title, verdicts, controls, language, translation, steps }) {
  /** @param {Step} step @returns {DraftStep} */
  const convert = ({ question, spans, ...step }) => ({
    ...step,
    caption: markdownOf({ caption: step.caption, spans }),
    link: without(step.link, "names"),
    objects: [],
    question: question && { ...question, correct: question.answers.indexOf(question.correct) },
  });
  return { title, verdicts, controls, language, translation, names: namesIn(steps[0].link), markdown: true, steps: steps.map(convert) };
}

/**
 * Returns the first reason why the draft is not a complete story, or "".
 * @param {Draft} draft
 */
export function problemIn({ steps, names }) {
  if (!steps.length) return tr("The story has no step yet.");
  if (Object.values(names).some((name) => name.includes(","))) return tr("A name cannot contain a comma.");
  for (const [index, { caption, question }] of steps.entries()) {
    const number = index + 1;
    if (!caption.trim()) return tr("Step {number} needs a caption.", { number });
    if (!question) continue;
    if (!question.text.trim()) return tr("Step {number} needs the text of its question.", { number });
    if (new Set(question.answers.map(oneLine).filter(Boolean)).size < 2)
      return tr("Step {number} needs two different answers.", { number });
    if (!question.answers[question.correct]?.trim()) return tr("Step {number} needs a correct answer.", { number });
  }
  return "";
}

/** @param {string} text */
const oneLine = (text) => text.replace(/[^\S\u00a0\u2007\u202f]+/g, " ").trim();

/**
 * Converts a complete question, and leaves out its empty answers.
 * @param {DraftQuestion} question
 * @returns {Question}
 */
function questionOf({ text, answers, correct, feedback = [] }) {
  const kept = [...answers.keys()].filter((at) => oneLine(answers[at]));
  const texts = kept.map((at) => oneLine(feedback[at] ?? ""));
  return {
    text: oneLine(text),
    answers: kept.map((at) => oneLine(answers[at])),
    correct: oneLine(answers[correct]),
    feedback: texts.some(Boolean) ? texts : undefined,
  };
}

/**
 * Converts a complete draft into a story whose links have no names.
 * @param {Draft} draft
 * @returns {Story}
 */
export function storyOf(draft) {
  /** @type {Step[]} */
  const steps = draft.steps.map(({ link, at, view, highlight, caption, alt, question }) => ({
    link,
    at,
    view,
    highlight,
    ...(draft.markdown ? parseCaption(oneLine(caption)) : { caption: oneLine(caption) }),
    alt: oneLine(alt ?? "") || undefined,
    question: question && questionOf(question),
  }));
  // Steps that share a run are played one into the next. A later intervention does not change an earlier moment.
  for (let index = steps.length - 2; index >= 0; index--) {
    const [step, next] = [steps[index], steps[index + 1]];
    if (pastOf(step.link, step.at) === pastOf(next.link, step.at)) step.link = next.link;
  }
  const { verdicts, controls, language, translation } = draft;
  return { title: oneLine(draft.title) || tr("Untitled story"), verdicts, controls, language, translation, steps };
}

/**
 * Returns a text that is the same for two links whose runs are the same up to a time.
 * @param {string} link
 * @param {number} at microseconds
 */
function pastOf(link, at) {
  const past = valueIn(link, "ev")
    .split(",")
    .filter((item) => item && Math.round(Number(item.split("@")[1]) * 1e6) <= at);
  return `${["ev", "scenario", "notes"].reduce((rest, key) => without(rest, key), link).replace(/\?v=1$/, "")} ${past}`;
}
