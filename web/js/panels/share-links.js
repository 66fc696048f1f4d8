// The links and embed code in the Share dialog.

import { button, h, packed, permalink, show, text } from "../figure/shell.js";
import { asset } from "../site/addresses.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Catalogue } from "../../types/page.d.ts" */

const LABELS = ["Link", "Link to the start", "HTML element", "iframe", "mdBook block"];

/** The number of events to compute between two chances for the page to respond. */
const SLICE = 5000;

/** The dialog waits this many milliseconds for the fingerprint before it opens without one. */
const WAIT = 500;

const TOO_LARGE =
  "These settings do not fit in a link, which holds at most 64 KiB. The links below, and the files that are made from them, " +
  "will not reproduce this run. Remove some interventions, or shorten the text that you entered.";

/**
 * Builds the dialog's section of things to copy.
 * @param {Figure} figure
 * @param {AbortSignal} closed stops the computation of the fingerprint
 * @returns {Promise<HTMLElement>}
 */
export async function linkSection(figure, closed) {
  const status = h("p.hide", { role: "status" });
  const fields = LABELS.map((label) => new CopyField(label, status));
  const pending = h("p", { role: "status" }, "The run's fingerprint is still being computed. The links already work without it.");
  let base = figure.base;
  const update = async () => {
    if (!figure.player) return;
    show(pending, !figure.call("has_fingerprint"));
    (await snippets(figure, base)).forEach((value, at) => fields[at].show(value));
  };
  const computed = computeRun(figure, closed);
  const timeout = new Promise((resolve) => {
    setTimeout(resolve, WAIT);
  });
  const versions = versionChoice(figure.base, (chosen) => {
    base = chosen;
    update();
  });
  await Promise.all([versions, Promise.race([computed, timeout])]);
  await update();
  computed.then(update);
  const warning = figure.call("fits_in_link") ? null : h("p.failed", { role: "alert" }, TOO_LARGE);
  const about = h("p.about", {}, "The first link and the embed codes open at this moment and in this view.");
  return h("section", {}, h("h3", {}, "Copy"), warning, about, ...fields.map(({ el }) => el), await versions, pending, status);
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
 * The text of each field, in the order of LABELS.
 * @param {Figure} figure
 * @param {URL} base the site that the links lead to
 * @returns {Promise<string[]>}
 */
async function snippets(figure, base) {
  const run = permalink(figure, true);
  const [here, start] = [run, permalink(figure, false)].map((link) => figure.address(link, base));
  const frame = await packed(here.replace("?", "?embed&"));
  return [
    await packed(here),
    await packed(start),
    `<script type="module" src="${new URL("bivalent.js", base)}"></script>\n<bivalent-figure src="${escaped(run)}"></bivalent-figure>`,
    `<iframe src="${escaped(frame)}" sandbox="allow-scripts" width="700" height="560" title="${escaped(figure.entry.title)}"></iframe>`,
    `\`\`\`bivalent\n${run}\n\`\`\``,
  ];
}

/** @param {string} value */
const escaped = (value) => value.replace(/&/g, "&amp;").replace(/"/g, "&quot;").replace(/</g, "&lt;");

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
  if (base.pathname.endsWith(`/v/${version}/`)) return h("p.about", {}, `These links use version ${version}, which never changes.`);
  if (!pinned) return null;
  const box = h("input", { type: "checkbox", onchange: () => onChange(box.checked ? new URL(pinned, base) : base) });
  return h("label.pinned", {}, box, `Use version ${version}, which never changes`);
}

/** A read-only text with a Copy button. If the browser refuses to copy, the text is selected instead. */
export class CopyField {
  /**
   * @param {string} label
   * @param {HTMLElement} status announces the result to a screen reader
   */
  constructor(label, status) {
    this.label = label;
    this.status = status;
    this.button = button("Copy", () => this.copy());
    this.name("Copy");
    this.el = h("div.copy");
  }

  /** @param {string} value */
  show(value) {
    if (!this.box) {
      const rows = value.split("\n").length;
      const box = (this.box = rows > 1 ? h("textarea", { rows }) : h("input", { type: "text" }));
      Object.assign(box, { readOnly: true, spellcheck: false });
      box.setAttribute("aria-label", this.label);
      box.addEventListener("focus", () => box.select());
      this.el.append(h("span", { "aria-hidden": "true" }, this.label), box, this.button);
    }
    this.box.value = value;
  }

  async copy() {
    const done = await navigator.clipboard?.writeText(this.box.value).then(
      () => true,
      () => false,
    );
    if (!done) this.box.select();
    this.name(done ? "Copied" : "Selected");
    text(this.status, done ? `${this.label} copied.` : `${this.label} is selected: copy it with the keyboard.`);
    setTimeout(() => this.name("Copy"), 2000);
  }

  /** @param {string} word the button's text */
  name(word) {
    text(this.button, word);
    this.button.setAttribute("aria-label", `${word}: ${this.label}`);
  }
}
