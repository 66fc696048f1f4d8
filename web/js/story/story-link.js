// The form of a story in a link: JSON, compressed with zlib and written in base64url. Shared links
// store this form, so it must stay readable.

import { compressed, decompressed } from "../figure/compression.js";
import { storyKeys } from "../figure/shell.js";
import { isTag, isTranslation } from "../language/translation.js";
import { Link } from "../link.js";
import { tr } from "../i18n.js";

/** @import { Question, Span, Step, Story } from "../../types/page.d.ts" */

/** In version 1, a step's link without `v` is read as `v=1`. */
const VERSION = 2;

/** The limits of a story in a link. The size is that of its JSON. docs/limits.md repeats them. */
const BYTES_MAX = 32 * 1024;
const STEPS_MAX = 50;

const tooLarge = () => tr("a story in a link may have at most {steps} steps and {size} KiB", { steps: STEPS_MAX, size: BYTES_MAX / 1024 });
const damaged = () => tr("its data is incomplete or damaged; ask for the link again");

/**
 * Returns the value of the fragment key `story`.
 * @param {Story} story
 * @returns {Promise<string>}
 * @throws {Error} if the story is too large
 */
export async function encodeStory({ title, verdicts, controls, language, translation, steps }) {
  const json = JSON.stringify({ v: VERSION, title, verdicts, controls, language, translation, steps });
  if (steps.length > STEPS_MAX || new Blob([json]).size > BYTES_MAX) throw new Error(tooLarge());
  return compressed(json, "deflate", " ");
}

/**
 * Returns the address that opens a story.
 * @param {Story} story
 * @param {URL | string} page the address of the diagram's page
 * @param {number} [step] the number of the step to show, from 1
 * @returns {Promise<string>}
 * @throws {Error} if the story is too large
 */
export const storyAddress = async (story, page, step = 1) => `${page}#${storyKeys({ data: await encodeStory(story), step })}`;

/**
 * Reads the value of the fragment key `story`, which anybody may have written.
 * @param {string} data
 * @returns {Promise<Story>}
 * @throws {Error} if the story is too large or invalid
 */
export async function decodeStory(data) {
  let json;
  try {
    json = await decompressed(data, BYTES_MAX);
  } catch (error) {
    throw new Error(damaged(), { cause: error });
  }
  if (json == null) throw new Error(tooLarge());
  const { v, title, verdicts, controls, language, translation, steps } = parsed(json) ?? {};
  if (v > VERSION) throw new Error(tr("it was made with a newer version of Bivalent"));
  if (![1, VERSION].includes(v) || !isText(title) || !Array.isArray(steps) || !steps.every(isStep)) throw new Error(damaged());
  if (![verdicts, controls].every(isOptionalText)) throw new Error(damaged());
  if ((language != null && !isTag(language)) || (translation != null && !isTranslation(translation))) throw new Error(damaged());
  if (steps.length > STEPS_MAX) throw new Error(tooLarge());
  const choice = { language: language ?? translation?.language, translation: translation ?? undefined };
  const migrated = v === 1 ? steps.map(storedStep) : steps;
  return { title, verdicts: verdicts ?? undefined, controls: controls ?? undefined, ...choice, steps: migrated };
}

/**
 * Returns a step that an earlier release has stored, in which a link without `v` has version 1.
 * @template {{ link: string }} T
 * @param {T} step
 * @returns {T}
 */
export const storedStep = (step) => ({ ...step, link: String(Link.stored(step.link)) });

/**
 * @param {string} json
 * @returns {any} null if the text is not JSON
 */
export function parsed(json) {
  try {
    return JSON.parse(json);
  } catch {
    return null;
  }
}

/** @param {unknown} value */
const isText = (value) => typeof value === "string";

/** @param {unknown} value */
const isTextList = (value) => Array.isArray(value) && value.every(isText);

/** @param {unknown} value */
const isOptionalText = (value) => value == null || isText(value);

/** @param {Question} question a value that may be anything but null */
function isQuestion({ text, answers, correct, feedback }) {
  if (!isText(text) || !isTextList(answers) || !answers.includes(correct)) return false;
  return feedback == null || (isTextList(feedback) && feedback.length === answers.length);
}

/** @param {Span | null} span a value that may be anything */
function isSpan(span) {
  if (!span) return false;
  const { text, em, strong, code, href } = span;
  return isText(text) && isOptionalText(href) && [em, strong, code].every((style) => style == null || typeof style === "boolean");
}

/** @param {Step | null} step a value that may be anything */
function isStep(step) {
  if (!step) return false;
  const { link, at, view, highlight, caption, spans, alt, question } = step;
  const hasParts = isText(link) && Number.isSafeInteger(at) && at >= 0 && isText(caption) && isTextList(highlight);
  const hasValidSpans = spans == null || (Array.isArray(spans) && spans.every(isSpan));
  return hasParts && hasValidSpans && [view, alt].every(isOptionalText) && (question == null || isQuestion(question));
}
