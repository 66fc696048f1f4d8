// A MyST plugin. The directive {bivalent} is a figure: live on the web, and a static image in
// exports. The command `bivalent` draws the images. docs/books.md describes the directive.

import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";

/** The attributes of <bivalent-figure> that take text, and those that are on or off. */
const TEXTS = ["against", "theme", "reveal", "view", "verdicts", "params", "transport", "actions", "clock", "steps", "names"];
const SWITCHES = ["autoplay", "controls"];

/** The folder for generated files, in the project's folder. */
const OUTPUT = resolve("_build", "bivalent");

const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: "\u00a0" };
const TOKEN = /<!--[^]*?-->|<(\/?)([a-z][^\s/>]*)((?:"[^"]*"|'[^']*'|[^'">])*)>|([^<]+|<)/gi;
const ATTRIBUTE = /([^\s=/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+)))?/g;

/**
 * @typedef {{ text: string, correct?: boolean }} Text
 * @typedef {{ data: Record<string, string>, caption: Text, question?: Text, answers: Text[], alt?: string }} Step
 */

/** @param {string} html */
function decode(html) {
  const character = (whole, name) => (name[0] === "#" ? String.fromCodePoint(Number(`0${name.slice(1)}`)) : (ENTITIES[name] ?? whole));
  return html.replace(/&(#\d{1,6}|#x[\da-f]{1,5}|\w+);/gi, character);
}

/** @param {string} html the part of a tag after its name @returns {Record<string, string>} */
const attributesOf = (html) =>
  Object.fromEntries([...html.matchAll(ATTRIBUTE)].map(([, key, a, b, c]) => [key, decode(a ?? b ?? c ?? "")]));

/** @param {Text} part */
const words = ({ text }) => text.replace(/[ \t\r\n]+/g, " ").trim();

/**
 * Reads the steps of an `<ol slot="steps">`.
 * @param {string} html
 * @returns {Step[]}
 */
function readSteps(html) {
  const steps = [];
  let [target, inAnswers] = [null, false];
  for (const [, closing, name, rest, text] of html.matchAll(TOKEN)) {
    const [tag, step, data] = [`${closing}${name}`.toLowerCase(), steps.at(-1), attributesOf(rest ?? "")];
    if (text && target) target.text += decode(text);
    else if (tag === "li" && !inAnswers) steps.push({ data, caption: (target = { text: "" }), answers: [] });
    else if (!step) continue;
    else if (tag === "li") step.answers.push((target = { text: "", correct: "data-correct" in data }));
    else if (tag === "p" && "data-question" in data) target = step.question = { text: "" };
    else if (tag === "ul") [target, inAnswers] = [null, true];
    else if (tag === "/ul" || (tag === "/p" && !inAnswers)) [target, inAnswers] = [step.caption, false];
    else if (tag === "img") step.alt = data.alt;
    else if ((tag === "br" || tag === "p") && target) target.text += " ";
  }
  if (!steps.length) throw new Error("the list of steps has no <li>");
  steps.forEach(checkStep);
  return steps;
}

/** Checks the parts of a step that do not reach the command. @param {Step} step @param {number} index */
function checkStep({ data, question, answers }, index) {
  const unknown = Object.keys(data).find((key) => /^data-(?!(t|src|view|highlight)$)/.test(key));
  if (unknown) throw new Error(`step ${index + 1}: unknown attribute ${unknown}; expected data-t, data-src, data-view or data-highlight`);
  const isComplete = question && answers.length > 1 && answers.filter(({ correct }) => correct).length === 1;
  if (isComplete || (!question && !answers.length)) return;
  throw new Error(`step ${index + 1}: a question needs a <p data-question> and two or more answers, exactly one of which has data-correct`);
}

/** The number of lines before the first step in the result of `storyFile`. */
const HEAD_LINES = 4;

/** Writes steps as a story file, one step on each line. @param {string} link @param {Step[]} steps @param {(link: string) => string} named */
function storyFile(link, steps, named) {
  const line = ({ data, caption }) => {
    const at = (data["data-t"] ?? "0").trim().replace(/\d$/, "$&s");
    const fields = { at, caption: words(caption), view: data["data-view"], highlight: data["data-highlight"]?.match(/\S+/g) };
    const given = Object.entries({ ...fields, link: data["data-src"] && named(data["data-src"]) }).filter(([, value]) => value != null);
    return `{ ${given.map(([key, value]) => `${key} = ${JSON.stringify(value)}`).join(", ")} },\n`;
  };
  return `[[examples]]\ntitle = "Story"\nlink = ${JSON.stringify(named(link))}\nsteps = [\n${steps.map(line).join("")}]\n`;
}

/**
 * Runs the command, and returns its output, or null if it is not installed.
 * @param {string[]} args
 * @param {string} [input]
 */
function command(args, input) {
  const { error, status, stdout, stderr } = spawnSync("bivalent", args, { input, encoding: "utf8" });
  if (error?.code === "ENOENT") return null;
  if (error || status !== 0) {
    const message = error?.message ?? stderr.trim();
    throw new Error(message.replace(/^.*?standard input:(\d+): /, (_, line) => (line > HEAD_LINES ? `step ${line - HEAD_LINES}: ` : "")));
  }
  return stdout;
}

/** Creates a folder whose name depends on `key`. @param {unknown} key */
function folderFor(key) {
  const folder = join(OUTPUT, createHash("sha256").update(JSON.stringify(key)).digest("hex").slice(0, 16));
  mkdirSync(folder, { recursive: true });
  return folder;
}

/**
 * Checks a figure and draws its steps, or else its runs.
 * @param {{ src: string, against?: string, view?: string, names?: string }} model
 * @param {Step[]} steps
 * @returns {string[] | null} the image files, or null if the command is not installed
 */
function draw({ src, against, view: views, names }, steps) {
  // As in the element, the first word counts, and `none` selects no view.
  const view = views?.split(/[\s,]+/).find((word) => word && word !== "none");
  const value = names ? encodeURIComponent(names) : /[?&]names=([^&#]*)/.exec(src)?.[1];
  const add = (page) => `${page.replace(/([?&])names=[^&]*/, "$1")}${page.includes("?") ? "&" : "?"}names=${value}`;
  const named = (link) => (value ? link.replace(/^[^#]*/, add) : link);
  const folder = folderFor([src, against, view, names, steps]);
  if (steps.length) {
    // As in the element, a step without a view has the figure's view.
    const viewed = steps.map((step) => ({ ...step, data: { "data-view": view ?? /[?&]view=([^&#]+)/.exec(src)?.[1], ...step.data } }));
    const files = command(["story", "render", "-", "--png", "--no-animation", "-o", folder], storyFile(src, viewed, named));
    return files?.trim().split(/\r?\n/) ?? null;
  }
  const files = [src, against].filter(Boolean).map((link, index) => {
    const file = join(folder, `run-${index + 1}.png`);
    const options = ["--scale", "2", "--no-link", ...(view ? [`--view=${view}`] : [])];
    return command(["render", "-o", file, ...options, "--", named(link)]) === null ? null : file;
  });
  return files.includes(null) ? null : files;
}

/**
 * Returns the files of `draw`. If there are none, a warning gives the reason. Only a story that cannot be
 * drawn is an error, because a live figure without steps reports its own invalid values.
 * @param {Parameters<typeof draw>[0]} model
 * @param {Step[]} steps
 * @param {(message: string) => void} warn
 */
function drawOrWarn(model, steps, warn) {
  let reason = "the command bivalent is not on the PATH";
  try {
    const files = draw(model, steps);
    if (files) return files;
  } catch (error) {
    if (steps.length) throw error;
    reason = error.message;
  }
  warn(`bivalent: exports have no picture of this figure: ${reason}`);
  return [];
}

/** Reads a story file, and returns its link, names, title and list of steps. @param {string} name `FILE` or `FILE#ID` @param {string} folder */
function readStory(name, folder) {
  const [file, id] = name.split("#");
  const html = command(["story", "embed", resolve(folder, file), ...(id ? [`--example=${id}`] : [])]);
  if (html === null) throw new Error("the option story needs the command bivalent on the PATH");
  const { src, names } = attributesOf(/<bivalent-figure([^>]*)>/.exec(html)[1]);
  return { src, names, title: decode(/slot="caption">([^<]*)/.exec(html)[1]), list: /<ol[^]*<\/ol>/.exec(html)[0] };
}

/** Writes a module that loads the site's widget. MyST cannot export a page whose widget has a remote module. @param {string} site */
function widgetModule(site) {
  const file = join(folderFor(site), "widget.mjs");
  writeFileSync(file, `export { default } from ${JSON.stringify(`${site}widget.js`)};\n`);
  return file;
}

const text = (value) => ({ type: "text", value });
const paragraph = (...children) => ({ type: "paragraph", children });
const bullets = (items) => ({ type: "list", children: items.map((item) => ({ type: "listItem", children: [paragraph(text(item))] })) });
const plainText = (node) => node.value ?? node.children?.map(plainText).join("") ?? "";

/** MyST's web themes hide this class, and its exports ignore it. */
const printOnly = (children) => ({ type: "div", class: "hidden", children });
const webOnly = (children) => ({ type: "block", data: { tags: ["no-pdf"] }, children });

/** MyST writes a figure's images as Typst code, but a block around them as markup. */
const asTypstCode = (images) => [{ type: "raw", typst: "#{" }, ...images, { type: "raw", typst: "}" }];

/** Returns the steps for print, with the answers after the last one. @param {Step[]} steps @param {object[]} images */
function printedSteps(steps, images) {
  const item = ({ caption, question, answers }, index) => [
    paragraph(text(`Step ${index + 1}. ${words(caption)}`)),
    // The figure itself shows the first step.
    ...(index && images[index] ? [images[index]] : []),
    ...(question ? [paragraph(text(`Question: ${words(question)}`)), bullets(answers.map(words))] : []),
  ];
  const answer = ({ question, answers }, index) =>
    question ? [paragraph(text(`Answer to step ${index + 1}: ${words(answers.find(({ correct }) => correct))}`))] : [];
  return printOnly([...steps.flatMap(item), ...steps.flatMap(answer)]);
}

/** Returns the nodes that replace a directive. */
function figure({ arg, options: { label, enumerated, alt, story: storyName, ...attributes } = {}, body = "", node }, file, context) {
  const [, site] = /^(https?:\/\/[^?#]+\/)[a-z0-9-]+\/?(?:[?#]|$)/.exec(arg) ?? [];
  if (!site) throw new Error(`${arg} is not an address like https://example.org/bivalent/cap/?mode=cp`);
  const folder = dirname(resolve(file.path));
  const local = (path) => relative(folder, path).replaceAll("\\", "/");
  const [, prose, ownList] = /^([^]*?)(<ol\s[^>]*slot=["']?steps[^]*)?$/.exec(body);
  if (storyName && ownList) throw new Error("a story file has its own steps; remove them from the directive");
  if (ownList && !/<\/ol>\s*$/.test(ownList)) throw new Error("the directive must end with the steps' </ol>; put the caption before them");
  const story = storyName ? readStory(storyName, folder) : null;
  const src = story ? site + story.src.replace(/^(?:[^?#]*\/)?([a-z0-9-]+)\/?(?=[?#]|$)/, "$1/") : arg;
  const model = { src, names: story?.names, story: story?.list ?? ownList, ...attributes };
  const steps = model.story ? readSteps(model.story) : [];
  const files = drawOrWarn(model, steps, (message) => file.message(message, node));
  // Version 0.1.0 numbered no figure, and 0.2.0 all. A directive that 0.1.0 could read must not shift a book's numbers.
  const isNumbered = enumerated ?? Boolean(label || alt || model.story || model.names || model.steps);

  const parsed = context.parseMyst(prose).children;
  const lead = parsed[0]?.type === "paragraph" ? parsed.shift().children : story ? [text(story.title)] : [];
  const describe = (index) => steps[index]?.alt || (index && steps[index] ? words(steps[index].caption) : alt);
  const fallback = plainText({ children: lead }) || "A run of a Bivalent diagram";
  const images = files.map((path, index) => ({ type: "image", url: local(path), alt: describe(index) || fallback }));
  const widget = { type: "anywidget", id: crypto.randomUUID(), esm: local(widgetModule(site)), model };
  // Links may have a bare percent sign, as in loss=2%, which stops MyST's build.
  const link = { type: "link", url: src.replace(/%(?![\da-f]{2})/gi, "%25"), children: [text("Open this run")] };
  const container = {
    type: "container",
    kind: "figure",
    // A figure that does not set this key follows the book's numbering settings.
    ...((enumerated || !isNumbered) && { enumerated: isNumbered }),
    ...(label && { label, identifier: label.trim().toLowerCase() }),
    children: [
      { type: "block", children: [webOnly([widget]), printOnly(asTypstCode(steps.length ? images.slice(0, 1) : images))] },
      { type: "caption", children: [paragraph(...lead, text(" "), link)] },
      ...(parsed.length ? [{ type: "legend", children: parsed }] : []),
    ],
  };
  return steps.length ? [container, printedSteps(steps, images)] : [container];
}

const attribute = (type) => (name) => [name, { type, doc: `The attribute ${name} of <bivalent-figure>.` }];

const bivalent = {
  name: "bivalent",
  doc: "A live Bivalent figure, with a static image for print.",
  arg: { type: String, required: true, doc: "The full address of a run, as the Share dialog gives it." },
  options: {
    ...Object.fromEntries([...TEXTS.map(attribute(String)), ...SWITCHES.map(attribute(Boolean))]),
    label: { type: String, alias: ["name"], doc: "The label for cross-references." },
    enumerated: { type: Boolean, alias: ["numbered"], doc: "Turns the figure's number on or off." },
    alt: { type: String, doc: "The alternative text of the static image." },
    story: { type: String, doc: "A story file, relative to this page." },
  },
  body: { type: String, doc: 'The caption, optionally followed by <ol slot="steps">.' },
  run(data, file, context) {
    try {
      return figure(data, file, context);
    } catch (error) {
      file.message(`bivalent: ${error.message}`, data.node).fatal = true;
      return [];
    }
  },
};

export default { name: "Bivalent", directives: [bivalent] };
