// The form of a story in a link: JSON, compressed with zlib and written in base64url. Shared links
// store this form, so it must stay readable.

import { compressed } from "../figure/compression.js";
import { storyKeys } from "../figure/shell.js";
import { isTag, isTranslation } from "../language/translation.js";
import { tr } from "../i18n.js";

/** @import { Question, Span, Step, Story } from "../../types/page.d.ts" */

const VERSION = 1;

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
    json = await unpacked(data);
  } catch (error) {
    throw new Error(damaged(), { cause: error });
  }
  if (json == null) throw new Error(tooLarge());
  const { v, title, verdicts, controls, language, translation, steps } = parsed(json) ?? {};
  if (v > VERSION) throw new Error(tr("it was made with a newer version of Bivalent"));
  if (v !== VERSION || !isText(title) || !Array.isArray(steps) || !steps.every(isStep)) throw new Error(damaged());
  if (![verdicts, controls].every(isOptionalText)) throw new Error(damaged());
  if ((language != null && !isTag(language)) || (translation != null && !isTranslation(translation))) throw new Error(damaged());
  if (steps.length > STEPS_MAX) throw new Error(tooLarge());
  const choice = { language: language ?? translation?.language, translation: translation ?? undefined };
  return { title, verdicts: verdicts ?? undefined, controls: controls ?? undefined, ...choice, steps };
}

/**
 * Decompresses data whose final `-` or `_` may be punctuation that a chat program has added to the link.
 * @param {string} data
 * @param {number} [spare] the number of characters that may still be dropped
 * @returns {Promise<string | null>} null if the text is too large
 */
const unpacked = (data, spare = 3) =>
  inflated(data).catch((error) => (spare && /[-_]$/.test(data) ? unpacked(data.slice(0, -1), spare - 1) : Promise.reject(error)));

/**
 * Decompresses a text, and stops as soon as it exceeds the limit.
 * @param {string} data
 * @returns {Promise<string | null>} null if the text is too large
 */
async function inflated(data) {
  if (data.length > 2 * BYTES_MAX) return null;
  const bytes = Uint8Array.from(atob(data.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
  const chunks = [];
  let size = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    chunks.push(chunk.value);
    size += chunk.value.length;
    if (size > BYTES_MAX) return reader.cancel().then(() => null);
  }
  return new Blob(chunks).text();
}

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
