// Chooses the change that a page's line "Try" offers: the most instructive one that the reader has not made yet.

import { choicesFor } from "./choices.js";
import { hasButtons, isShown, writeRaw } from "./parameters.js";
import { scaleOf } from "./slider-scale.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Choice, Invitation, Parameter, Value } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * A change with its text. It has a lesson's `invitation`, `settings` for the controls, or an `action` on the whole figure.
 * A suggestion with none of them starts a task.
 * @typedef {{ text: string, invitation?: Invitation, settings?: [string, string][], action?: Choice["action"] }} Suggestion
 */

/** @typedef {{ spec: Parameter, value: Value }} Control */

/** The ids of the actions that teach something, although they add no intervention. */
const INSTRUCTIVE = ["show-inversion", "open-counterexample", "run-example"];

/** @param {string} link */
const countInterventions = (link) => (new Link(link).get("ev") ?? "").split("@").length - 1;

/** @param {Parameter} spec @returns {string[]} the values that the control of a choice or a switch offers, or none for a slider */
const optionsOf = ({ kind, options = [], buttons }) =>
  kind === "switch" ? ["off", "on"] : (buttons?.map((ids) => ids.split("|")[0]) ?? options.map(({ id }) => id));

export class Suggestions {
  #figure;
  /** @type {Invitation | undefined} the lesson's invitation, until the reader has made its change */
  #first;
  /** @type {Map<string, Set<string>>} the values that the reader has seen, by parameter */
  #seen = new Map();
  #hasActed = false;

  /** @param {Figure} figure @param {Invitation | undefined} first the lesson's invitation */
  constructor(figure, first) {
    this.#figure = figure;
    this.#first = first;
  }

  /** Records the present run as seen, and returns the change to offer in it. */
  next() {
    const { guide, notes, report, plain, opening } = this.#figure;
    const controls = this.#controls();
    for (const { spec, value } of controls) {
      const button = spec.buttons?.map((ids) => ids.split("|")).find((ids) => ids.includes(value.text));
      this.#seen.set(spec.id, (this.#seen.get(spec.id) ?? new Set()).add(button?.[0] ?? value.text));
    }
    this.#hasActed ||= countInterventions(plain) > countInterventions(opening.plain);
    // A step's caption does not mention the cure.
    const cure = guide.step ? undefined : report.explanation?.cure;
    if (cure) return { text: cure.label, settings: cure.settings };
    if (guide.guiding || guide.story || notes?.tasks?.isActive) return undefined;
    return this.#lesson(controls) ?? this.#untried(controls) ?? { text: tr("Solve a task") };
  }

  /** @param {Suggestion} suggestion a suggestion that the reader has accepted, and that is not to be made again */
  complete({ invitation, action }) {
    if (invitation === this.#first) this.#first = undefined;
    if (action) this.#hasActed = true;
  }

  /** @returns {Control[]} the main controls that apply to the run, also those that the picture draws */
  #controls() {
    const { entry, controls } = this.#figure;
    const texts = Object.fromEntries(entry.specs.map(({ id }, index) => [id, controls.values[index].text]));
    const all = entry.specs.map((spec, index) => ({ spec, value: controls.values[index] }));
    return entry.controls.flatMap((id) => all.filter(({ spec, value }) => spec.id === id && isShown(spec, texts) && !value.idle));
  }

  /** @param {Control[]} controls @returns {Suggestion | undefined} the lesson's invitation. Its settings also suit another network. */
  #lesson(controls) {
    const [figure, invitation] = [this.#figure, this.#first];
    if (!invitation) return undefined;
    const [start] = figure.examples;
    const offer = { text: invitation.text, invitation };
    if (figure.plain === start.steps[0].link) return offer;
    if (figure.guide.example !== start || !invitation.does.includes("=")) return undefined;
    const ids = [...Link.of("", invitation.does).entries.map(([id]) => id), ...this.#own(controls).map(({ spec }) => spec.id)];
    const [now, before] = [new Link(figure.plain), new Link(start.steps[0].link)];
    if (ids.every((id) => now.get(id) === before.get(id))) return offer;
    this.#first = undefined;
    return undefined;
  }

  /** @param {Control[]} controls @returns {Control[]} those that are not under "The network" */
  #own(controls) {
    const { slider_names: names, pictured } = this.#figure.entry;
    return controls.filter(({ spec }) => !Object.values(names).flat().includes(spec.id) || pictured.includes(spec.id));
  }

  /** @param {Control[]} controls @returns {Suggestion | undefined} */
  #untried(controls) {
    const { latency, loss, crashes } = this.#figure.entry.slider_names;
    const own = this.#own(controls);
    const raise = (/** @type {string[] | undefined} */ ids, /** @type {(value: Value) => string} */ text) =>
      controls.filter((it) => ids?.includes(it.spec.id) && !own.includes(it)).map((it) => this.#raise(it, text(it.value)));
    return [
      // The options of a menu often lead to another picture.
      ...own.filter(({ spec }) => spec.kind === "switch" || hasButtons(spec)).map((it) => this.#option(it)),
      this.#action(),
      ...raise(latency, () => tr("Raise the latency")),
      ...raise(loss, ({ raw }) => (raw ? tr("Lose more messages") : tr("Lose some messages"))),
      ...raise(crashes, ({ raw }) => (raw ? tr("Crash more nodes") : tr("Crash some nodes"))),
      ...own.map((it) => this.#raise(it, tr("Raise “{label}”", { label: it.spec.label }))),
    ].find(Boolean);
  }

  /** @param {Control} control @returns {Suggestion | undefined} its first option that the reader has not seen, if it keeps the subject */
  #option({ spec }) {
    const value = optionsOf(spec).find((id) => !this.#seen.get(spec.id)?.has(id));
    if (!value || this.#figure.call("subject_link", `${spec.id}=${value}`)) return undefined;
    const { label } = spec.options?.find(({ id }) => id === value) ?? spec;
    const toggle = () => (value === "on" ? tr("Switch on “{label}”", { label }) : tr("Switch off “{label}”", { label }));
    return { text: spec.options ? tr("Choose “{label}”", { label }) : toggle(), settings: [[spec.id, value]] };
  }

  /** @param {Control} control @param {string} text @returns {Suggestion | undefined} a move of an unused slider halfway to its end */
  #raise({ spec, value }, text) {
    if (this.#seen.get(spec.id)?.size !== 1 || optionsOf(spec).length) return undefined;
    const { ends, positionOf, valueAt } = scaleOf({ ...spec, max: value.max });
    const from = positionOf(value.raw);
    const raw = valueAt(from + Math.ceil((ends.max - from) / 2 / ends.step) * ends.step);
    return raw > value.raw ? { text, settings: [[spec.id, writeRaw(spec, raw)]] } : undefined;
  }

  /** @returns {Suggestion | undefined} an action on the whole figure, until the reader has taken one */
  #action() {
    const figure = this.#figure;
    if (this.#hasActed || figure.playing || figure.replay.isDue) return undefined;
    const hasTimeLeft = figure.moment < figure.call("end");
    const choice = choicesFor(figure, "").find(
      ({ id, action }) => INSTRUCTIVE.includes(id ?? "") || (action.kind === "intervene" && hasTimeLeft),
    );
    return choice && { text: choice.label, action: choice.action };
  }
}
