// "Why?": the causal past of something in ink and all else pale, and the path back to its first cause.

import { Job } from "../workers/job.js";
import { button, h, onEscape, text } from "../figure/shell.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** @import { Past } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */

/** A picture draws no more messages than this, so no more are inked. */
const IN_SIGHT = 1000;

/**
 * Answers a question such as `o:3@1.5` under the picture, until it is closed or the run changes.
 * @param {Figure} figure
 * @param {string} question
 */
export async function why(figure, question) {
  figure.asked?.close();
  figure.guide.suspend();
  // The main picture shows few messages, and the causes are chains of messages.
  if (!figure.stage.view && figure.stage.tabs.indexOf("lanes")) figure.stage.lookAt("lanes");
  figure.pause();
  const answer = new Answer(figure, question);
  figure.setAnswer(answer);
  await answer.find();
}

export class Answer {
  /** @type {Past} */
  past;
  step = 0;

  /** @param {Figure} figure @param {string} question */
  constructor(figure, question) {
    this.figure = figure;
    this.question = question;
    this.job = new Job("Whole", figure.call("link", false));
    this.words = h("p.serif", { role: "status" }, tr("Finding the causes…"));
    this.count = h("small");
    this.effect = button(tr("Show the effect"), () => this.show(this.step - 1));
    this.cause = button(tr("Show the cause"), () => this.show(this.step + 1), null, "button.go");
    this.effect.disabled = this.cause.disabled = true;
    const close = button(tr("Close"), () => this.close());
    const onkeydown = onEscape(() => this.close());
    const steps = h("div.steps", {}, this.count, this.effect, this.cause, close);
    this.el = h("div.caption.causes", { role: "group", "aria-label": tr("Why?"), tabIndex: -1, onkeydown }, this.words, steps);
    figure.stage.pin.append(this.el);
    this.el.focus({ preventScroll: true });
  }

  async find() {
    try {
      this.past = await this.job.ask("why", this.question);
      this.show(0);
    } catch (error) {
      text(this.words, tr("Could not find the causes: {reason}.", { reason: error.message }));
    }
    this.job.end();
  }

  /** Shows a step of the path: 0 is the event itself, the last its first cause. */
  show(step) {
    const { figure } = this;
    const { events, targets, path } = this.past;
    const { at, words, target } = path[(this.step = step)];
    const first = step === path.length - 1;
    const time = figure.says(at);
    text(
      this.words,
      first ? tr("First cause, at {time}: {event}", { time, event: words }) : tr("At {time}: {event}", { time, event: words }),
    );
    const position = tr("{number} of {total}.", { number: step + 1, total: path.length });
    const influence = tr(
      [
        "The highlighted earlier event may have influenced it. The dimmed events cannot have.",
        "The {count} highlighted earlier events may have influenced it. The dimmed events cannot have.",
      ],
      { count: events },
    );
    text(this.count, sentences(position, influence));
    // A button that is switched off would take the focus with it.
    if (first || !step) this.el.focus({ preventScroll: true });
    this.effect.disabled = !step;
    this.cause.disabled = first;
    const begun = targets.filter(([since]) => since <= at).map(([, one]) => one);
    const inked = begun.filter((one, index) => one.startsWith("n:") || index >= begun.length - IN_SIGHT);
    figure.highlights.set("why", [target, ...inked.map((one) => `past:${one}`)]);
    figure.seek(at);
  }

  close() {
    const { figure } = this;
    this.job.end();
    if (this.el.matches(":focus-within")) figure.transport.el.querySelector(".play")?.focus({ preventScroll: true });
    this.el.remove();
    figure.setAnswer(null);
    figure.highlights.set("why", []);
  }
}
