// A MyST plugin. The directive {bivalent} is a figure: live on the web, and a static image in
// exports. The command `bivalent` draws the images. docs/books.md describes the directive.

import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { defaultsToSketch, hasOnlyKeys, linkIn } from "../web/js/element/attributes.js";
import { nearest } from "../web/js/element/nearest.js";
import { Link } from "../web/js/link.js";
import { formulaTextAfter, gapAfterScript } from "../web/js/story/formula-text.js";
import { linkedWords } from "./myst-words.mjs";

/** The attributes of <bivalent-figure> that take text, and those that are on or off. */
const TEXTS = ["against", "observer", "titles", "theme", "reveal", "view", "verdicts", "params", "ranges", "goal", "transport", "actions", "clock", "steps", "names", "moment", "language"];
const SWITCHES = ["autoplay", "controls", "compact", "opening", "bare", "repeat", "live-caption", "no-chart", "perform"];

/** The folder for generated files, in the project's folder. */
const OUTPUT = resolve("_build", "bivalent");

const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: "\u00a0" };
const TOKEN = /<!--[^]*?-->|<(\/?)([a-z][^\s/>]*)((?:"[^"]*"|'[^']*'|[^'">])*)>|([^<]+|<)/gi;
const ATTRIBUTE = /([^\s=/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+)))?/g;

/** The elements whose start and end separate words, and the style that each inline element gives. */
const SEPARATORS = /^(br|hr|p|div|d[td]|t[dh]|pre|blockquote|figcaption|h[1-6])$/;
const STYLES = new Map(Object.entries({ em: "em", i: "em", strong: "strong", b: "strong", code: "code", a: "href" }));

/**
 * @typedef {{ text: string, em?: boolean, strong?: boolean, code?: boolean, href?: string }} Span
 * @typedef {{ text: string, answers: string[], correct: string, feedback?: string[] }} Question
 * @typedef {{ time: string, caption: string, spans?: Span[], question?: Question, link?: string, view?: string, highlight?: string[], alt?: string, imageAlt?: string }} Step
 * @typedef {{ data: Record<string, string>, text: string }} Part a question or an answer
 * @typedef {{ data: Record<string, string>, spans: Span[], questions: Part[], answers: Part[], alt?: string }} Draft
 * @typedef {(entity: string) => string} Lookup returns the text of a named entity, such as `&mdash;`
 */

/** @param {string} html @param {Lookup} [lookup] */
function decode(html, lookup = (entity) => entity) {
  const named = (entity, name) => (Object.hasOwn(ENTITIES, name) ? ENTITIES[name] : lookup(entity));
  const character = (entity, name) => (name[0] === "#" ? String.fromCodePoint(Number(`0${name.slice(1)}`)) : named(entity, name));
  return html.replace(/&(#\d{1,6}|#x[\da-f]{1,5}|[a-z\d]+);/gi, character);
}

/** @param {string} html the part of a tag after its name @param {Lookup} [lookup] @returns {Record<string, string>} */
const attributesOf = (html, lookup) =>
  Object.fromEntries([...html.matchAll(ATTRIBUTE)].map(([, key, a, b, c]) => [key.toLowerCase(), decode(a ?? b ?? c ?? "", lookup)]));

/** Collapses white space, as a browser does. @param {string} text */
const words = (text) => text.match(/[^ \t\r\n\f]+/g)?.join(" ") ?? "";

/**
 * Reads the element that starts at a token. Returns null if it has no end tag, or has a link or a block.
 * @param {RegExpExecArray[]} tokens
 * @param {number} start
 * @param {Lookup} lookup
 * @returns {{ node: Parameters<typeof formulaTextAfter>[1], end: number } | null}
 */
function readFormula(tokens, start, lookup) {
  const [, , tag, rest] = tokens[start];
  const node = { name: tag.toLowerCase(), attributes: attributesOf(rest, lookup), children: [] };
  if (SEPARATORS.test(node.name) || /^(a|ul|ol|li)$/.test(node.name)) return null;
  if (rest.endsWith("/")) return { node, end: start };
  for (let at = start + 1; at < tokens.length; at++) {
    const [, closing, name, , text = ""] = tokens[at];
    if (closing) return name.toLowerCase() === node.name ? { node, end: at } : null;
    const child = name ? readFormula(tokens, at, lookup) : { node: decode(text, lookup), end: at };
    if (!child) return null;
    node.children.push(child.node);
    at = child.end;
  }
  return null;
}

/**
 * Reads the steps of an `<ol slot="steps">`. Tests compare the result with that of the other parsers.
 * @param {string} html
 * @param {Lookup} lookup
 * @returns {Step[]}
 */
export function readSteps(html, lookup) {
  /** @type {Draft[]} */
  const drafts = [];
  // `part` receives the text of a question or an answer. `depth` counts the open elements named `questionTag`.
  let [place, part, questionTag, depth, styles] = ["list", null, "", 0, []];
  let written = "";
  const write = (text) => {
    written += text;
    if (place === "caption") addToCaption(drafts.at(-1).spans, text, styles);
    else if (part) part.text += text;
  };
  const open = (tag, data, draft) => {
    if (tag === "li" && place === "answers") draft.answers.push((part = { data, text: "" }));
    else if (tag === "li") {
      drafts.push({ data, spans: [], questions: [], answers: [] });
      [place, part, styles] = ["caption", null, []];
    } else if (place === "list") return;
    else if (place === "caption" && "data-question" in data) {
      write(" ");
      draft.questions.push((part = { data, text: "" }));
      [place, questionTag, depth] = ["question", tag, 1];
    } else if (tag === "ul" || tag === "ol") [place, part] = ["answers", null];
    else if (tag === "img") draft.alt = data.alt;
    else if (place === "caption" && STYLES.has(tag)) styles.push([tag, tag === "a" ? data.href : true]);
    else if (tag === questionTag && tag !== "p") depth++;
  };
  const close = (tag) => {
    const style = styles.findLastIndex(([name]) => name === tag);
    if (place === "answers" ? tag === "ul" || tag === "ol" : place === "question" && tag === questionTag && !--depth) place = "caption";
    else if (tag === "li" || tag === "ol") [place, part] = [place === "answers" ? place : "list", null];
    else if (place === "caption" && style >= 0) styles.splice(style, 1);
  };
  const tokens = [...html.matchAll(TOKEN)];
  for (let at = 0; at < tokens.length; at++) {
    const [, closing, name, rest, text] = tokens[at];
    const tag = name?.toLowerCase();
    const formula = !closing && /^(math|sup|sub)$/.test(tag) && readFormula(tokens, at, lookup);
    if (formula) {
      at = formula.end;
      const line = formulaTextAfter(written, formula.node);
      write(line + gapAfterScript(line, tokens.slice(at + 1).find((token) => token[4])?.[4] ?? ""));
    } else if (text) write(decode(text, lookup));
    else if (closing) close(tag);
    else if (tag) open(tag, attributesOf(rest, lookup), drafts.at(-1));
    if (SEPARATORS.test(tag)) write(" ");
  }
  if (!drafts.length) throw new Error("the list of steps has no <li>");
  return drafts.map((draft, index) => {
    try {
      return stepOf(draft);
    } catch (error) {
      throw new Error(`step ${index + 1}: ${error.message}`, { cause: error });
    }
  });
}

/** @param {Span[]} spans @param {string} source @param {[string, string | boolean][]} styles the open elements, each with its value */
function addToCaption(spans, source, styles) {
  const last = spans.at(-1);
  const text = source.replace(/[ \t\r\n\f]+/g, " ").replace(/^ /, !last || last.text.endsWith(" ") ? "" : " ");
  const style = Object.fromEntries(styles.filter(([, value]) => value).map(([tag, value]) => [STYLES.get(tag), value]));
  if (last && [...STYLES.values()].every((key) => last[key] === style[key])) last.text += text;
  else if (text) spans.push({ text, ...style });
}

/** @param {Draft} draft @returns {Step} */
function stepOf({ data, spans: all, questions, answers, alt }) {
  const unknown = Object.keys(data).find((key) => /^data-(?!(t|src|view|highlight|alt)$)/.test(key));
  if (unknown) throw new Error(`unknown attribute ${unknown}; expected data-t, data-src, data-view, data-highlight or data-alt`);
  const time = (data["data-t"] ?? "0").trim().replace(/\d$/, "$&s");
  if (!/\d/.test(time)) throw new Error(`data-t="${time}" is not a time such as 1.5s or 200ms`);
  const trimmed = all.map((span, index) => (index < all.length - 1 ? span : { ...span, text: span.text.replace(/ $/, "") }));
  const spans = trimmed.filter(({ text }) => text);
  if (!spans.length) throw new Error("a step needs a caption");
  return {
    time,
    caption: spans.map(({ text }) => text).join(""),
    spans: spans.some((span) => Object.keys(span).length > 1) ? spans : undefined,
    question: questionOf(questions, answers),
    link: data["data-src"],
    view: data["data-view"],
    highlight: data["data-highlight"]?.match(/\S+/g) ?? undefined,
    alt: words(data["data-alt"] ?? "") || undefined,
    imageAlt: alt,
  };
}

/** @param {Part[]} questions @param {Part[]} answers @returns {Question | undefined} */
function questionOf(questions, answers) {
  if (!questions.length && !answers.length) return undefined;
  if (questions.length > 1) throw new Error("a step can have only one question");
  const correct = answers.filter(({ data }) => "data-correct" in data);
  if (!questions.length || answers.length < 2 || correct.length !== 1)
    throw new Error("a question needs an element with data-question and two or more answers, exactly one of which has data-correct");
  const feedback = answers.map(({ data }) => words(data["data-feedback"] ?? ""));
  const question = { text: words(questions[0].text), answers: answers.map(({ text }) => words(text)), correct: words(correct[0].text) };
  return feedback.some(Boolean) ? { ...question, feedback } : question;
}

/** The number of lines before the first step in the result of `storyFile`. */
const HEAD_LINES = 9;

/**
 * Writes steps as a story file, one step on each line.
 * @param {{ link: string, verdicts?: string, controls?: string, language?: string, messages?: string }} story
 * @param {Step[]} steps
 */
function storyFile({ link, verdicts, controls, language, messages }, steps) {
  const ids = (key, value) => (value ? `${key} = ${JSON.stringify(idsOf(value))}` : "");
  const line = ({ time, caption, view, highlight, link }) => {
    const given = Object.entries({ at: time, caption, view, highlight, link }).filter(([, value]) => value != null);
    return `{ ${given.map(([key, value]) => `${key} = ${JSON.stringify(value)}`).join(", ")} },`;
  };
  const head = ["version = 2", "[[examples]]", 'title = "Story"', `link = ${JSON.stringify(link)}`, ids("verdicts", verdicts), ids("controls", controls)];
  const locale = Object.entries({ language, messages }).map(([key, value]) => (value ? `${key} = ${JSON.stringify(value)}` : ""));
  return [...head, ...locale, "steps = [", ...steps.map(line), "]\n"].join("\n");
}

/** Returns the ids in an attribute. As in the element, `none` is the empty list. @param {string} value */
const idsOf = (value) => value.split(/[\s,]+/).filter((word) => word && word !== "none");

/**
 * Runs the command, and returns its output, or null if it is not installed.
 * @param {string[]} args
 * @param {string} [input] a story file
 * @param {(message: string) => void} [warn] receives each warning about that file or about a link
 */
function command(args, input, warn) {
  const { error, status, stdout, stderr } = spawnSync("bivalent", args, { input, encoding: "utf8" });
  if (error?.code === "ENOENT") return null;
  if (error || status !== 0) {
    // The command also prints the warnings that precede an error.
    const message = error?.message ?? stderr.replace(STORY_WARNING, "").trim();
    throw new Error(withStepNumber(message));
  }
  for (const warning of [STORY_WARNING, LINK_WARNING].flatMap((kind) => stderr.match(kind) ?? [])) warn?.(`bivalent: ${withStepNumber(warning)}`);
  return stdout;
}

const STORY_WARNING = /^warning: .*?:\d+: .*$/gm;
const LINK_WARNING = /(?<=^note: ).*$/gm;

/** Replaces the place in the result of `storyFile` with the number of its step. @param {string} message */
const withStepNumber = (message) =>
  message.replace(/^.*?standard input:(\d+): /, (_, line) => (line > HEAD_LINES ? `step ${line - HEAD_LINES}: ` : ""));

/** Creates a folder whose name depends on `key`. @param {unknown} key */
function folderFor(key) {
  const folder = join(OUTPUT, createHash("sha256").update(JSON.stringify(key)).digest("hex").slice(0, 16));
  mkdirSync(folder, { recursive: true });
  return folder;
}

/**
 * Returns the keys `language` and `messages` of a story file, for a figure's language and the translation in its steps.
 * @param {{ language?: string, story?: string }} model
 */
function localeOf({ language, story }) {
  const json = attributesOf(/<ol\s((?:"[^"]*"|'[^']*'|[^'">])*)>/.exec(story ?? "")?.[1] ?? "")["data-translation"];
  if (!json) return { language };
  const messages = join(folderFor(json), "translation.json");
  writeFileSync(messages, json);
  return { language, messages };
}

/**
 * Returns the translations of the labels that are printed, by their English texts.
 * @param {string} link
 * @param {ReturnType<typeof localeOf>} locale
 * @returns {Record<string, string>}
 */
function labelsOf(link, locale) {
  if (!locale.language && !locale.messages) return {};
  // A story with a question has all labels.
  const step = '{ caption = "Step", question = { text = "?", answers = ["A", "B"], correct = "A" } },';
  const input = storyFile({ link, verdicts: "none", ...locale }, []).replace(/\]\n$/, `${step}\n]\n`);
  return JSON.parse(command(["story", "messages", "-", "--json"], input) ?? "{}");
}

/** Returns true if the run at an address has a sketch. @param {string} address */
const hasSketch = (address) => spawnSync("bivalent", ["render", "--view=sketch", "--", address]).status === 0;

/**
 * Returns the permalink of a run and of its picture's moment, or null if the command is not installed.
 * @param {string} address
 * @param {string[]} options the options with which the run is drawn
 */
function permalinkOf(address, options) {
  const svg = command(["render", "--link", ...options, "--", address]);
  return svg && new Link(attributesOf(/<a (href=[^>]*)>/.exec(svg)[1]).href);
}

/**
 * Checks a figure and draws its steps, or else its runs.
 * @param {{ src: string, against?: string, observer?: string, titles?: string, bare?: boolean, repeat?: boolean, view?: string, names?: string, opening?: boolean, perform?: boolean, language?: string }} model
 * @param {{ steps: Step[], verdicts?: string, controls?: string, language?: string, messages?: string }} story
 * @param {(message: string) => void} warn
 * @returns {{ file: string, alt?: string }[] | null} the images with their descriptions, or null if the command is not installed
 */
function draw({ src, against, observer, titles, bare, repeat, view: views, names, opening, perform = true, language }, { steps, ...choices }, warn) {
  const view = idsOf(views ?? "")[0] ?? (bare && !new Link(src).has("view") && defaultsToSketch(linkIn(src)) && hasSketch(src) ? "sketch" : undefined);
  const value = names || new Link(src).get("names");
  const named = (link) => (value ? String(new Link(link).with({ names: value })) : link);
  const folder = folderFor([src, against, observer, titles, repeat, view, names, opening, perform, steps, choices]);
  if (steps.length) {
    // As in the element, a step without a view has the figure's view.
    const ownView = view ?? (new Link(src).get("view") || undefined);
    const viewed = steps.map((step) => ({ ...step, view: step.view ?? ownView, link: step.link && named(step.link) }));
    const input = storyFile({ link: named(src), ...choices }, viewed);
    const files = command(["story", "render", "-", "--png", "--no-animation", "-o", folder], input, warn);
    const tags = command(["story", "embed", "-", "--images", "."], input)?.match(/<img [^>]*>/g) ?? [];
    const image = (file, index) => ({ file, alt: attributesOf(tags[index] ?? "").alt });
    return files?.trim().split(/\r?\n/).map(image) ?? null;
  }
  // Keys change the resolved first run. They keep its times, unless a checksum shows them as an edit of a scenario.
  const [hasKeys, isPerformed] = [against && hasOnlyKeys(against), perform && new Link(src).has("scenario")];
  const pair = observer ? [`--against=${against}${hasKeys && !perform ? "&fp=" : ""}`, `--observer=${observer}`, `--titles=${titles ?? ""}`] : [];
  const chosen = [opening && "--opening", repeat && "--outcome", view && `--view=${view}`, language && `--lang=${language}`].filter(Boolean);
  const changed = () => (isPerformed ? new Link(src) : permalinkOf(src, chosen))?.overridden(against.trim()).with({ fp: isPerformed && "0000" });
  const second = !observer && against && (hasKeys ? changed()?.toString() : against);
  const files = [src, second].filter(Boolean).map((link, index) => {
    const file = join(folder, `run-${index + 1}.png`);
    const options = ["--no-link", ...chosen, ...pair, "--", named(link)];
    if (command(["render", "-o", file, "--scale", "2", ...options], undefined, warn) === null) return null;
    command(["render", "-o", `${file}.svg`, ...options]);
    return { file, alt: decode(/<desc>([^<]*)/.exec(readFileSync(`${file}.svg`, "utf8"))?.[1] ?? "").replaceAll("\u200b", "") };
  });
  return files.includes(null) ? null : files;
}

/**
 * Returns the images of `draw`. If there are none, a warning gives the reason. Only a story that cannot be
 * drawn is an error, because a live figure without steps reports its own invalid values.
 * @param {Parameters<typeof draw>[0]} model
 * @param {Parameters<typeof draw>[1]} story
 * @param {(message: string) => void} warn
 */
function drawOrWarn(model, story, warn) {
  let reason = "the command bivalent is not on the PATH";
  try {
    const files = draw(model, story, warn);
    if (files) return files;
  } catch (error) {
    if (story.steps.length) throw error;
    reason = error.message;
  }
  warn(`bivalent: exports have no picture of this figure: ${reason}`);
  return [];
}

/** Reads a story file, and returns its attributes, title and list of steps. @param {string} name `FILE` or `FILE#ID` @param {string} folder */
function readStory(name, folder) {
  const [file, id] = name.split("#");
  // The printed steps would not show that a file without `version` has the runs of an earlier release.
  const requireVersion = (/** @type {string} */ warning) => {
    if (/:\d+: version: /.test(warning)) throw new Error(warning.replace("bivalent: warning: ", ""));
  };
  const html = command(["story", "embed", resolve(folder, file), ...(id ? [`--example=${id}`] : [])], undefined, requireVersion);
  if (html === null) throw new Error("the option story needs the command bivalent on the PATH");
  const { src, ...attributes } = attributesOf(/<bivalent-figure([^>]*)>/.exec(html)[1]);
  // The directive chooses the figure's form.
  delete attributes.compact;
  return { src, attributes, title: decode(/slot="caption">([^<]*)/.exec(html)[1]), list: /<ol[^]*<\/ol>/.exec(html)[0] };
}

/** Writes a module that loads the site's widget. MyST cannot export a page whose widget has a remote module. @param {string} site */
function widgetModule(site) {
  const file = join(folderFor(site), "widget.mjs");
  writeFileSync(file, `export { default } from ${JSON.stringify(`${site}widget.js`)};\n`);
  return file;
}

const text = (value) => ({ type: "text", value });
const paragraph = (...children) => ({ type: "paragraph", children });
const bullets = (items) => ({
  type: "list",
  children: items.map((item) => ({ type: "listItem", children: [paragraph(...literal(item))] })),
});
const plainText = (node) => node.value ?? node.children?.map(plainText).join("") ?? "";

/** MyST's web themes hide this class, and its exports ignore it. */
const printOnly = (children) => ({ type: "div", class: "hidden", children });
const webOnly = (children) => ({ type: "block", data: { tags: ["no-pdf"] }, children });

/** MyST writes a figure's images as Typst code, but a block around them as markup. */
const asTypstCode = (images) => [{ type: "raw", typst: "#{" }, ...images, { type: "raw", typst: "}" }];

/** Ends a picture outside a figure, whose label MyST does not write in Typst. @param {string} [id] */
const typstEnd = (id) => ({ type: "raw", typst: `${id ? `#label(${JSON.stringify(id)})` : ""}\n\n` });

/** Returns code that only the exports contain. @param {{ typst: string, tex?: string }} code */
const raw = (code) => ({ type: "span", class: "hidden", children: [{ type: "raw", ...code }] });

/** Returns a node that prints nothing, and keeps the next text from being read as syntax. @param {string} next */
const guard = (next) => raw({ typst: "#none;", ...(/^[[-]/.test(next) && { tex: "{}" }) });

/** Returns text that stays text. MyST does not escape a leading `=`, `+`, `1.` or `[`, or the pairs `//` and `--`. @param {string} value */
const literal = (value) =>
  value.split(/(?<=\/)(?=\/)|(?<=-)(?=-)/).flatMap((piece) => (/^(\p{L}|$)/u.test(piece) ? [text(piece)] : [guard(piece), text(piece)]));

/** Returns the nodes of a link. @param {string} address @param {object[]} children */
function link(address, children) {
  // Links may have a bare percent sign, as in loss=2%, which stops MyST's build.
  const url = address.replace(/%(?![\da-f]{2})|["\\ ]/gi, encodeURIComponent);
  // In Typst, MyST puts a backslash before each & and @ of an address. The local function ignores that address.
  const start = `#{ let link = (_, ..body) => link(${JSON.stringify(url)}, ..body); [`;
  return [raw({ typst: start }), { type: "link", url, children }, raw({ typst: "] };" })];
}

/** Returns the nodes of a part of a caption. @param {Span} span */
function styled({ text: value, em, strong, code, href }) {
  // MyST drops a space at the end of an emphasis.
  const [, before, core, after] = /^( ?)(.*?)( ?)$/s.exec(value);
  let nodes = code ? [{ type: "inlineCode", value: core }] : literal(core);
  // With a guard inside, MyST uses Typst's functions instead of delimiters, which fail next to a letter.
  if (em) nodes = [{ type: "emphasis", children: [guard(""), ...nodes] }];
  if (strong) nodes = [{ type: "strong", children: [guard(""), ...nodes] }];
  // A relative link leads nowhere on paper.
  if (/^(https?|mailto):/i.test(href ?? "")) nodes = link(href, nodes);
  return core ? [text(before), ...nodes, text(after)] : [text(value)];
}

/**
 * Returns the steps for print, with the answers after the last one.
 * @param {Step[]} steps
 * @param {object[]} images
 * @param {Record<string, string>} labels the result of `labelsOf`
 */
function printedSteps(steps, images, labels) {
  const label = (key, index, english) => labels[key]?.replaceAll("{number}", index + 1) ?? english;
  const item = ({ caption, spans, question }, index) => [
    paragraph(...literal(`${label("Step {number}.", index, `Step ${index + 1}.`)} `), ...(spans ?? [{ text: caption }]).flatMap(styled)),
    // The figure itself shows the first step.
    ...(index && images[index] ? [images[index]] : []),
    ...(question ? [paragraph(...literal(`${labels["Question."] ?? "Question:"} ${question.text}`)), bullets(question.answers)] : []),
  ];
  const answer = ({ question }, index) => {
    if (!question) return [];
    const feedback = question.feedback?.[question.answers.indexOf(question.correct)];
    const lead = label("Answer to step {number}.", index, `Answer to step ${index + 1}:`);
    return [paragraph(...literal(`${lead} ${question.correct}${feedback ? ` (${feedback})` : ""}`))];
  };
  return printOnly([...steps.flatMap(item), ...steps.flatMap(answer)]);
}

/** @param {string} site @param {Link} link */
const addressAt = (site, { diagram, query, fragment }) => `${Link.of(`${site}${diagram}/`, query)}${fragment}`;

/** Returns the nodes that replace a directive. */
function figure({ arg, options: { label, enumerated, alt, story: storyName, ...attributes } = {}, body = "", node }, file, context) {
  const [, site] = /^(https?:\/\/[^?#]+\/)[a-z0-9-]+\/?(?:[?#]|$)/.exec(arg) ?? [];
  if (!site) throw new Error(`${arg} is not an address like https://example.org/bivalent/cap/?mode=cp`);
  const folder = dirname(resolve(file.path));
  const local = (path) => relative(folder, path).replaceAll("\\", "/");
  const [, prose, ownList] = /^([^]*?)(<ol\s[^>]*slot=["']?steps[^]*)?$/.exec(body);
  if (storyName && ownList) throw new Error("a story file has its own steps; remove them from the directive");
  if (ownList && !/<\/ol>\s*$/.test(ownList)) throw new Error("the directive must end with the steps' </ol>; put the caption before them");
  if (attributes.opening && (storyName || ownList)) throw new Error("opening cannot be combined with a story, which has its own run");
  if (attributes.observer && !attributes.against) throw new Error("observer needs the option against");
  if (attributes.titles && !attributes.observer) throw new Error("titles needs the option observer");
  const story = storyName ? readStory(storyName, folder) : null;
  const src = story ? addressAt(site, new Link(story.src)) : arg;
  const model = { src, ...story?.attributes, story: story?.list ?? ownList, ...attributes, ...(alt && { alt }) };
  const steps = model.story ? readSteps(model.story, (entity) => plainText(context.parseMyst(entity))) : [];
  const { verdicts, params: controls } = story?.attributes ?? {};
  const locale = localeOf(model);
  const files = drawOrWarn(model, { steps, verdicts, controls, ...locale }, (message) => file.message(message, node));
  const labels = files.length ? labelsOf(src, locale) : {};
  // A printed link must open the same run in every release. A story file already gives a permalink.
  const address = files.length && !story && !new Link(src).has("v") && !new Link(src).fragment ? String(permalinkOf(src, model.opening ? ["--opening"] : [])) : src;

  const parsed = context.parseMyst(prose).children;
  const lead = parsed[0]?.type === "paragraph" ? parsed.shift().children : story ? literal(story.title) : [];
  const authored = (index) => steps[index]?.imageAlt || steps[index]?.alt || (index && steps[index] ? "" : alt);
  // The command does not know the questions, so its description might give an answer away.
  const describe = (index) => authored(index) || (steps[index]?.question ? steps[index].caption : files[index].alt);
  const fallback = plainText({ children: lead }) || "A run of a Bivalent diagram";
  const images = files.map((image, index) => ({ type: "image", url: local(image.file), alt: describe(index) || fallback }));
  const widget = { type: "anywidget", id: crypto.randomUUID(), esm: local(widgetModule(site)), model };
  const anchor = label && { label, identifier: label.trim().toLowerCase() };
  // Typst numbers every figure, so a picture without a caption must not be one.
  if (model.bare && !prose.trim() && !steps.length && !enumerated) return [{ type: "div", ...anchor, children: [webOnly([widget]), printOnly([...images, typstEnd(anchor?.identifier)])] }];
  const container = {
    type: "container",
    kind: "figure",
    // A figure that does not set this key follows the book's numbering settings.
    ...(enumerated != null && { enumerated }),
    ...anchor,
    children: [
      { type: "block", children: [webOnly([widget]), printOnly(asTypstCode(steps.length ? images.slice(0, 1) : images))] },
      { type: "caption", children: [paragraph(...lead, text(" "), ...link(address, literal(labels["Open the run"] ?? "Open this run")))] },
      ...(parsed.length ? [{ type: "legend", children: parsed }] : []),
    ],
  };
  return steps.length ? [container, printedSteps(steps, images, labels)] : [container];
}

/** Returns a message about each option that the directive does not have. MyST passes on only the known ones. */
function unknownOptions(node) {
  const known = Object.entries(bivalent.options).flatMap(([name, { alias = [] }]) => [name, ...alias]);
  const unknown = Object.keys(node?.options ?? {}).filter((name) => !known.includes(name));
  return unknown.map((name) => {
    const match = nearest(name, known);
    return match ? `unknown option "${name}": did you mean "${match}"?` : `unknown option "${name}"; expected one of ${known.join(", ")}`;
  });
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
    alt: { type: String, doc: "The alternative text of the picture." },
    story: { type: String, doc: "A story file, relative to this page." },
  },
  body: { type: String, doc: 'The caption, optionally followed by <ol slot="steps">.' },
  run(data, file, context) {
    for (const message of unknownOptions(data.node)) file.message(`bivalent: ${message}`, data.node);
    try {
      return figure(data, file, context);
    } catch (error) {
      file.message(`bivalent: ${error.message}`, data.node).fatal = true;
      return [];
    }
  },
};

export default { name: "Bivalent", directives: [bivalent], transforms: linkedWords };
