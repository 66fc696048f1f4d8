// Saves a story or a run as one HTML file that works offline. `bivalent story html` fills the same template,
// and crates/site/src/standalone.rs describes its fields.

import { compilerModule, showsText } from "../figure/scenario-text.js";
import { trusted } from "../figure/shell.js";
import { loadLanguage } from "../language/language.js";
import { asset } from "../site/addresses.js";
import { stepPictures } from "../story/pictures.js";
import { storyHtml, withParamWords } from "../story/story-html.js";
import { selectLanguage, tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Story } from "../story/story.js" */
/** @import { Progress } from "./controls.js" */

/**
 * @param {Figure} figure
 * @param {Story | undefined} shown the story to save; without one, the run is saved
 * @param {Progress} progress
 * @returns {Promise<Blob>}
 */
export async function offlineFile(figure, shown, progress) {
  const story = shown ?? storyOfRun(figure);
  const { id } = figure.entry;
  const title = story.title || figure.entry.title;
  const choice = story.language ? { language: story.language, translation: story.translation } : figure.language?.choice;
  const own = story.steps.some(({ link }) => showsText(link)) ? compilerModule(id) : id;
  const language = choice && (await loadLanguage(choice, own));
  // The file cannot fetch the site's messages, so they join the author's.
  const translation = language?.translation ?? undefined;
  const element = await illustratedElement(figure, { ...story, title, language: choice?.language, translation }, progress);
  await progress(tr("Loading the figure's code…"));
  // In a draft, all diagrams are in one module.
  const module = id in (await (await load("catalogue.json")).json()).weights ? own : "lab";
  const template = await (await load("standalone/template.txt")).text();
  selectLanguage(language);
  const [answers, translated] = [answerKey(story), choice ? translatedTemplate(template, choice.language) : template];
  /** @param {string} path */
  const read = (path) => load(path.replace("DIAGRAM", id).replace("MODULE", module));
  /** @type {Record<string, (path: string) => string | Promise<string>>} */
  const fields = {
    title: () => escaped(title),
    diagram: () => id,
    figure: () => element + answers,
    text: async (path) => escaped(await (await read(path)).text()),
    code: async (path) => (await (await read(path)).text()).replace(/<(?=\/script|!--)/g, "\\x3C"),
    data: async (path) => packed(await read(path)),
  };
  const parts = translated.split(/\{\{(.*?)\}\}/);
  /** @param {string} field */
  const fill = (field) => fields[field.split(" ")[0]](field.split(" ")[1]);
  const filled = await Promise.all(parts.map((part, index) => (index % 2 ? fill(part) : part)));
  await progress("");
  return new Blob(filled, { type: "text/html" });
}

/**
 * Returns a story whose only step is the figure's present picture, with its result as the caption.
 * @param {Figure} figure
 * @returns {Story}
 */
function storyOfRun(figure) {
  const { stage, moment, plain } = figure;
  const link = String(stage.panes.portable(new Link(plain)));
  const view = stage.view ? stage.tabs.idOf(stage.view) : undefined;
  const { title, sentence } = figure.report.headline;
  return { title: "", steps: [{ link, at: Math.round(moment), view, highlight: [], caption: sentence || title }] };
}

/**
 * Returns the template with a language, and with its footer in the selected language.
 * @param {string} template
 * @param {string} tag a valid language tag
 */
function translatedTemplate(template, tag) {
  // Two braces would start a field.
  const footer = escaped(tr("Made with Bivalent. Licence notices")).replaceAll("{", "&#123;");
  return template.replace(/(?<=<html lang=")en/, tag).replace(/(?<=<summary>)[^<]*/, () => footer);
}

/**
 * Returns the story's element, with a picture in each step for print and for readers without JavaScript.
 * @param {Figure} figure
 * @param {Story} story
 * @param {Progress} progress
 */
async function illustratedElement(figure, story, progress) {
  const markup = storyHtml(withParamWords(story, figure.entry), figure.base);
  const page = new DOMParser().parseFromString(trusted.createHTML(markup), "text/html");
  const items = page.querySelectorAll("[slot=steps]>li");
  for (const picture of stepPictures(figure, story.steps)) {
    await progress(tr("Drawing the steps…"));
    if (!picture) continue;
    const { index, canvas, alt } = picture;
    const image = Object.assign(page.createElement("img"), { src: canvas.toDataURL(), alt });
    items[index].insertBefore(image, items[index].querySelector("[data-question]"));
  }
  return page.querySelector("bivalent-figure")?.outerHTML ?? "";
}

/**
 * Returns the answers for a reader without JavaScript. Otherwise, the element prints them.
 * @param {Story} story
 */
function answerKey({ steps }) {
  const lines = steps.map(({ question }, index) =>
    question ? `<p>${escaped(tr("Answer to step {number}: {answer}", { number: index + 1, answer: question.correct }))}</p>` : "",
  );
  return `<noscript>${lines.join("")}</noscript>`;
}

/** @param {string} path */
async function load(path) {
  const response = await fetch(asset(path)).catch(() => null);
  if (!response?.ok) throw new Error(tr("the site's file {path} could not be loaded; check the connection, or reload the page", { path }));
  return response;
}

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/**
 * Returns a file compressed with gzip and written in Base64.
 * @param {Response} file
 */
async function packed(file) {
  const bytes = await new Response(file.body?.pipeThrough(new CompressionStream("gzip"))).arrayBuffer();
  return btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(""));
}
