// The Share dialog, which offers links, embed code and files. This script and its styles load when the dialog first opens.

import { Job } from "../workers/job.js";
import { exportControls } from "../export/controls.js";
import { annotated } from "../export/png.js";
import { openDialog } from "../figure/menu.js";
import { showQrCode } from "./qr-code.js";
import { fold, linkSection } from "./share-links.js";
import { save } from "../figure/save.js";
import { button, h, permalink, text } from "../figure/shell.js";
import { asset } from "../site/addresses.js";
import { sharedStory } from "../story/shared-story.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/**
 * Opens the dialog for the figure's current run. In a sandboxed frame, whose origin is "null", the browser may
 * block downloads, so the dialog offers no files there.
 */
export async function share(figure) {
  const host = figure.page ? document.body : figure.root;
  const isOpen = () => host.querySelector("dialog");
  if (isOpen()) return;
  const closed = new AbortController();
  // The links and the files are made from the moment on the screen.
  if (figure.replay.isPassing) figure.replay.skip();
  const resume = figure.hold();
  const [links] = await Promise.all([linkSection(figure, closed.signal), styles(figure.root.getRootNode())]);
  // During the wait, the figure may have stopped, or a second click may have opened the dialog.
  if (!figure.player || isOpen()) return closed.abort();
  figure.useLanguage();
  const pictured = () => figure.address(figure.stage.panes.portable(permalink(figure, true)));
  const files = origin === "null" ? null : new Files(figure, pictured(), !figure.entry.clock);
  links.el.addEventListener("change", () => files?.setAddress(pictured()));
  /** @type {(() => void) | null} */
  let next = null;
  const own = figure.page && figure.entry.history && checkerSection(figure.base);
  const more = figure.page
    ? null
    : h(
        "p",
        {},
        ...tr("To sweep over many runs, explore every schedule or check your own history, {link}.", {
          link: h(
            "a",
            { href: figure.address(figure.link(true)), target: "_blank" },
            tr("open this run on its own page", {}, "link in: To sweep over many runs, …, {link}."),
          ),
        }),
      );
  const present = () => {
    next = () => figure.later("present");
    dialog.close();
  };
  const room = files && lectureSection(figure.page ? present : null, () => showQrCode(figure, links.address(), links.story()?.title));
  const story =
    figure.page &&
    storySection(() => {
      next = () => figure.later("editor");
      dialog.close();
    });
  const scenario = figure.page && scenarioSection(new URL(`${figure.language?.folder ?? ""}write/`, figure.base));
  const sections = [links.el, story, files && files.el, files && exportSection(figure), room, scenario, own, more].filter(Boolean);
  const dialog = openDialog(host, sharedStory(figure).story ? tr("Share this story") : tr("Share this run"), ...sections);
  dialog.classList.add("share");
  dialog.addEventListener("close", () => {
    closed.abort();
    files?.cancel();
    resume();
    next?.();
  });
}

let rules;
/** The dialogs' style sheet for each window. A document can adopt only the sheets that its own window has constructed. */
const sheets = new WeakMap();

/** Adds the dialogs' styles to `root`, which is the document or the shadow root that shows a dialog. */
export async function styles(root) {
  rules ??= fetch(asset("share.css")).then((answer) => answer.text());
  try {
    const text = await rules;
    const { defaultView } = root.ownerDocument ?? root;
    const made = sheets.get(defaultView) ?? new defaultView.CSSStyleSheet();
    sheets.set(defaultView, made);
    made.replaceSync(text);
    if (!root.adoptedStyleSheets.includes(made)) root.adoptedStyleSheets.push(made);
  } catch {
    // The dialog opens without styles, and the next call fetches them again.
    rules = null;
  }
}

/** Returns the section that exports the open story or the run, as an animation or as an offline file. */
function exportSection(figure) {
  const { story } = sharedStory(figure);
  const title = story ? tr("Save the story for slides or offline use") : tr("Save the run for slides or offline use");
  return fold(title, exportControls(figure, story && (() => story)));
}

/** The section that saves a picture, the history or the trace. A worker computes the whole run once, for the first file. */
export class Files {
  /**
   * @param {Pick<import("../figure/figure.js").Figure, "entry" | "language">} figure
   * @param {string} address the run's link, including the time and the view of the picture
   * @param {boolean} hasTimeAxis
   */
  constructor(figure, address, hasTimeAxis) {
    this.figure = figure;
    this.id = figure.entry.id;
    this.address = address;
    this.status = h("p", { role: "status" });
    this.stop = button(tr("Cancel"), () => this.cancel());
    this.stop.hidden = true;
    this.legend = h("input", { type: "checkbox" });
    this.link = h("input", { type: "checkbox", checked: true });
    this.dark = h("input", { type: "checkbox" });
    this.from = h("input", { type: "number", min: "0", step: "any", placeholder: tr("auto", {}, "time") });
    /** @type {(of: string, label: string, suffix: string, type: string, method: "history" | "trace", format: string) => HTMLElement} */
    const form = (of, label, suffix, type, method, format) =>
      button(label, () =>
        this.write(tr("{content} as {format}", { content: of, format: label }), `${this.id}-${suffix}`, async (job) => [
          new Blob([await job.ask(method, format)], { type }),
        ]),
      );
    this.el = fold(
      tr("Save as a file"),
      row(
        tr("Picture"),
        tr("for print, at the current time"),
        button("SVG", () => this.picture("svg")),
        button("PNG", () => this.picture("png")),
      ),
      this.pictureOptions(hasTimeAxis),
      figure.entry.history
        ? row(
            tr("History"),
            tr("client operations"),
            form(tr("History"), "JSON", "history.json", "application/json", "history", "json"),
            form(tr("History"), tr("Jepsen EDN"), "history.edn", "text/plain", "history", "edn"),
            form(tr("History"), "CSV", "history.csv", "text/csv", "history", "csv"),
          )
        : null,
      row(
        tr("Trace", {}, "noun"),
        tr("every event"),
        form(tr("Trace", {}, "noun"), tr("JSON lines"), "trace.jsonl", "application/jsonl", "trace", "json"),
        form(tr("Trace", {}, "noun"), tr("ShiViz log"), "shiviz.log", "text/plain", "trace", "shiviz"),
      ),
      h("div.progress", {}, this.status, this.stop),
    );
  }

  /** @param {string} address the run's link after a choice of panes */
  setAddress(address) {
    if (address === this.address) return;
    this.address = address;
    this.cancel();
  }

  /** The options of a picture, which match those of `bivalent render`. */
  pictureOptions(hasTimeAxis) {
    const choice = (box, label) => h("label.pinned", {}, box, label);
    const from = h("label.pinned", {}, ...tr("Start the time axis at {field} s", { field: this.from }));
    return h(
      "div.print",
      { role: "group", "aria-label": tr("Picture options") },
      choice(this.legend, tr("Add a legend")),
      choice(this.link, tr("Print the link")),
      choice(this.dark, tr("Use dark colours")),
      hasTimeAxis ? from : null,
    );
  }

  /** @param {"svg" | "png"} format */
  async picture(format) {
    if (!this.from.reportValidity()) return;
    const from = this.from.value === "" ? undefined : this.from.valueAsNumber;
    await this.write(tr("Picture as {format}", { format: format.toUpperCase() }), `${this.id}.${format}`, async (job) => {
      const note = await job.ask("compose", this.legend.checked, this.link.checked, from);
      if (format === "svg") return [new Blob([await job.ask("svg", this.dark.checked)], { type: "image/svg+xml" }), note];
      const bitmap = await job.ask("bitmap", this.dark.checked, PNG_SCALE, this.figure.language?.textTag ?? "en");
      return [await annotated(await png(bitmap), { description: this.address, scale: PNG_SCALE }), note];
    });
  }

  /**
   * Computes the run, and saves a file that is made from it.
   * @param {string} what the file's description in an error message
   * @param {string} name
   * @param {(job: Job<"Whole">) => Promise<[Blob, string?]>} make returns the file and an optional note
   */
  async write(what, name, make) {
    if (this.busy) return;
    this.busy = true;
    this.stop.hidden = false;
    try {
      const [blob, note] = await make(await this.compute());
      save(name, blob);
      // A sandboxed frame, whose origin is "null", may block the download without an error.
      const result =
        origin === "null"
          ? tr("Created {name}: {size}. If no download starts, open the run on its own page.", { name, size: size(blob.size) })
          : tr("Saved {name}: {size}.", { name, size: size(blob.size) });
      text(this.status, note ? sentences(result, note) : result);
    } catch (error) {
      this.cancel();
      text(this.status, tr("{file}: {reason}.", { file: what, reason: error.message }));
    }
    this.status.scrollIntoView({ block: "nearest" });
    this.busy = false;
    this.stop.hidden = true;
  }

  async compute() {
    const job = (this.job ??= new Job("Whole", this.address));
    text(this.status, tr("Computing the run…"));
    for (let part = 0; part < 1;) {
      part = await job.ask("work");
      text(this.status, part < 1 ? tr("Computing the run: {percent} %", { percent: Math.floor(part * 100) }) : tr("Writing the file…"));
    }
    return job;
  }

  cancel() {
    this.job?.end();
    this.job = null;
  }
}

/** PNG pixels per CSS pixel. The picture then has 288 dpi. */
const PNG_SCALE = 3;

/** @param {ImageBitmap} bitmap */
function png(bitmap) {
  const canvas = new OffscreenCanvas(bitmap.width, bitmap.height);
  canvas.getContext("2d")?.drawImage(bitmap, 0, 0);
  return canvas.convertToBlob();
}

const row = (label, hint, ...buttons) =>
  h("div.keep", { role: "group", "aria-label": label }, h("span", {}, label, " ", h("small", {}, hint)), ...buttons);

/** Formats a number of bytes in kB or MB. */
const size = (bytes) => (bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`);

/**
 * @param {(() => void) | null} present shows the figure alone; null if the figure has no page of its own
 * @param {() => void} showCode
 */
const lectureSection = (present, showCode) =>
  fold(
    tr("For a lecture"),
    h(
      "p.lecture",
      {},
      present && button(tr("Present the figure in large type"), present),
      button(tr("Show the link as a QR code"), showCode),
    ),
  );

/** @param {() => void} open opens the story editor */
const storySection = (open) =>
  h(
    "section",
    {},
    h("h3", {}, tr("Your own story")),
    h("p.about", {}, tr("Lead your readers through a run with your own steps, captions, names and questions.")),
    button(tr("Make a story"), open),
  );

/** @param {URL} href the address of the scenario editor */
const scenarioSection = (href) =>
  fold(
    tr("Your own scenario"),
    h("p", {}, tr("Describe a run in a few sentences, and get its sequence diagram.")),
    h("p", {}, h("a", { href }, tr("Write a scenario"))),
  );

/**
 * The link to the page that checks the reader's own history.
 * @param {URL} base
 */
const checkerSection = (base) =>
  fold(
    tr("Your own history"),
    h(
      "p",
      {},
      ...tr("You can {link} that you recorded from your own system.", {
        link: h("a", { href: new URL("check/", base) }, tr("check and draw a history", {}, "link in: You can {link} that you recorded …")),
      }),
    ),
  );
