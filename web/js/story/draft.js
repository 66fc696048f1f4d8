// The story that the editor is working on. Each diagram has its own, which is stored as JSON.

import { markdownOf, parseCaption } from "./markdown.js";
import { parsed, storedStep } from "./story-link.js";
import { Link } from "../link.js";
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

/** @typedef {(link: string) => string} Shorten returns the shortest permalink of a link's run */

/** @returns {Draft} */
export const emptyDraft = () => ({ title: "", names: {}, markdown: true, steps: [] });

/**
 * Reads a stored draft. A missing or damaged one is empty.
 * @param {string} json
 * @returns {Draft}
 */
export function readDraft(json) {
  const draft = parsed(json);
  // A figure now writes `v` in every link, so a link without it comes from an earlier release.
  const steps = Array.isArray(draft?.steps) ? draft.steps.filter(Boolean).map(storedStep) : [];
  // The captions of a draft without the field `markdown` are plain text.
  return { ...emptyDraft(), markdown: !steps.length, ...draft, steps };
}

/**
 * Returns true if a stored draft has anything that its author has entered.
 * @param {string} json
 */
export function hasWork(json) {
  const { steps, title, names, nextCaption } = readDraft(json);
  return steps.length > 0 || [title, nextCaption, ...Object.values(names)].some((text) => text?.trim());
}

/** @param {string} link */
export const withoutNames = (link) => String(new Link(link).without("names"));

/** @param {string} id an id in the key `names`, which may be that of a summary's label */
const isLabel = (id) => /^[a-z]+(-[a-z]+)*$/.test(id) && id.length > 1;

/** The commas that separate two names, as in `items` in crates/drawing/figure/src/names.rs. */
const SEPARATOR = /,(?=\s*[\w-]*\s*:)/;

/**
 * Returns the names in a link, by id. An empty field of the editor has no effect, so a hidden label gets a space.
 * @param {string} link
 * @returns {Record<string, string>}
 */
export function namesIn(link) {
  const items = (new Link(link).get("names") ?? "").split(SEPARATOR).map((item) => /^([^:]+):(.*)/.exec(item));
  return Object.fromEntries(items.filter((item) => item !== null).map(([, id, name]) => [id, name || " "]));
}

/**
 * Returns the ids that have a name, each with its name, in alphabetical order.
 * @param {Draft} draft
 */
export const namedIds = ({ names }) =>
  Object.entries(names)
    .filter(([id, name]) => (isLabel(id) ? name : name.trim()))
    .map(([id, name]) => [id, name.trim()])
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
export const withNames = (link, draft) => String(new Link(link).with({ names: namesValue(draft) }));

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
    link: withoutNames(step.link),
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
  if (Object.entries(names).some(([id, name]) => !isLabel(id) && name.includes(","))) return tr("A name cannot contain a comma.");
  if (Object.values(names).some((name) => SEPARATOR.test(name))) return tr("A label cannot have a comma before a word and a colon.");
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
 * @param {Shorten} [shorten]
 * @returns {Story}
 */
export function storyOf(draft, shorten = (link) => link) {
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
  for (const step of steps) step.link = shorten(step.link);
  const { verdicts, controls, language, translation } = draft;
  return { title: oneLine(draft.title) || tr("Untitled story"), verdicts, controls, language, translation, steps };
}

/**
 * Returns a text that is the same for two links whose runs are the same up to a time.
 * @param {string} link
 * @param {number} at microseconds
 */
function pastOf(link, at) {
  const run = new Link(link);
  const past = (run.get("ev") ?? "").split(",").filter((item) => item && Math.round(Number(item.split("@")[1]) * 1e6) <= at);
  return `${run.without("ev", "scenario", "notes")} ${past}`;
}
