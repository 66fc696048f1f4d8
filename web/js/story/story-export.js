// Writes a draft as a link, as HTML and as a story file. The HTML matches that of `bivalent story embed`.

import { namedIds, namesValue, storyOf, withNames } from "./draft.js";
import { encodeStory } from "./story-link.js";

/** @import { Question, Step } from "../../types/page.d.ts" */
/** @import { Draft } from "./draft.js" */
/** @import { Story } from "./story.js" */

/**
 * Returns the story with the names in every link.
 * @param {Draft} draft
 * @returns {Story}
 */
export function namedStory(draft) {
  const { title, steps } = storyOf(draft);
  return { title, steps: steps.map((step) => ({ ...step, link: withNames(step.link, draft) })) };
}

/**
 * Returns the address that opens the story on the diagram's page.
 * @param {Draft} draft
 * @param {URL} page
 * @returns {Promise<string>}
 * @throws {Error} if the story is too large for a link
 */
export const storyAddress = async (draft, page) => `${page}#story=${await encodeStory(namedStory(draft))}`;

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** @param {string} name @param {string | undefined} value */
const attribute = (name, value) => (value ? ` ${name}="${escaped(value)}"` : "");

/** @param {Step} step */
const moment = ({ at }) => `${(at / 1e6).toFixed(6).replace(/\.?0+$/, "")}s`;

/** @param {Question} question */
function questionHtml({ text, answers, correct }) {
  const items = answers.map((answer) => `<li${answer === correct ? " data-correct" : ""}>${escaped(answer)}</li>`);
  return `<p data-question>${escaped(text)}</p><ul>${items.join("")}</ul>`;
}

/**
 * Returns the HTML that shows the story in another page.
 * @param {Draft} draft
 * @param {URL} base the site
 */
export function storyHtml(draft, base) {
  const { title, steps } = storyOf(draft);
  const items = steps.map((step, index) => {
    const attributes = [
      attribute("data-t", moment(step)),
      attribute("data-src", index > 0 && step.link !== steps[index - 1].link ? step.link : ""),
      attribute("data-view", step.view),
      attribute("data-highlight", step.highlight.join(" ")),
    ];
    return `<li${attributes.join("")}>${escaped(step.caption)}${step.question ? questionHtml(step.question) : ""}</li>`;
  });
  return [
    "<div>",
    `<script type="module" src="${new URL("bivalent.js", base)}"></script>`,
    `<bivalent-figure${attribute("src", steps[0].link)}${attribute("names", namesValue(draft))}>`,
    `<span slot="caption">${escaped(title)}</span>`,
    '<ol slot="steps">',
    ...items,
    "</ol>",
    "</bivalent-figure>",
    "</div>",
  ].join("\n");
}

/**
 * Writes a string or a list of strings in TOML, whose syntax for them is that of JSON.
 * @param {string | string[]} value
 * @returns {string}
 */
const toml = (value) => (Array.isArray(value) ? `[${value.map(toml).join(", ")}]` : JSON.stringify(value).replaceAll("\x7f", "\\u007f"));

/**
 * Returns the story file.
 * @param {Draft} draft
 */
export function storyFile(draft) {
  const { title, steps } = storyOf(draft);
  const names = namedIds(draft).map(([id, name]) => `names.${id} = ${toml(name)}`);
  const lines = ["[[examples]]", `title = ${toml(title)}`, `link = ${toml(steps[0].link)}`, ...names];
  for (const [index, step] of steps.entries()) {
    const { link, view, highlight, caption, question } = step;
    const { verdict } = draft.steps[index];
    lines.push("", "[[examples.steps]]");
    if (index > 0 && link !== steps[index - 1].link) lines.push(`link = ${toml(link)}`);
    lines.push(`at = ${toml(moment(step))}`);
    if (view) lines.push(`view = ${toml(view)}`);
    if (highlight.length) lines.push(`highlight = ${toml(highlight)}`);
    lines.push(`caption = ${toml(caption)}`);
    for (const [name, value] of Object.entries(question ?? {})) lines.push(`question.${name} = ${toml(value)}`);
    if (verdict) lines.push(`expect.verdict.${verdict[0]} = ${toml(verdict[1])}`);
  }
  return `${lines.join("\n")}\n`;
}
