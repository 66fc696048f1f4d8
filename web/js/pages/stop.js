// A step of a tour or of the quiz: first a prediction, then the live run, then its result.
// The page contains all the text, with the answers at its end. See crates/site/templates/step_macros.html.

import { button, h, stored } from "../figure/dom.js";
import { later } from "../site/basics.js";
import { askToReload } from "../site/release.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

const STORAGE_KEY = "bivalent-predictions";
/** The longest time that a run takes to play, in milliseconds. */
const PLAYBACK_DURATION = 20_000;

/** The reader's predictions, which map the id of a step to the index of the chosen answer. */
export const predictions = {
  read: () => new URLSearchParams(stored.get(STORAGE_KEY) ?? ""),
  write: (all) => stored.set(STORAGE_KEY, String(all) || null),
};

/** Makes all steps in the page interactive. */
export function activateSteps() {
  const all = [...document.querySelectorAll(".stop[data-link]")].map((el) => new TourStep(el));
  document.getElementById("again")?.addEventListener("click", () => {
    for (const step of all) step.forget();
    all[0].el.focus();
  });
  for (const el of document.querySelectorAll(".ask"))
    el.append(h("details", {}, h("summary", {}, tr("Answer", {}, "heading")), copy(`${el.id}-answer`)));
}

/** Returns a copy of one paragraph of the answer key. */
const copy = (id) => h("p", {}, ...(document.getElementById(id)?.cloneNode(true).childNodes ?? []));

class TourStep {
  constructor(el) {
    this.el = el;
    this.form = el.querySelector("form");
    this.result = el.querySelector(".result");
    this.ask();
    this.form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.commit();
      this.run().catch((error) => this.reveal(tr("The simulation could not run: {reason}.", { reason: error.message })));
    });
  }

  /** Shows the question. A saved prediction cannot be changed. */
  ask() {
    const { form } = this;
    form.reset();
    form.choice.value = predictions.read().get(this.el.id) ?? "";
    const made = Boolean(form.choice.value);
    form.querySelector("fieldset").disabled = made;
    Object.assign(form.querySelector("button"), {
      hidden: false,
      textContent: made ? tr("Run the simulation again") : tr("Run the simulation"),
    });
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
    const { link, view, verdict = "none" } = this.el.dataset;
    const src = String(new Link(link).without("t"));
    await later("bivalent").catch(askToReload);
    const live = h("bivalent-figure", { src, verdicts: verdict, actions: "none", transport: "play" });
    if (view) live.setAttribute("view", view);
    this.el.querySelector(".shown").append(live);
    const figure = await live.start();
    if (!figure?.player) throw new Error(tr("the diagram could not be loaded"));
    const skip = button(tr("Skip to the result"), () => figure.seek(figure.call("end")));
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
      figure.removeEventListener("report", ended);
      this.reveal(
        figure.plain === plain ? this.measured(figure.report) : tr("You changed the run. The answer applies to the original run."),
      );
      this.rest(figure);
    };
    figure.seek(0);
    const computed = () => {
      const end = figure.call("end");
      if (!end || figure.call("computed") < end) return;
      figure.removeEventListener("report", computed);
      figure.addEventListener("report", ended);
      if (figure.still || figure.stage.isTimeless) figure.seek(end);
      else if (!figure.playing && figure.moment < end) figure.toggle();
      figure.playback.pauseAt(end, PLAYBACK_DURATION);
      ended();
    };
    figure.addEventListener("report", computed);
  }

  /** Seeks to the most informative moment: the violation, the measured fault, or just after the timeline's last mark. */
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
    const metric = readout.find(({ id }) => id === this.el.dataset.metric);
    return metric
      ? tr("{label}: {value}.", { label: metric.label, value: `${metric.text} ${metric.unit}`.trim() })
      : tr("Checked: {explanation}", { explanation: verdict?.why ?? "" });
  }

  reveal(measured) {
    const { choice } = this.form;
    const { correct } = this.el.dataset;
    const answer = choice[correct].parentNode.textContent.trim();
    const good = choice.value === correct;
    const feedback = good ? `✓ ${tr("Your prediction was correct.")}` : `✕ ${tr("Your prediction was wrong.")}`;
    const outcome = h(good ? "p.outcome.good" : "p.outcome", { tabIndex: -1 }, `${feedback} ${tr("The answer: {answer}.", { answer })}`);
    const focused = this.result.matches(":focus-within");
    this.result.replaceChildren(outcome, h("p.measured", {}, measured), copy(`${this.el.id}-lesson`));
    this.el.classList.add("revealed");
    if (focused) outcome.focus({ preventScroll: true });
  }
}
