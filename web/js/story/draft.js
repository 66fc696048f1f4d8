// The story that the editor is working on. It is kept in the browser's storage, one for each diagram.

import { parsed } from "./story-link.js";
import { stored } from "../figure/shell.js";

/** @import { Step } from "../../types/page.d.ts" */
/** @import { Story } from "./story.js" */

/**
 * A question that may be incomplete. `correct` is an index into `answers`.
 * @typedef {{ text: string, answers: string[], correct: number }} DraftQuestion
 */

/**
 * A step whose link has no names. `objects` lists the target and the label of everything that can be
 * highlighted. `verdict` is the id and the status of the step's result, which the file expects.
 * @typedef {Omit<Step, "question"> & { question?: DraftQuestion, objects: string[][], verdict?: string[] }} DraftStep
 */

/** @typedef {{ title: string, names: Record<string, string>, steps: DraftStep[] }} Draft */

/** @param {string} diagram */
const key = (diagram) => `bivalent-story-${diagram}`;

/** @returns {Draft} */
export const emptyDraft = () => ({ title: "", names: {}, steps: [] });

/**
 * @param {string} diagram
 * @returns {Draft}
 */
export const loadDraft = (diagram) => ({ ...emptyDraft(), ...parsed(stored.get(key(diagram)) ?? "") });

/**
 * @param {string} diagram
 * @param {Draft} draft
 * @returns {boolean} false if the browser did not store the draft
 */
export function saveDraft(diagram, draft) {
  const json = JSON.stringify(draft);
  stored.set(key(diagram), json);
  return stored.get(key(diagram)) === json;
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
export const namesValue = (draft) =>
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
export function draftOf({ title, steps }) {
  /** @param {Step} step @returns {DraftStep} */
  const convert = ({ question, ...step }) => ({
    ...step,
    link: without(step.link, "names"),
    objects: [],
    question: question && { ...question, correct: question.answers.indexOf(question.correct) },
  });
  return { title, names: namesIn(steps[0].link), steps: steps.map(convert) };
}

/**
 * Returns the first reason why the draft is not a complete story, or "".
 * @param {Draft} draft
 */
export function problemIn({ steps, names }) {
  if (!steps.length) return "The story has no step yet.";
  if (Object.values(names).some((name) => name.includes(","))) return "A name cannot contain a comma.";
  for (const [index, { caption, question }] of steps.entries()) {
    const step = `Step ${index + 1}`;
    if (!caption.trim()) return `${step} needs a caption.`;
    if (!question) continue;
    if (!question.text.trim()) return `${step} needs the text of its question.`;
    if (new Set(question.answers.map(oneLine).filter(Boolean)).size < 2) return `${step} needs two different answers.`;
    if (!question.answers[question.correct]?.trim()) return `${step} needs a correct answer.`;
  }
  return "";
}

/** @param {string} text */
const oneLine = (text) => text.replace(/\s+/g, " ").trim();

/**
 * Converts a complete draft into a story whose links have no names.
 * @param {Draft} draft
 * @returns {Story}
 */
export function storyOf(draft) {
  /** @type {Step[]} */
  const steps = draft.steps.map(({ link, at, view, highlight, caption, question }) => ({
    link,
    at,
    view,
    highlight,
    caption: oneLine(caption),
    question: question && {
      text: oneLine(question.text),
      answers: question.answers.map(oneLine).filter(Boolean),
      correct: oneLine(question.answers[question.correct]),
    },
  }));
  // Steps that share a run are played one into the next. A later intervention does not change an earlier moment.
  for (let index = steps.length - 2; index >= 0; index--) {
    const [step, next] = [steps[index], steps[index + 1]];
    if (pastOf(step.link, step.at) === pastOf(next.link, step.at)) step.link = next.link;
  }
  return { title: oneLine(draft.title) || "Untitled story", steps };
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
  return `${without(link, "ev").replace(/\?v=1$/, "")} ${past}`;
}
