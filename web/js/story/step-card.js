// The form for one step in the story editor: its caption, highlights and question.

import { button, h } from "../figure/shell.js";
import { tr } from "../i18n.js";

/** @import { DraftQuestion, DraftStep } from "./draft.js" */

/**
 * The editor's side of a card. `show` shows the step in the figure, and `reveal` also scrolls to it.
 * `listObjects` finds the objects of a step that was copied and not captured. `changed` follows a change of a field, and `rebuild` follows a change that
 * needs other fields; it then gives the focus to the element with that `data-key`. `isDeletion` keeps the previous draft.
 * @typedef {{ time: string, show(): void, reveal(): void, listObjects(): void, recapture(): void, move(by: number): void, remove(): void,
 *   changed(): void, rebuild(key: string, isDeletion?: boolean): void }} CardActions
 */

/** The largest number of answers to a question. */
const ANSWERS_MAX = 6;

/**
 * Makes a labelled text field.
 * @param {string} label
 * @param {string} value
 * @param {(value: string) => void} onInput
 * @param {Record<string, any>} [props] further properties of the field; `rows` makes it a text area
 * @returns {HTMLElement}
 */
export function field(label, value, onInput, props = {}) {
  const input = props.rows ? h("textarea", props) : h("input", { type: "text", autocomplete: "off", ...props });
  input.value = value;
  input.addEventListener("input", () => onInput(input.value));
  return h("label.field", {}, h("span", {}, label), input);
}

/**
 * Makes a button that keeps the focus when the editor is rebuilt.
 * @param {string} label
 * @param {string} key
 * @param {() => void} onclick
 */
function keyedButton(label, key, onclick) {
  const el = button(label, onclick);
  el.dataset.key = key;
  return el;
}

/**
 * @param {DraftStep} step
 * @param {number} index
 * @param {number} count the number of steps
 * @param {CardActions} actions
 * @returns {HTMLElement}
 */
export function stepCard(step, index, count, actions) {
  const buttons = [
    keyedButton(tr("Show this step"), "show", actions.reveal),
    keyedButton(tr("Use the current moment"), "recapture", actions.recapture),
    index > 0 ? keyedButton(tr("Move up"), "up", () => actions.move(-1)) : null,
    index < count - 1 ? keyedButton(tr("Move down"), "down", () => actions.move(1)) : null,
    step.question
      ? null
      : keyedButton(tr("Add a question"), "add-question", () => setQuestion({ text: "", answers: ["", ""], correct: 0 })),
    keyedButton(tr("Delete the step"), "delete", actions.remove),
  ];
  /** @param {DraftQuestion | undefined} question */
  const setQuestion = (question) => {
    step.question = question;
    actions.rebuild(question ? "question" : "add-question", !question);
  };
  /** @param {string} caption */
  const setCaption = (caption) => {
    step.caption = caption;
    actions.changed();
  };
  /** @param {string} alt */
  const setAlt = (alt) => {
    step.alt = alt;
    actions.changed();
  };
  const form = h(
    "fieldset",
    {},
    h("legend", {}, tr("Step {number}, at {time}", { number: index + 1, time: actions.time })),
    field(tr("Caption"), step.caption, setCaption, { rows: 2 }),
    highlightChoice(step, actions),
    field(tr("Alt text of the picture (optional)"), step.alt ?? "", setAlt),
    step.question && questionForm(step.question, index, actions, () => setQuestion(undefined)),
    h("div.buttons", {}, ...buttons),
  );
  return h("li", {}, form);
}

/**
 * Updates the labels in a card's list of highlights. The card's fields stay, and so does the focus.
 * @param {Element} card
 * @param {DraftStep} step
 */
export function relabel(card, step) {
  card.querySelectorAll(".object").forEach((el, at) => el.replaceChildren(step.objects[at][1]));
}

/**
 * @param {DraftStep} step
 * @param {CardActions} actions
 */
function highlightChoice(step, actions) {
  const boxes = step.objects.map(([target, label]) => {
    const box = h("input", { type: "checkbox", checked: step.highlight.includes(target) });
    box.addEventListener("change", () => {
      step.highlight = [...step.highlight.filter((other) => other !== target), ...(box.checked ? [target] : [])];
      actions.changed();
      actions.show();
    });
    return h("label", {}, box, h("span.object", {}, label));
  });
  const summary = h(
    "summary",
    { "data-key": "highlight", onclick: step.objects.length ? null : actions.listObjects },
    tr("Highlight", {}, "heading"),
  );
  return h("details", { open: step.highlight.length > 0 && boxes.length > 0 }, summary, h("div.choices", {}, ...boxes));
}

/**
 * @param {DraftQuestion} question
 * @param {number} index the index of the step
 * @param {CardActions} actions
 * @param {() => void} remove
 */
function questionForm(question, index, actions, remove) {
  /** @param {Partial<DraftQuestion>} change */
  const update = (change) => {
    Object.assign(question, change);
    actions.changed();
  };
  const answers = question.answers.map((answer, at) => {
    const radio = h("input", { type: "radio", name: `correct-${index}`, checked: at === question.correct });
    radio.setAttribute("aria-label", tr("Answer {number} is correct", { number: at + 1 }));
    radio.addEventListener("change", () => update({ correct: at }));
    /** @param {string} text */
    const setAnswer = (text) => update({ answers: question.answers.map((old, other) => (other === at ? text : old)) });
    /** @param {string} text */
    const setFeedback = (text) =>
      update({ feedback: question.answers.map((_, other) => (other === at ? text : (question.feedback?.[other] ?? ""))) });
    return h(
      "div.answer",
      {},
      field(tr("Answer {number}", { number: at + 1 }), answer, setAnswer, { "data-key": `answer-${at}` }),
      h("label", {}, radio, tr("correct", {}, "answer")),
      field(tr("Feedback for answer {number} (optional)", { number: at + 1 }), question.feedback?.[at] ?? "", setFeedback),
    );
  });
  const addAnswer = () => actions.rebuild(`answer-${question.answers.push("") - 1}`);
  return h(
    "div.question-form",
    {},
    field(tr("Question, which the next step answers"), question.text, (text) => update({ text }), { "data-key": "question" }),
    ...answers,
    h(
      "div.buttons",
      {},
      answers.length < ANSWERS_MAX ? button(tr("Add an answer"), addAnswer) : null,
      button(tr("Delete the question"), remove),
    ),
  );
}
