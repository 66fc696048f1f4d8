// The bar under the picture that lists the tasks, states the current one, gives its hints and reports its success.

import { button, h, show, text } from "./dom.js";
import { tr } from "../i18n.js";

/** @import { Task } from "../../types/page.d.ts" */

export class TaskBar {
  #title = h("small");
  #words = h("p.serif");
  #detail = h("p.detail");
  #replay = h("a.replay", {}, tr("Replay your solution"));
  #hint = button("", () => this.#showNextHint());
  #restart;
  #next;
  #reset;
  /** A link to the next diagram, for a reader who has completed every task. */
  #onward = h("span.replay");
  /** @type {{ task: Task, el: HTMLButtonElement }[]} */
  #openers;
  /** @type {string[]} */
  #hints = [];
  #hintsShown = 0;

  /**
   * @param {Task[]} tasks
   * @param {{ start: (task: Task) => void, restart: () => void, replay: () => void, next: () => void, reset: () => void, leave: () => void }} actions
   */
  constructor(tasks, { start, restart, replay, next, reset, leave }) {
    this.#replay.addEventListener("click", (/** @type {MouseEvent} */ event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      replay();
    });
    this.#restart = button(tr("Restart the task"), restart);
    this.#next = button(tr("Start the next task"), next, null, "button.go");
    this.#reset = button(tr("Reset the tasks"), reset, null, "button.link");
    this.#openers = tasks.map((task) => ({ task, el: button("", () => start(task)) }));
    for (const { task, el } of this.#openers) Object.assign(el, { title: task.goal }).dataset.task = task.id;
    this.#onward.append(document.querySelector(".way .next")?.cloneNode(true) ?? "");
    const list = h("div.tasks", { role: "group", "aria-label": tr("Tasks") }, ...this.#openers.map(({ el }) => el), this.#reset);
    const buttons = [this.#hint, this.#restart, button(tr("Leave the tasks"), leave), this.#next];
    /** @type {HTMLElement} */
    this.el = h(
      "div.task",
      { role: "group", "aria-label": tr("Task"), tabIndex: -1, hidden: true },
      h("div.words", { role: "status" }, h("div", {}, this.#title, this.#replay, this.#onward), this.#words, this.#detail),
      list,
      h("div.steps", {}, ...buttons),
    );
  }

  /**
   * @param {Set<string>} completed the ids of the completed tasks
   * @param {Task | undefined} current
   * @param {string} solution the address that replays the reader's solution of the current task, or ""
   */
  showProgress(completed, current, solution) {
    for (const [index, { task, el }] of this.#openers.entries()) {
      const isDone = completed.has(task.id);
      text(el, isDone ? "✓" : String(index + 1));
      el.classList.toggle("done", isDone);
      el.ariaLabel = isDone ? tr("Task {number}, completed", { number: index + 1 }) : tr("Task {number}", { number: index + 1 });
      el.ariaCurrent = String(task === current);
    }
    const done = this.#openers.filter(({ task }) => completed.has(task.id)).length;
    const isFinished = done === this.#openers.length;
    if (!done && this.#reset.matches(":focus")) this.el.focus({ preventScroll: true });
    this.#replay.href = solution;
    show(this.#replay, Boolean(solution));
    show(this.#reset, done > 0);
    show(this.#onward, isFinished);
    show(this.#next, !isFinished && this.el.classList.contains("completed"));
  }

  /** @param {Task} task */
  showGoal(task) {
    this.#hints = task.hints;
    this.#hintsShown = 0;
    text(this.#hint, tr("Show a hint"));
    const number = this.#openers.findIndex((opener) => opener.task === task) + 1;
    this.#fill(false, tr("Task {number} of {total}", { number, total: this.#openers.length }), task.goal, "");
  }

  /** @param {Task} task @param {string[]} changes the reader's changes to the task's first scene */
  showSuccess({ goal, success }, changes) {
    this.#fill(
      true,
      `✓ ${tr("Task completed")}`,
      success || goal,
      changes.length
        ? tr("Your changes: {changes}.", {
            changes: changes.reduce((others, next) => tr("{others}; {next}", { others, next }, "list of changes")),
          })
        : "",
    );
  }

  /** @param {boolean} isCompleted @param {string} title @param {string} words @param {string} detail */
  #fill(isCompleted, title, words, detail) {
    const hadFocus = this.el.matches(":focus-within");
    text(this.#title, title);
    text(this.#words, words);
    text(this.#detail, detail);
    this.el.classList.toggle("completed", isCompleted);
    for (const el of [this.#hint, this.#restart]) show(el, !isCompleted);
    show(this.el, true);
    if (hadFocus) this.el.focus({ preventScroll: true });
  }

  #showNextHint() {
    text(this.#detail, this.#hints[this.#hintsShown++]);
    text(this.#hint, tr("Show the solution"));
    if (this.#hintsShown < this.#hints.length) return;
    this.el.focus({ preventScroll: true });
    show(this.#hint, false);
  }
}
