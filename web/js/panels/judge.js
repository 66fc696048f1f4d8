// The dialog that judges a history from elsewhere: pasted, chosen or dropped; nothing leaves the page.

import { pinch } from "../figure/about.js";
import { inline } from "./below.js";
import { Job } from "../workers/job.js";
import { size, styles } from "./share.js";
import { fillTable } from "../figure/notes.js";
import { openDialog } from "../figure/menu.js";
import {
  button,
  clamp,
  compressed,
  currentPanel,
  dark,
  fragment,
  h,
  mark,
  save,
  show,
  SIGNS,
  text,
  wheeled,
  WORDS,
  zoomButtons,
} from "../figure/shell.js";

/** Larger files are for the command line, in bytes. */
const FILE_MAX = 32e6;
/** More text is not shown in the field, in bytes. */
const SHOWN_MAX = 1e6;
/** Longer links are cut by who passes them on, in letters. */
const LINK_MAX = 8000;
/** How long is searched, in milliseconds. */
const BUDGET = 60_000;

/** More keys are not listed. */
const KEYS_MAX = 50;

const MODELS = [
  ["auto", "Detect from the operations"],
  ["register", "Registers: read, write"],
  ["cas-register", "Registers: read, write, cas"],
  ["multi-register", "Transactions over registers: txn"],
  ["kv", "Key-value store: get, put, append"],
  ["mutex", "Locks: acquire, release"],
  ["fifo-queue", "Queues: enqueue, dequeue"],
  ["set", "Sets: add, read"],
  ["list-append", "Isolation, with lists: txn"],
  ["rw-register", "Isolation, with registers: txn"],
];

/** Histories to try, from the site's own folder: file, model, label. */
const EXAMPLES = [
  ["register-raft.edn", "register", "Raft without faults"],
  ["register-stale-read.edn", "register", "Stale read in a partition"],
  ["kv-lost-append.json", "kv", "Lost append"],
  ["mutex-expired-lease.csv", "mutex", "Lock with two holders"],
  ["list-append-write-skew.edn", "list-append", "Write skew"],
  ["rw-register-long-fork.edn", "rw-register", "Long fork"],
];

/** @type {Judge | null} */
let open = null;

/** Opens it, with a file if there is one. */
export async function judge(figure, file) {
  await styles(document);
  open ??= new Judge(figure);
  if (file) await open?.take(file);
}

class Judge {
  /** @type {Job<"Outside"> | null} */
  job = null;

  /** @param {import("../figure/figure.js").Figure} figure */
  constructor(figure) {
    this.base = figure.base;
    const resume = figure.hold();
    this.model = h("select", { "aria-label": "Data type" }, ...MODELS.map(([value, label]) => h("option", { value }, label)));
    this.init = h("input", { type: "text", placeholder: "nil" });
    this.field = h("textarea", {
      rows: 8,
      spellcheck: false,
      "aria-label": "History",
      placeholder: "{:process 0, :type :invoke, :f :write, :value 3}",
    });
    // What is typed takes the place of a file that is too long to be shown.
    this.field.addEventListener("input", () => ((this.long = null), this.outdate()));
    for (const input of [this.model, this.init]) input.addEventListener("change", () => this.outdate());
    this.field.addEventListener("paste", (event) => this.paste(event));
    // The same file may be chosen again, once it is corrected.
    this.file = h("input", { type: "file", hidden: true, onclick: () => (this.file.value = "") });
    this.file.addEventListener("change", () => this.file.files[0] && this.take(this.file.files[0]));
    this.go = button("Check the history", () => this.judge());
    this.stop = button("Cancel", () => this.end("The check was cancelled."));
    this.stop.hidden = true;
    this.status = h("p", { role: "status" });
    this.error = h("p.failed", { role: "alert", hidden: true });
    this.result = h("div.result");
    const dialog = openDialog(document.body, "Check a history from your own system", ...this.content());
    dialog.classList.add("share", "judge");
    dialog.addEventListener("close", () => {
      open = null;
      mark("judge", false);
      this.end();
      resume();
    });
    this.recall();
    mark("judge", true);
  }

  /** Judges the history that the address carries, if it does. */
  async recall() {
    const asked = new URLSearchParams(currentPanel().split("?")[1]);
    const packed = asked.get("history");
    if (!packed) return;
    this.model.value = asked.get("model") ?? "auto";
    this.init.value = asked.get("init") ?? "";
    const content = packed.length <= LINK_MAX && (await unpack(packed).catch(() => null));
    if (content) this.take(new File([content], "the history in the link"));
    else this.fail("the history in the link is damaged");
  }

  /** A link to this history, if it is short enough for one. */
  async link() {
    const asked = new URLSearchParams({
      model: this.model.value,
      init: this.init.value,
      history: await compressed(this.field.value, "deflate-raw"),
    });
    const { href } = new URL(fragment(`judge?${asked}`), location.href.split("#")[0]);
    return !this.long && href.length <= LINK_MAX ? href : null;
  }

  /** Copies it, or shows it where the browser refuses. */
  async copy() {
    const link = await this.link();
    if (!link) return text(this.status, "The history is too long for a link. Share its file instead.");
    const done = await navigator.clipboard?.writeText(link).then(
      () => true,
      () => false,
    );
    text(this.status, done ? "Link copied. It contains the whole history." : link);
  }

  content() {
    return [
      h(
        "p",
        {},
        "Check a recorded history for linearizability or transaction isolation. Paste the history or drop its file here, as Jepsen EDN, Jepsen log lines, JSON or CSV. The data does not leave this browser.",
      ),
      h(
        "div.buttons",
        { role: "group", "aria-label": "Try an example" },
        h("span", {}, "Try an example:"),
        ...EXAMPLES.map(([file, model, label]) => button(label, () => this.example(file, model))),
      ),
      h("div.asked", {}, h("label", {}, "Data type ", this.model), h("label", {}, "Initial value ", this.init)),
      this.field,
      h(
        "div.buttons",
        {},
        this.go,
        button("Choose a file", () => this.file.click()),
        button("Copy a link to the history", () => this.copy()),
        this.stop,
        this.file,
      ),
      this.status,
      this.error,
      this.result,
    ];
  }

  /** Takes what is pasted as it takes a file, if it is one, or too long for the field. */
  paste(event) {
    const data = event.clipboardData;
    const content = data.getData("text");
    const file = data.files[0] ?? (content.length > SHOWN_MAX ? new File([content], "pasted text") : null);
    if (!file) return;
    event.preventDefault();
    this.take(file);
  }

  /** Takes a file, and judges it at once. */
  async take(file) {
    this.end();
    if (file.size > FILE_MAX)
      return this.fail(`the size of ${file.name} is ${size(file.size)}. For more than ${size(FILE_MAX)}, use the command bivalent judge`);
    const turn = (this.turn = {});
    const content = await file.text().catch(() => null);
    // Another one was taken meanwhile.
    if (turn !== this.turn) return;
    if (content == null) return this.fail(`could not read ${file.name} as a file`);
    const long = content.length > SHOWN_MAX;
    this.long = long ? content : null;
    this.field.value = long ? `${file.name}: ${size(file.size)}` : content;
    this.judge();
  }

  /** Takes one of the site's examples. */
  async example(file, model) {
    this.end();
    const turn = (this.turn = {});
    const answer = await fetch(new URL(`histories/${file}`, this.base)).catch(() => null);
    if (turn !== this.turn) return;
    if (!answer?.ok) return this.fail(`the example ${file} could not be loaded`);
    this.model.value = model;
    this.init.value = "";
    this.take(new File([await answer.blob()], file));
  }

  async judge() {
    this.end();
    const job = (this.job = new Job(this.base, "Outside", this.long ?? this.field.value, this.model.value, this.init.value));
    this.stop.hidden = false;
    text(this.status, "Reading the history…");
    try {
      await job.started;
      await this.search(job);
      const told = await job.ask("told");
      text(this.status, "");
      this.show(told);
      const lanes = new Lanes(job);
      this.result.append(lanes.el);
      await lanes.draw(told.start);
    } catch (error) {
      // Of an attempt that was given up nothing is said here.
      if (job === this.job) this.fail(error.message);
    }
    if (job === this.job) this.stop.hidden = true;
  }

  /** Searches until it is decided, or the time is spent. */
  async search(job) {
    const until = performance.now() + BUDGET;
    for (let steps = 0; steps != null && performance.now() < until;) {
      steps = await job.ask("advance");
      if (steps) text(this.status, `The search is at step ${steps.toLocaleString("en")}.`);
    }
  }

  /** @param {import("../../types/page.d.ts").Told} told */
  show({ standing, label, limit, operations, steps, heading, witness, why, parts, keys, cycle }) {
    const advice = "The command bivalent judge can search for longer.";
    const limits = {
      memory: `The search reached its memory limit. ${advice}`,
      time: `The search timed out after ${BUDGET / 1000} s. ${advice}`,
      empty: "No operation succeeded, so there was nothing to check.",
    };
    const checked = { holds: "There is an order of all operations that explains every response.", violated: `${heading}.` };
    const sign = h("i", { "aria-hidden": "true" }, SIGNS[standing]);
    const summary = h("p.found", {}, sign, h("b", {}, label), h("span.hide", {}, ` (${WORDS[standing]})`));
    const chip = h("div.chip", {}, summary, h("p", {}, checked[standing] ?? limits[limit]));
    chip.dataset.standing = standing;
    if (why.length) chip.append(h("p", {}, why.join(" ")));
    if (keys.length) chip.append(this.list(parts, keys));
    const rows = witness.slice(0, 50).map((cells) => h("tr", {}, ...cells.map((cell) => h("td", {}, cell))));
    const accused = witness.length
      ? h("div.scroll", { tabIndex: 0, role: "region", "aria-label": heading }, h("table", {}, h("tbody", {}, ...rows)))
      : null;
    this.result.append(
      chip,
      ...[
        cycle &&
          h("div.scroll.picture.cycle", { tabIndex: 0, role: "region", "aria-label": "Cycle of transactions" }, inline(cycle, "cycle")),
        accused,
        h(
          "p",
          {},
          h("small", {}, `${operations.toLocaleString("en")} operation${operations === 1 ? "" : "s"}, ${steps.toLocaleString("en")} steps`),
        ),
      ].filter(Boolean),
    );
  }

  /** How each key or model stands: keys that do not hold first, and not more than can be read. */
  list(parts, keys) {
    const first =
      parts !== "Key by key"
        ? keys
        : [...keys.filter(({ standing }) => standing !== "holds"), ...keys.filter(({ standing }) => standing === "holds")];
    const shown = first
      .slice(0, KEYS_MAX)
      .map(({ key, standing, label }) => h("li", {}, `${SIGNS[standing]} ${key || "no key"}: ${label}`));
    const more = keys.length - shown.length;
    return h("ul.by-key", { "aria-label": parts }, ...shown, more ? h("li", {}, `and ${more.toLocaleString("en")} more keys`) : null);
  }

  /** Says that what was found is not about what is asked now. */
  outdate() {
    const words = "The input has changed. Check the history again.";
    if (!this.stop.hidden) return this.end(words);
    if (!this.result.firstChild) return;
    this.result.classList.add("old");
    text(this.status, words);
  }

  /** Gives up what is under way, and what was found before. */
  end(why = "") {
    this.turn = null;
    this.result.classList.remove("old");
    this.job?.end();
    this.job = null;
    this.result.replaceChildren();
    this.error.hidden = this.stop.hidden = true;
    text(this.status, why);
  }

  fail(message) {
    this.end();
    text(this.error, `${message[0].toUpperCase()}${message.slice(1)}.`);
    this.error.hidden = false;
  }
}

/** The text of a compressed history in a link. */
async function unpack(letters) {
  const packed = atob(letters.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(packed, (letter) => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).text();
}

/** The picture of a history: a part of it at a time, closer or farther. */
class Lanes {
  /** @type {import("../../types/wire.d.ts").Drawing} */
  drawn;
  /** How many times as much time was asked for since the last picture. */
  factor = 1;

  /** @param {Job<"Outside">} job */
  constructor(job) {
    this.job = job;
    this.picture = h("div.scroll.picture.lanes", { tabIndex: 0, role: "region", "aria-label": "Client history" });
    this.table = h("table");
    this.where = h("small", { role: "status" });
    this.earlier = button("Show earlier events", () => this.draw(2 * this.drawn.first - this.drawn.last, this.drawn.step));
    this.later = button("Show later events", () => this.draw(this.drawn.last, this.drawn.step));
    const zoom = zoomButtons(
      (factor) => this.zoomBy(factor),
      () => this.fit(),
    );
    const keep = button("Save as SVG", () => this.keep());
    const words = h("div.scroll", { tabIndex: 0, role: "region", "aria-label": "The history as a table" }, this.table);
    this.el = h(
      "div",
      {},
      h("div.buttons", {}, this.where, this.earlier, this.later, zoom, keep),
      this.picture,
      h("details.alternative", {}, h("summary", {}, "The history as a table"), words),
    );
    pinch(this.picture, (factor) => this.zoomBy(factor));
    this.picture.addEventListener("wheel", (event) => this.wheel(event), { passive: false });
    this.picture.addEventListener("keydown", (event) => this.press(event));
  }

  /** Shows the events from `first` on, so many pixels from each other, or as far as their words need. */
  async draw(first, step = 0) {
    const drawn = (this.drawn = await this.job.ask("draw", Math.max(0, first), step));
    this.picture.replaceChildren(names(drawn), inline(drawn.svg, "lanes"));
    fillTable(this.table, drawn.alternative);
    const events = `Events ${drawn.first + 1} to ${drawn.last} of ${drawn.events}`;
    text(this.where, `${events}, in order. Distances do not represent time.`);
    this.earlier.disabled = drawn.first === 0;
    this.later.disabled = drawn.last >= drawn.events;
    for (const move of [this.earlier, this.later]) show(move, drawn.last - drawn.first < drawn.events);
    if (drawn.focus != null) this.picture.scrollLeft = drawn.focus - 80;
  }

  /** Shows so many times as much time around what is in the middle. */
  async zoomBy(factor) {
    const waits = this.factor !== 1;
    this.factor *= factor;
    // What is asked for while a picture is made goes into the next one.
    if (waits || !this.drawn) return;
    while (this.factor !== 1) {
      const { first, last, left, step, events } = this.drawn;
      const middle = this.picture.clientWidth / 2;
      const at = first + (this.picture.scrollLeft + middle - left) / step;
      const to = clamp(step / this.factor, 2, 400);
      const before = this.factor;
      const half = Math.round(((last - first) * step) / to / 2);
      await this.draw(clamp(Math.round(at) - half, 0, Math.max(0, events - 2 * half)), to);
      this.picture.scrollLeft = left + (at - this.drawn.first) * this.drawn.step - middle;
      this.factor /= before;
    }
  }

  /** Shows all operations of the contradiction together, or the whole history, as far as it can. */
  fit() {
    const { left, matter } = this.drawn;
    const [first, last] = matter;
    this.draw(first, clamp((this.picture.clientWidth - left - 20) / (last - first + 1), 2, 96));
  }

  wheel(event) {
    const factor = wheeled(event);
    if (!factor) return;
    event.preventDefault();
    this.zoomBy(factor);
  }

  press(event) {
    const does = { "+": () => this.zoomBy(1 / 2), "-": () => this.zoomBy(2), 0: () => this.draw(this.drawn.first) }[event.key];
    if (!does || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    does();
  }

  async keep() {
    const svg = await this.job.ask("picture", this.drawn.first, this.drawn.step, dark());
    save("history.svg", new Blob([svg], { type: "image/svg+xml" }));
  }
}

/** The names of the lanes, which stay in sight when the picture is scrolled. */
function names({ lanes, height }) {
  const el = h("ol.names", { "aria-hidden": "true" }, ...lanes.map((name) => h("li", {}, name)));
  el.style.setProperty("--lane", `${height}px`);
  return el;
}
