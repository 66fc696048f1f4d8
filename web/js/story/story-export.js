// Writes a draft as a story, and as a story file.

import { namedIds, storyOf, withNames } from "./draft.js";
import { markdownOf } from "./markdown.js";
import { moment } from "./story-html.js";

/** @import { Question, Story } from "../../types/page.d.ts" */
/** @import { Draft, Shorten } from "./draft.js" */

/**
 * Returns the story with the names in every link.
 * @param {Draft} draft
 * @param {Shorten} [shorten]
 * @returns {Story}
 */
export function namedStory(draft, shorten) {
  const story = storyOf(draft, shorten);
  return { ...story, steps: story.steps.map((step) => ({ ...step, link: withNames(step.link, draft) })) };
}

/**
 * Writes a string or a list of strings in TOML, whose syntax for them is that of JSON.
 * @param {string | string[]} value
 * @returns {string}
 */
const toml = (value) => (Array.isArray(value) ? `[${value.map(toml).join(", ")}]` : JSON.stringify(value).replaceAll("\x7f", "\\u007f"));

/** @param {Question} question */
function questionLines({ feedback = [], ...question }) {
  const byAnswer = new Map(feedback.flatMap((text, at) => (text ? [[question.answers[at], text]] : [])));
  return [
    ...Object.entries(question).map(([name, value]) => `question.${name} = ${toml(value)}`),
    ...[...byAnswer].map(([answer, text]) => `question.feedback.${toml(answer)} = ${toml(text)}`),
  ];
}

/**
 * Returns the story file.
 * @param {Draft} draft
 * @param {string} messages the name of the PO file, which applies if the draft has a translation
 * @param {Shorten} shorten
 */
export function storyFile(draft, messages, shorten) {
  const { title, steps, verdicts, controls, language, translation } = storyOf(draft, shorten);
  const names = namedIds(draft).map(([id, name]) => `names.${id} = ${toml(name)}`);
  const lines = ["version = 2", "", "[[examples]]", `title = ${toml(title)}`, `link = ${toml(steps[0].link)}`, ...names];
  for (const [key, ids] of Object.entries({ verdicts, controls }))
    if (ids != null) lines.push(`${key} = ${toml(ids.split(/[\s,]+/).filter((id) => id && id !== "none"))}`);
  if (language) lines.push(`language = ${toml(language)}`);
  if (translation) lines.push(`messages = ${toml(messages)}`);
  const isMarkdown = steps.some(({ spans }) => spans);
  if (isMarkdown) lines.push("markdown = true");
  for (const [index, step] of steps.entries()) {
    const { link, view, highlight, caption, alt, question } = step;
    const { verdict } = draft.steps[index];
    lines.push("", "[[examples.steps]]");
    if (index > 0 && link !== steps[index - 1].link) lines.push(`link = ${toml(link)}`);
    lines.push(`at = ${toml(moment(step))}`);
    if (view) lines.push(`view = ${toml(view)}`);
    if (highlight.length) lines.push(`highlight = ${toml(highlight)}`);
    lines.push(`caption = ${toml(isMarkdown ? markdownOf(step) : caption)}`);
    if (alt) lines.push(`alt = ${toml(alt)}`);
    if (question) lines.push(...questionLines(question));
    if (verdict) lines.push(`expect.verdict.${verdict[0]} = ${toml(verdict[1])}`);
  }
  return `${lines.join("\n")}\n`;
}
