// The links and embed code in the Share dialog.

import { paneChoice } from "./share-panes.js";
import { defaultsToSketch } from "../element/attributes.js";
import { packed } from "../figure/compression.js";
import { button, h, permalink, placeKeys, show, text } from "../figure/shell.js";
import { asset } from "../site/addresses.js";
import { sharedStory } from "../story/shared-story.js";
import { escaped, pageCode, partAttributes, storyBlock, storyHtml, withParamWords } from "../story/story-html.js";
import { storyAddress } from "../story/story-link.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Catalogue, Story } from "../../types/page.d.ts" */

const labels = () => [tr("Link"), tr("Link to the start"), tr("HTML element"), tr("iframe"), tr("mdBook block")];

/** The number of events to compute between two chances for the page to respond. */
const SLICE = 5000;

/** The dialog waits this many milliseconds for the fingerprint before it opens without one. */
const WAIT = 500;

/** The largest width of an iframe, and the height of its parts other than the picture, in CSS pixels. */
const [IFRAME_WIDTH, AROUND_PICTURE] = [700, 180];

const tooLarge = () =>
  tr(
    "These settings do not fit in a link, which holds at most 64 KiB. The links below, and the files that are made from them, will not reproduce this run. Remove some interventions, or shorten the text that you entered.",
  );

/**
 * Returns the form of an address for a message. Some chat programs end a link at a comma or a parenthesis.
 * @param {string} address
 */
const sendable = async (address) => (await packed(address)).replaceAll(",", "%2C").replaceAll("(", "%28").replaceAll(")", "%29");

/**
 * Makes the sentence that links to the instructions for the HTML element.
 * @param {URL} base
 */
export const elementHelp = (base) =>
  h(
    "p.about",
    {},
    ...tr("The manual explains {link}.", {
      link: manualLink(base, "embedding/", tr("how to embed a figure", {}, "link in: The manual explains {link}.")),
    }),
  );

/**
 * Makes the sentence that links to the instructions for the mdBook block.
 * @param {URL} base
 */
export const bookHelp = (base) =>
  h(
    "p.about",
    {},
    ...tr("The mdBook block needs {link}.", {
      link: manualLink(base, "books/#mdbook", tr("Bivalent's preprocessor", {}, "link in: The mdBook block needs {link}.")),
    }),
  );

/** @param {URL} base @param {string} page a path in the manual @param {string} label */
const manualLink = (base, page, label) => h("a", { href: new URL(`docs/${page}`, base), hreflang: "en", target: "_blank" }, label);

/**
 * Makes a closed part of the dialog.
 * @param {string} title
 * @param {...(Node | null)} content
 */
export const fold = (title, ...content) => h("details", {}, h("summary", {}, title), ...content);

/** The largest number of lines that a field shows. */
const ROWS_MAX = 4;

/**
 * Builds the dialog's section of things to copy. `story` returns the story that they hold, and `address` the first link.
 * @param {Figure} figure
 * @param {AbortSignal} closed stops the computation of the fingerprint
 * @returns {Promise<{ el: HTMLElement, story(): Story | null, address(): Promise<string> }>}
 */
export async function linkSection(figure, closed) {
  const { story: shown, step: storyStep } = sharedStory(figure);
  const status = h("p.hide", { role: "status" });
  const fields = labels().map((label) => new CopyField(label, status));
  const [link, start, element, ...others] = fields.map(({ el }) => el);
  const more = fold(tr("More links and embed codes"), start, ...others, bookHelp(figure.base));
  const sketch = new CopyField(figure.stage.showsSequence ? tr("Embed as a sequence") : tr("Embed as a sketch"), status);
  const pending = h(
    "p",
    { role: "status", hidden: true },
    tr("The run's fingerprint is still being computed. The links already work without it."),
  );
  const [about, warning] = [h("p.about"), h("p.failed", { role: "alert" })];
  const include = h("input", { type: "checkbox", checked: true, onchange: () => update() });
  const story = () => (include.checked ? shown : null);
  let base = figure.base;
  let updates = 0;
  const update = async () => {
    if (!figure.player) return;
    const [number, told, isComputed] = [++updates, story(), figure.call("has_fingerprint")];
    const { values, problem } = await (told ? storySnippets(figure, told, storyStep, base) : runSnippets(figure, base));
    if (number !== updates) return;
    figure.useLanguage();
    values.forEach((value, at) => fields[at].show(value));
    const code = told ? "" : sketchCode(figure, base);
    if (code) sketch.show(code);
    if (!code) sketch.el.remove();
    else if (!sketch.el.parentNode) more.append(sketch.el);
    const opens = told
      ? tr("The first link and the embed codes open at step {number} of {total}.", { number: storyStep, total: told.steps.length })
      : tr("The first link and the embed codes open at this moment and in this view.");
    text(about, opens);
    text(warning, problem);
    show(warning, Boolean(problem));
    // The note keeps its place once it has appeared, so that the buttons below it do not move.
    if (!told && !isComputed) show(pending, true);
    pending.style.visibility = told || isComputed ? "hidden" : "";
  };
  const computed = computeRun(figure, closed);
  const timeout = new Promise((resolve) => {
    setTimeout(resolve, shown ? 0 : WAIT);
  });
  const versions = versionChoice(figure.base, (chosen) => {
    base = chosen;
    update();
  });
  await Promise.all([versions, Promise.race([computed, timeout])]);
  await update();
  computed.then(update);
  figure.useLanguage();
  const choice =
    shown &&
    h("label.pinned", {}, include, shown.title ? tr("Include the story “{title}”", { title: shown.title }) : tr("Include the story"));
  // Each step of a story has its own panes.
  const panes = shown ? null : paneChoice(figure, update);
  const parts = [choice, panes, warning, link, element, about, elementHelp(figure.base), await versions, pending, status];
  const address = () => {
    const told = story();
    return told
      ? storyAddress(told, figure.address(figure.entry.id, base), storyStep)
      : sendable(figure.address(new Link(permalink(figure, true)).with(placeKeys(figure)), base));
  };
  return { el: h("div", {}, h("section", {}, ...parts), more), story, address };
}

/**
 * Computes the rest of the run, which the fingerprint covers.
 * @param {Figure} figure
 * @param {AbortSignal} closed
 * @returns {Promise<void>}
 */
async function computeRun(figure, closed) {
  while (figure.player && !closed.aborted && !figure.call("has_fingerprint")) {
    figure.call("work", SLICE);
    await new Promise((resolve) => {
      setTimeout(resolve);
    });
  }
}

/**
 * The text of each field, in the order of `labels`, and a warning about them or "".
 * @typedef {{ values: string[], problem: string }} Snippets
 */

/**
 * @param {Figure} figure
 * @param {URL} base the site that the links lead to
 * @returns {Promise<Snippets>}
 */
async function runSnippets(figure, base) {
  const here = new Link(permalink(figure, true));
  const run = figure.stage.panes.portable(here);
  const { isFramed, openingPanes } = figure.guide;
  let start = new Link(permalink(figure, false));
  // The start opens without the guide, so it lacks the panes of the step.
  if (isFramed) start = start.with({ panes: openingPanes || null });
  const problem = figure.call("fits_in_link") ? "" : tooLarge();
  // An embed without a story cannot carry an author's translation.
  const tag = figure.language?.folder.slice(0, -1);
  const needed = figure.stage.showsSequence ? figure.call("needed_height", figure.stage.view, IFRAME_WIDTH) : null;
  const values = [
    await sendable(figure.address(here.with(placeKeys(figure)), base)),
    await sendable(figure.address(start, base)),
    pageCode(base, `<bivalent-figure live-caption src="${escaped(String(run))}"${tag ? ` language="${tag}"` : ""}></bivalent-figure>`),
    iframe(
      await packed(figure.address(Link.of(run.diagram, "embed").overridden(run.query), base)),
      figure.entry.title,
      Math.max(560, (needed ?? 0) + AROUND_PICTURE),
    ),
    `\`\`\`bivalent\n${run}\nlive-caption\n${tag ? `language = "${tag}"\n` : ""}\`\`\``,
  ];
  return { values, problem };
}

/**
 * Returns the code that embeds the run as a repeating sketch or as a complete sequence, or "" if it has neither.
 * @param {Figure} figure
 * @param {URL} base
 */
function sketchCode(figure, base) {
  if (!figure.player || figure.stage.tabs.indexOf("sketch") == null || figure.call("sketch_error")) return "";
  const against = figure.call("partner_link");
  const pair = against ? { against, observer: figure.host.getAttribute("observer"), titles: figure.host.getAttribute("titles") } : {};
  const { showsSequence } = figure.stage;
  const view = showsSequence ? "sequence" : defaultsToSketch(figure.plain) ? "" : "sketch";
  const values = Object.entries({ src: figure.link(false), view, ...pair, language: figure.language?.folder.slice(0, -1) });
  const attributes = values.map(([name, value]) => (value ? ` ${name}="${escaped(value)}"` : ""));
  return pageCode(base, `<bivalent-figure bare${showsSequence ? "" : " repeat"} live-caption${attributes.join("")}></bivalent-figure>`);
}

/**
 * @param {Figure} figure
 * @param {Story} story
 * @param {number} step the number of the current step
 * @param {URL} base the site that the links lead to
 * @returns {Promise<Snippets>}
 */
async function storySnippets(figure, story, step, base) {
  const page = figure.address(figure.entry.id, base);
  const embedded = withParamWords(story.language ? story : { ...story, ...figure.language?.choice }, figure.entry);
  const [html, block] = [storyHtml(embedded, base, step), storyBlock(embedded, step)];
  // An author has translated only the parts that the element shows.
  const parts = story.translation ? Object.fromEntries(partAttributes(embedded).filter(([, ids]) => ids)) : {};
  try {
    const [here, start] = [await storyAddress(story, page, step), await storyAddress(story, page)];
    return {
      values: [
        here,
        start,
        html,
        iframe(String(new Link(here).with({ embed: true, compact: true, ...parts })), story.title || figure.entry.title, 700),
        block,
      ],
      problem: "",
    };
  } catch (error) {
    const problem = tr("This story has no link and no iframe: {reason}. Use the HTML element or the mdBook block.", {
      reason: error.message,
    });
    return { values: ["", "", html, "", block], problem };
  }
}

/**
 * The frame fits its column even if the host removes its style. Its links open pages that are not sandboxed, and it may copy a link.
 * @param {string} address
 * @param {string} title
 * @param {number} height
 */
const iframe = (address, title, height) =>
  `<iframe src="${escaped(address)}" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox" allow="clipboard-write" width="100%" height="${height}" style="max-width:${IFRAME_WIDTH}px;border:0" title="${escaped(title)}"></iframe>`;

/**
 * A checkbox that points the links at this release's unchanging copy. A site without such a copy has none.
 * @param {URL} base
 * @param {(base: URL) => void} onChange
 * @returns {Promise<HTMLElement | null>}
 */
async function versionChoice(base, onChange) {
  /** @type {Partial<Catalogue>} */
  const { version, pinned } = await fetch(asset("catalogue.json"))
    .then((answer) => answer.json())
    .catch(() => ({}));
  if (base.pathname.endsWith(`/v/${version}/`))
    return h("p.about", {}, tr("These links use version {version}, which never changes.", { version: String(version) }));
  if (!pinned) return null;
  const box = h("input", { type: "checkbox", onchange: () => onChange(box.checked ? new URL(pinned, base) : base) });
  return h("label.pinned", {}, box, tr("Use version {version}, which never changes", { version: String(version) }));
}

/** A read-only text with a Copy button. If the browser refuses to copy, the text is selected instead. */
export class CopyField {
  /**
   * @param {string} label
   * @param {HTMLElement} status announces the result to a screen reader
   * @param {boolean} [isLong] true if the text will have many lines, although the first one that is shown may not
   */
  constructor(label, status, isLong = false) {
    this.isLong = isLong;
    this.label = label;
    this.status = status;
    this.button = button(tr("Copy"), () => this.copy());
    this.name(tr("Copy"));
    this.el = h("div.copy");
  }

  /** @param {string} value */
  show(value) {
    if (!this.box) {
      const rows = this.isLong ? ROWS_MAX : Math.min(value.split("\n").length, ROWS_MAX);
      const box = (this.box = rows > 1 ? h("textarea", { rows }) : h("input", { type: "text" }));
      Object.assign(box, { readOnly: true, spellcheck: false });
      box.setAttribute("aria-label", this.label);
      box.addEventListener("focus", () => box.select());
      this.el.append(h("span", { "aria-hidden": "true" }, this.label), box, this.button);
    }
    this.box.value = value;
    this.button.disabled = !value;
  }

  async copy() {
    const done = await navigator.clipboard?.writeText(this.box.value).then(
      () => true,
      () => false,
    );
    if (!done) this.box.select();
    this.name(done ? tr("Copied") : tr("Selected", {}, "text"));
    text(
      this.status,
      done ? tr("{label} copied.", { label: this.label }) : tr("{label} is selected: copy it with the keyboard.", { label: this.label }),
    );
    setTimeout(() => this.name(tr("Copy")), 2000);
  }

  /** @param {string} word the button's text */
  name(word) {
    text(this.button, word);
    this.button.setAttribute("aria-label", `${word}: ${this.label}`);
  }
}
