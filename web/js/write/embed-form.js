// The part of a Share dialog that embeds a scenario: the author's caption and slider, and the code that has them.

import { inSession } from "../drafts/session.js";
import { h } from "../figure/shell.js";
import { bookHelp, CopyField, elementHelp } from "../panels/share-links.js";
import { site } from "../site/addresses.js";
import { Job } from "../workers/job.js";
import { bookBlock, elementCode } from "./embed-code.js";
import { effectiveSliders } from "./sliders.js";
import { currentLanguage, tr } from "../i18n.js";

/** @import { Poster } from "./embed-code.js" */

/** The widths of the usual static image and of the one for phones. crates/mdbook/src/pictures.rs has the same. */
const POSTER_WIDTHS = [640, 350];

/** The entities of an SVG image. */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"' };

/** The key of the typed caption, which outlives the dialog and a reload. */
const CAPTION_KEY = `bivalent-caption:${location.pathname}`;

export class EmbedForm {
  #caption = h("input", { type: "text", autocomplete: "off", oninput: () => this.#keepCaption() });
  #slider = h("select", { "aria-busy": "true", onchange: () => this.#drawPosters() }, h("option", { value: "" }, tr("No slider")));
  #note = h("p.about", { role: "status" });
  #language = currentLanguage?.folder.slice(0, -1);
  #scenario;
  #job;
  #element;
  /** @type {CopyField | undefined} */
  #block;
  /** @type {Poster[] | undefined} undefined until they are drawn, and empty if that has failed */
  #posters;

  /**
   * @param {{ text: string, run: string, block?: { view?: string } }} scenario `run` names its view. With `block`, which has
   *   its further options, the form also has an mdBook block.
   * @param {HTMLElement} status announces a copy to a screen reader
   * @param {AbortSignal} closed ends the computations
   */
  constructor(scenario, status, closed) {
    this.#caption.value = inSession((session) => session.getItem(CAPTION_KEY)) ?? "";
    this.#scenario = scenario;
    this.#element = new CopyField(tr("HTML element"), status, true);
    this.#block = scenario.block && new CopyField(tr("mdBook block"), status);
    this.el = h(
      "section",
      {},
      h("h3", {}, tr("Embed in a page")),
      h("label.choose", {}, h("span", {}, tr("Caption")), this.#caption),
      h("label.choose", {}, h("span", {}, tr("Slider")), this.#slider),
      this.#element.el,
      this.#block?.el,
      this.#note,
      elementHelp(site),
      this.#block && bookHelp(site),
    );
    this.#job = new Job("Whole", scenario.run);
    closed.addEventListener("abort", () => this.#job.end());
    this.#drawPosters();
    this.#offerSliders(closed);
  }

  #keepCaption() {
    inSession((session) => session.setItem(CAPTION_KEY, this.#caption.value));
    this.#update();
  }

  #update() {
    const choices = { language: this.#language, params: this.#slider.value, caption: this.#caption.value.trim() };
    this.#element.show(this.#posters ? elementCode(site, this.#scenario, this.#posters, choices) : "");
    this.#block?.show(bookBlock(this.#scenario.text, { ...this.#scenario.block, ...choices }));
  }

  /** Draws the static images for the chosen slider, with which a picture may also show durations. */
  async #drawPosters() {
    const [job, control] = [this.#job, this.#slider.value];
    this.#showPosters(undefined, tr("Drawing the static image for the HTML element…"));
    try {
      for (let share = 0; share < 1;) share = await job.ask("work");
      const posters = await Promise.all(POSTER_WIDTHS.map(async (width) => posterOf(await job.ask("poster", width, control))));
      if (control === this.#slider.value) this.#showPosters(posters, tr("The HTML element includes a static image of the run."));
    } catch (error) {
      this.#showPosters([], tr("The HTML element has no static image: {reason}.", { reason: error.message }));
    }
  }

  /** @param {Poster[] | undefined} posters @param {string} note */
  #showPosters(posters, note) {
    [this.#posters, this.#note.textContent] = [posters, note];
    this.#update();
  }

  /** @param {AbortSignal} closed */
  async #offerSliders(closed) {
    for await (const { id, label } of effectiveSliders(this.#scenario.run, closed)) this.#slider.append(h("option", { value: id }, label));
    this.#slider.setAttribute("aria-busy", "false");
  }
}

/** @param {string} svg @returns {Poster} */
function posterOf(svg) {
  // The page's content security policy allows no parser.
  const [width, height] = (/width="([\d.]+)" height="([\d.]+)"/.exec(svg) ?? []).slice(1).map((length) => Math.ceil(Number(length)));
  const description = /<desc>(.*?)<\/desc>/s.exec(svg)?.[1] ?? "";
  return { svg, width, height, alt: description.replace(/&(\w+);/g, (_, name) => ENTITIES[name]) };
}
