// The HTML and the mdBook block that embed a scenario.

import { escaped, literal, pageCode, quoted } from "../story/story-html.js";

/** @typedef {{ svg: string, width: number, height: number, alt: string }} Poster a static image of the run */
/** @typedef {{ caption?: string, params?: string, language?: string }} Choices `language` is a tag, and is absent for English. */

/* eslint-disable messages/no-bare-text -- These are styles and markup. */

/** The styles of a figure whose script has not loaded yet. crates/mdbook/src/before-script.css explains them. */
export const BEFORE_SCRIPT = [
  "@media screen and (scripting:enabled){",
  "bivalent-figure[bare]:not(:defined):has(>picture){display:grid;grid-template:auto minmax(var(--text,0),auto)/100%;",
  'font:14px/1.4 var(--bivalent-font,"Liberation Sans",Arial,system-ui,sans-serif);text-align:center;--row:34px;--lines:2.8em;',
  '&:is([params],[actions]){--more:calc(var(--row) + 24px);&[src*="panes="]{--time:0px}',
  '&:is([live-caption]:has(>[slot=caption]),[src*="scenario="]){--text:var(--lines)}}',
  "&>picture{padding-bottom:calc(4px + var(--time,var(--row)) + var(--more,0px))}",
  "&>[slot=instruction]{display:block;visibility:hidden}",
  "@media (pointer:coarse){--row:48px}",
  '@media (max-width:510px){&[actions]{--more:calc(2*var(--row))}&[params]{--more:calc(2*var(--row) + 24px)}&[params*=","]{--more:calc(3*var(--row) + 48px)}}',
  "@media (max-width:480px){--lines:4.2em}}}",
  "@media print{bivalent-figure:not(:defined,[hidden],:has(>[slot=steps])){display:block;break-inside:avoid}}",
].join("");

/** The screens that get the narrow image. */
const NARROW_SCREEN = "screen and (max-width:480px)";

/** @param {Record<string, string | number | undefined>} values an attribute without a value is left out */
const attributes = (values) =>
  Object.entries(values)
    .map(([name, value]) => (value ? ` ${name}="${escaped(String(value))}"` : ""))
    .join("");

/* eslint-enable messages/no-bare-text */

/** @param {Poster} poster */
function dataUrl({ svg }) {
  const bytes = Array.from(new TextEncoder().encode(svg), (byte) => String.fromCharCode(byte));
  return `data:image/svg+xml;base64,${btoa(bytes.join(""))}`;
}

/**
 * Returns the same `<picture>` as the mdBook preprocessor.
 * @param {Poster[]} posters the usual image, and the one for phones
 */
function pictureCode([wide, narrow]) {
  const source = attributes({ media: NARROW_SCREEN, width: narrow.width, height: narrow.height, srcset: dataUrl(narrow) });
  const style = "display:block;margin:auto;max-width:100%;object-fit:contain";
  const image = attributes({ width: wide.width, height: wide.height, style, alt: wide.alt, src: dataUrl(wide) });
  return `<picture slot="poster"><source${source}><img${image}></picture>`;
}

/**
 * Returns the HTML that shows a run, with the scenario's text in a comment.
 * @param {URL} base the site
 * @param {{ text: string, run: string }} scenario
 * @param {Poster[]} posters the usual image and the one for phones, or none
 * @param {Choices} choices
 */
export function elementCode(base, { text, run }, posters, { caption, params, language }) {
  // XML forbids two hyphens in a comment. An `&` stays, so that the first line can be pasted back.
  const comment = text.trim().replace(/[<>]|-(?=-)/g, (char) => `&#${char.charCodeAt(0)};`);
  const lines = [
    posters.length ? `<style>${BEFORE_SCRIPT}</style>` : "",
    `<bivalent-figure bare live-caption${attributes({ params, src: run, language })}>`,
    posters.length ? pictureCode(posters) : "",
    caption ? `<div slot="caption">${literal(caption)}</div>` : "",
    "</bivalent-figure>",
  ];
  // The text may have a blank line, which would end the `<div>` in Markdown.
  return `<!--\n${comment}\n-->\n${pageCode(base, ...lines.filter(Boolean))}`;
}

/**
 * Returns the mdBook block of a scenario.
 * @param {string} text
 * @param {Choices & { view?: string }} options
 */
export function bookBlock(text, options) {
  const fence = (text.match(/`{3,}/g) ?? []).reduce((longest, run) => (run.length < longest.length ? longest : `${run}\``), "```");
  const lines = Object.entries(options).flatMap(([key, value]) => (value ? [`${key} = ${quoted(value)}`] : []));
  return [`${fence}bivalent`, text.trim(), "bare", "live-caption", ...lines, fence].join("\n");
}
