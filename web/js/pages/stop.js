// A stop of a tour or of the quiz: a prediction first, then the live run, then what it measured.
// The page holds all words, with the answers at its end: see crates/site/templates/step_macros.html.

import { button, h, stored } from "../figure/dom.js";
import { later } from "../figure/modules.js";

const KEPT = "bivalent-predictions";
/** About how long a run is played, in seconds. */
const PLAYED = 8;

/** The reader's predictions: by the id of a stop, the index of her choice. */
export const predictions = {
  read: () => new URLSearchParams(stored.get(KEPT) ?? ""),
  write: (all) => stored.set(KEPT, String(all) || null),
};

/** Makes all stops of the page live. */
export function stops() {
  const all = [...document.querySelectorAll(".stop[data-link]")].map((el) => new Stop(el));
  document.getElementById("again")?.addEventListener("click", () => {
    for (const stop of all) stop.forget();
    all[0].el.focus();
  });
  for (const el of document.querySelectorAll(".ask")) el.append(h("details", {}, h("summary", {}, "Answer"), copy(`${el.id}-answer`)));
}

/** A paragraph of the answers. */
const copy = (id) => h("p", {}, ...(document.getElementById(id)?.cloneNode(true).childNodes ?? []));

class Stop {
  constructor(el) {
    this.el = el;
    this.form = el.querySelector("form");
    this.result = el.querySelector(".result");
    this.ask();
    this.form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.commit();
      this.run().catch((error) => this.reveal(`The figure could not run here: ${error.message}.`));
    });
  }

  /** Shows the question. A prediction stands once it is made. */
  ask() {
    const { form } = this;
    form.reset();
    form.choice.value = predictions.read().get(this.el.id) ?? "";
    const made = Boolean(form.choice.value);
    form.querySelector("fieldset").disabled = made;
    Object.assign(form.querySelector("button"), { hidden: false, textContent: made ? "Run it again" : "Run it" });
  }

  forget() {
    const all = predictions.read();
    all.delete(this.el.id);
    predictions.write(all);
    this.el.querySelector("bivalent-figure")?.remove();
    this.el.classList.remove("revealed");
    this.result.replaceChildren();
    this.ask();
  }

  commit() {
    const all = predictions.read();
    all.set(this.el.id, this.form.choice.value);
    predictions.write(all);
    this.form.querySelector("fieldset").disabled = true;
    this.form.querySelector("button").hidden = true;
  }

  async run() {
    const { link, verdict = "none" } = this.el.dataset;
    const src = link.replace(/&t=[^&]*/, "");
    await later("bivalent");
    const live = h("bivalent-figure", { src, verdicts: verdict, actions: "none" });
    this.el.querySelector(".shown").append(live);
    const figure = await live.start();
    if (!figure?.player) throw new Error("it could not be loaded");
    const skip = button("Skip to the result", () => figure.seek(figure.call("end")));
    this.result.replaceChildren(skip);
    skip.focus({ preventScroll: true });
    live.scrollIntoView({ block: "nearest" });
    this.play(figure);
  }

  /**
   * Plays the run once it is computed, and reveals the result at its end.
   * @param {import("../figure/figure.js").Figure} figure
   */
  play(figure) {
    const { plain } = figure;
    const ended = () => {
      if (figure.working || figure.call("now") < figure.call("end")) return;
      figure.onTold = null;
      this.reveal(figure.plain === plain ? this.measured(figure.report) : "You changed the run: this is about the original one.");
      this.rest(figure);
    };
    figure.seek(0);
    figure.onTold = () => {
      const end = figure.call("end");
      if (!end || figure.call("computed") < end) return;
      figure.onTold = ended;
      figure.transport.setSpeed(end / 1e6 / PLAYED);
      if (figure.still) figure.seek(end);
      else if (!figure.playing && figure.moment < end) figure.toggle();
      ended();
    };
  }

  /** Goes back to where there is something to see: the violation, the fault that was measured, or else just after the timeline's last mark. */
  rest(figure) {
    const { since, standing } = figure.report.verdicts.find(({ id }) => id === this.el.dataset.verdict) ?? {};
    const end = figure.call("end");
    const done = figure.report.marks.at(-1)?.at ?? end;
    figure.pause();
    const [cut, heal] = ["cut", "heal"].map((kind) => figure.report.marks.find((mark) => mark.kind === kind)?.at);
    if (!standing && cut && heal) return figure.seek(Math.round((cut + heal) / 2));
    figure.seek(Math.round(standing === "violated" && since ? since + end / 100 : Math.max(since ?? 0, done) + end / 8));
  }

  /** @param {import("../../types/page.d.ts").Report} report */
  measured({ verdicts, readout }) {
    const verdict = verdicts.find(({ id }) => id === this.el.dataset.verdict);
    const reading = readout.find(({ id }) => id === this.el.dataset.reading);
    return reading ? `Measured: ${reading.label}, ${`${reading.text} ${reading.unit}`.trim()}.` : `Checked: ${verdict?.why}`;
  }

  reveal(measured) {
    const { choice } = this.form;
    const { right } = this.el.dataset;
    const words = choice[right].parentNode.textContent.trim();
    const good = choice.value === right;
    const outcome = h(good ? "p.outcome.good" : "p.outcome", { tabIndex: -1 }, `${good ? "✓ As" : "✕ Not as"} you predicted. ${words}.`);
    const focused = this.result.matches(":focus-within");
    this.result.replaceChildren(outcome, h("p.measured", {}, measured), copy(`${this.el.id}-lesson`));
    this.el.classList.add("revealed");
    if (focused) outcome.focus({ preventScroll: true });
  }
}
