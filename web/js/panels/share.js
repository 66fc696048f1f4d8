// The dialog of links, lines of code and files. It and its styles are loaded when it is opened.

import { Job } from "../workers/job.js";
import { openDialog } from "../figure/menu.js";
import { linkSection } from "./share-links.js";
import { button, dark, h, packed, permalink, save, SIDE_BY_SIDE, text, trusted } from "../figure/shell.js";

/** Opens it for the run at hand; in a frame of no origin, which may keep none, without files. */
export async function share(figure) {
  const host = figure.page ? document.body : figure.root;
  const isOpen = () => host.querySelector("dialog");
  if (isOpen()) return;
  const closed = new AbortController();
  const resume = figure.hold();
  const [links] = await Promise.all([linkSection(figure, closed.signal), styles(figure.root.getRootNode())]);
  // Asked for twice, or of a figure that has stopped meanwhile.
  if (!figure.player || isOpen()) return closed.abort();
  const files = origin === "null" ? null : new Files(figure);
  /** @type {(() => void) | null} */
  let next = null;
  const own =
    figure.page &&
    figure.entry.history &&
    judgeSection(() => {
      next = () => figure.later("judge");
      dialog.close();
    });
  const more = figure.page
    ? null
    : h(
        "p",
        {},
        "To sweep over many runs, explore every schedule or check your own history, ",
        h("a", { href: figure.address(figure.link(true)), target: "_blank" }, "open this run on its own page"),
        ".",
      );
  const room =
    figure.page &&
    forRoom(figure, () => {
      next = () => figure.later("present");
      dialog.close();
    });
  const sections = [links, room, files && files.el, own, more].filter(Boolean);
  const dialog = openDialog(host, "Share this run", ...sections);
  dialog.classList.add("share");
  dialog.addEventListener("close", () => {
    closed.abort();
    files?.cancel();
    resume();
    next?.();
  });
}

let rules;
/** The dialogs' sheet by the window of its document: no other document takes it. */
const sheets = new WeakMap();

/** Puts the dialogs' styles into the page or the shadow root where they are to stand. */
export async function styles(root) {
  rules ??= fetch(new URL("share.css", import.meta.url)).then((answer) => answer.text());
  try {
    const text = await rules;
    const { defaultView } = root.ownerDocument ?? root;
    const made = sheets.get(defaultView) ?? new defaultView.CSSStyleSheet();
    sheets.set(defaultView, made);
    made.replaceSync(text);
    if (!root.adoptedStyleSheets.includes(made)) root.adoptedStyleSheets.push(made);
  } catch {
    // Plain, and tried again the next time.
    rules = null;
  }
}

const section = (title, ...content) => h("section", {}, h("h3", {}, title), ...content);

/** What can be kept as a file. The whole run is computed once, in a worker, when the first is asked for. */
class Files {
  constructor(figure) {
    this.figure = figure;
    this.id = figure.entry.id;
    this.address = figure.address(permalink(figure, true));
    this.status = h("p", { role: "status" });
    this.stop = button("Cancel", () => this.cancel());
    this.stop.hidden = true;
    const form = (of, label, suffix, type, ...ask) =>
      button(label, () => this.written(`${of} as ${label}`, `${this.id}-${suffix}`, type, ...ask));
    this.el = section(
      "Save as a file",
      row(
        "Picture",
        "at the current time",
        button("SVG", () => this.svg()),
        button("PNG", () => this.png()),
      ),
      figure.entry.history
        ? row(
            "History",
            "client operations",
            form("History", "JSON", "history.json", "application/json", "history", "json"),
            form("History", "Jepsen EDN", "history.edn", "text/plain", "history", "edn"),
            form("History", "CSV", "history.csv", "text/csv", "history", "csv"),
          )
        : null,
      row(
        "Trace",
        "every event",
        form("Trace", "JSON lines", "trace.jsonl", "application/jsonl", "trace", "json"),
        form("Trace", "ShiViz log", "shiviz.log", "text/plain", "trace", "shiviz"),
      ),
      h("div.progress", {}, this.status, this.stop),
    );
  }

  /** The size of an exported picture: the figure's own, unless the screen is narrow. */
  get size() {
    const { width, height } = this.figure.stage;
    return width < SIDE_BY_SIDE ? [915, 472] : [width, height];
  }

  svg() {
    const theme = dark(this.figure.themed);
    this.written("Picture as SVG", `${this.id}.svg`, "image/svg+xml", "svg", ...this.size, this.figure.stage.view, theme);
  }

  /** Painted by the figure itself, twice as fine as its pixels, with its address below. */
  async png() {
    const { figure, address } = this;
    const [width, height] = this.size;
    const canvas = h("canvas", { width: width * 2, height: height * 2 });
    const context = canvas.getContext("2d");
    const color = (name) => getComputedStyle(figure.root).getPropertyValue(name);
    context.font = "10px system-ui,sans-serif";
    const lines = broken(context, address, width - 16);
    const foot = height - 14 * lines.length;
    figure.call("frame", width, foot, 2, figure.stage.view);
    context.save();
    figure.call("paint", context, dark(figure.themed));
    context.restore();
    figure.stage.frame();
    context.scale(2, 2);
    context.fillStyle = color("--muted");
    lines.forEach((line, at) => context.fillText(line, 8, foot + 14 * at + 10));
    // A page has a ground, a file has not.
    context.globalCompositeOperation = "destination-over";
    context.fillStyle = color("--surface");
    context.fillRect(0, 0, width, height);
    const blob = await new Promise((resolve) => {
      canvas.toBlob(resolve, "image/png");
    });
    if (blob) this.save(`${this.id}.png`, described(blob, address));
    else text(this.status, "This browser could not create the image.");
  }

  /** Has the worker write a file. */
  async written(what, name, type, method, ...args) {
    if (this.busy) return;
    this.busy = true;
    this.stop.hidden = false;
    try {
      const content = await this.compute(method, ...args);
      this.save(name, new Blob([content], { type }));
    } catch (error) {
      this.cancel();
      text(this.status, `${what}: ${error.message}.`);
    }
    this.busy = false;
    this.stop.hidden = true;
  }

  async compute(method, ...args) {
    const job = (this.job ??= new Job(this.figure.base, "Whole", this.address));
    text(this.status, "Computing the run…");
    for (let part = 0; part < 1;) {
      part = await job.ask("work");
      text(this.status, part < 1 ? `Computing the run: ${Math.floor(part * 100)} %` : "Writing the file…");
    }
    return job.ask(method, ...args);
  }

  save(name, blob) {
    save(name, blob);
    text(this.status, `Saved ${name}: ${size(blob.size)}.`);
  }

  cancel() {
    this.job?.end();
    this.job = null;
  }
}

/** An address in lines, broken wherever it must be; of a very long one the first three. */
function broken(context, address, width) {
  const lines = [""];
  for (const letter of address) {
    const longer = lines.at(-1) + letter;
    if (context.measureText(longer).width <= width) lines[lines.length - 1] = longer;
    else lines.push(letter);
  }
  return lines.length > 3 ? [...lines.slice(0, 2), `${lines[2].slice(0, -2)}…`] : lines;
}

/** A PNG with a description in the file, right after its header of 33 bytes. */
function described(png, description) {
  const chunk = new TextEncoder().encode(`....iTXtDescription\0\0\0\0\0${description}....`);
  const numbers = new DataView(chunk.buffer);
  let sum = -1;
  for (const byte of chunk.subarray(4, -4)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
  }
  numbers.setUint32(0, chunk.length - 12);
  numbers.setUint32(chunk.length - 4, ~sum);
  return new Blob([png.slice(0, 33), chunk, png.slice(33)], { type: png.type });
}

const row = (label, hint, ...buttons) =>
  h("div.keep", { role: "group", "aria-label": label }, h("span", {}, label, " ", h("small", {}, hint)), ...buttons);

/** Bytes, for people. */
export const size = (bytes) => (bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`);

/** For a class: the figure by itself in large type, and the link for those who sit too far away to copy it. */
function forRoom(figure, go) {
  const place = h("div.code", { role: "status" });
  const code = async () => {
    const link = await packed(figure.address(permalink(figure, true)));
    const job = new Job(figure.base, "Whole", link);
    try {
      const svg = await job.ask("code", link);
      place.replaceChildren(...new DOMParser().parseFromString(trusted.createHTML(svg), "text/html").body.children);
    } catch (error) {
      text(place, `Could not create the QR code: ${error.message}.`);
    }
    job.end();
  };
  return section(
    "For a lecture",
    h("p.buttons", {}, button("Present the figure in large type", go), button("Show the link as a QR code", code)),
    place,
  );
}

/** The way to histories from elsewhere. */
const judgeSection = (go) =>
  section(
    "Your own history",
    h("p", {}, "You can check and draw a history that you recorded from your own system."),
    button("Check your own history", go),
  );
