// Writes a story as HTML and as an mdBook block. The HTML matches that of `bivalent story embed`.

import { Link } from "../link.js";

/** @import { Question, Schema, Span, Step, Story } from "../../types/page.d.ts" */

/** @type {Record<string, string>} */
const ENTITIES = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/**
 * Escapes a text for HTML. The text is put on one line, because a blank line would end HTML inside Markdown.
 * @param {string} text
 */
export const escaped = (text) => text.replace(/[^\S\u00a0\u2007\u202f]+/g, " ").replace(/[&<>"]/g, (char) => ENTITIES[char]);

/**
 * Escapes a text between tags, where MDX and its plugins also read their own syntax.
 * @param {string} text
 */
export const literal = (text) => escaped(text).replace(/[{}*_`[\]\\~$]/g, (char) => `&#${char.charCodeAt(0)};`);

/**
 * Returns the value of an option in an mdBook block.
 * @param {string} value
 */
export const quoted = (value) => `"${value.replace(/[^\S\u00a0\u2007\u202f]+/g, " ").replace(/["\\]/g, "\\$&")}"`;

/** @param {[string, string | undefined][]} pairs the names and values; an empty value is left out */
const attributes = (pairs) => pairs.map(([name, value]) => (value ? ` ${name}="${escaped(value)}"` : "")).join("");

/**
 * Returns JSON that survives as an attribute, whose white space `escaped` collapses, and in which a template engine
 * would read `{{`, `{%` and `{#`.
 * @param {unknown} value
 */
const attributeJson = (value) =>
  JSON.stringify(value).replace(/[^\S ]|(?<= ) |(?<=\{)[{%#]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** @param {Step} step */
export const moment = ({ at }) => `${(at / 1e6).toFixed(6).replace(/\.?0+$/, "")}s`;

/**
 * Returns the value of the key `names` in a link, or "".
 * @param {string} link
 */
const namesOf = (link) => new Link(link).get("names") ?? "";

/**
 * Returns true if an address leads to a web page or an email. A story from a link may hold any address.
 * @param {string} href
 */
function isSafe(href) {
  try {
    return ["http:", "https:", "mailto:"].includes(new URL(href, "https://example.org/").protocol);
  } catch {
    return false;
  }
}

/** @param {Span} span */
function spanHtml({ text, em, strong, code, href }) {
  let html = literal(text);
  for (const [tag, applies] of Object.entries({ code, em, strong })) if (applies) html = `<${tag}>${html}</${tag}>`;
  return href && isSafe(href) ? `<a href="${escaped(href)}">${html}</a>` : html;
}

/** @param {Question} question */
function questionHtml({ text, answers, correct, feedback }) {
  const items = answers.map((answer, at) => {
    const mark = at === answers.indexOf(correct) ? " data-correct" : "";
    return `<li${mark}${attributes([["data-feedback", feedback?.[at]]])}>${literal(answer)}</li>`;
  });
  return `<p data-question>${literal(text)}</p><ul>${items.join("")}</ul>`;
}

/**
 * Returns a story whose controls are words of the attribute `params`, in which a slider name may hide a parameter's key.
 * @param {Story} story
 * @param {Pick<Schema, "slider_names">} schema
 * @returns {Story}
 */
export function withParamWords(story, { slider_names: names }) {
  /** @param {string} key */
  const word = (key) => {
    const isHidden = Object.hasOwn(names, key) && !names[key].includes(key);
    return (isHidden && Object.keys(names).find((name) => names[name].includes(key))) || key;
  };
  return { ...story, controls: story.controls?.replace(/[^\s,]+/g, word) };
}

/**
 * Returns the attributes that select a story's verdicts and controls. An attribute without a value is to be left out.
 * @param {Story} story
 * @returns {[string, string | undefined][]}
 */
export const partAttributes = ({ verdicts, controls }) => [
  ["verdicts", verdicts === "" ? "none" : verdicts],
  ["params", controls === "" ? "none" : controls],
];

/**
 * Returns the element's link, its other attributes and the lines of its list of steps.
 * @param {Story} story
 * @param {number} start the number of the step to open with
 */
function partsOf(story, start) {
  const { steps, language, translation } = story;
  // Names that all steps share become one attribute.
  const names = steps.every(({ link }) => namesOf(link) === namesOf(steps[0].link)) ? namesOf(steps[0].link) : null;
  const links = steps.map(({ link }) => (names == null ? link : String(new Link(link).without("names"))));
  const items = steps.map((step, index) => {
    const data = attributes([
      ["data-t", moment(step)],
      ["data-src", index > 0 && links[index] !== links[index - 1] ? links[index] : ""],
      ["data-view", step.view],
      ["data-highlight", step.highlight.join(" ")],
      ["data-alt", step.alt],
    ]);
    const caption = step.spans?.length ? step.spans.map(spanHtml).join("") : literal(step.caption);
    return `<li${data}>${caption}${step.question ? questionHtml(step.question) : ""}</li>`;
  });
  /** @type {[string, string | undefined][]} */
  const options = [["names", names ?? ""], ...partAttributes(story), ["language", language]];
  const startTag = `<ol slot="steps"${attributes([["data-translation", translation && attributeJson(translation)]])}>`;
  return { src: links[0] + (start > 1 ? `#step=${start}` : ""), options, list: [startTag, ...items, "</ol>"] };
}

/**
 * Returns the element's markup with its script. Markdown does not know the element, and would take it apart outside a `<div>`.
 * @param {URL} base the site
 * @param {...string} lines lines that are not blank
 */
export const pageCode = (base, ...lines) =>
  ["<div>", `<script type="module" src="${new URL("bivalent.js", base)}"></script>`, ...lines, "</div>"].join("\n");

/**
 * Returns the HTML that shows a story in another page.
 * @param {Story} story
 * @param {URL} base the site
 * @param {number} [start] the number of the step to open with
 */
export function storyHtml(story, base, start = 1) {
  const { src, options, list } = partsOf(story, start);
  return pageCode(
    base,
    `<bivalent-figure${attributes([["src", src], ...options])} compact="">`,
    `<span slot="caption">${literal(story.title)}</span>`,
    ...list,
    "</bivalent-figure>",
  );
}

/**
 * Returns the code block that shows a story in an mdBook.
 * @param {Story} story
 * @param {number} start the number of the step to open with
 */
export function storyBlock(story, start) {
  const { src, options, list } = partsOf(story, start);
  /** @param {string} value */
  const lines = [...options, ["caption", story.title]].flatMap(([key, value]) => (value ? [`${key} = ${quoted(value)}`] : []));
  return ["```bivalent", src, ...lines, "compact", ...list, "```"].join("\n");
}
