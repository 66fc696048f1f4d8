// The tasks of a diagram's page. Only the task that the reader has started can be completed, so
// following the guide or opening an example completes none.

import { permalink } from "./address.js";
import { button, show, text } from "./dom.js";
import { TaskBar } from "./task-bar.js";
import { TaskProgress } from "./task-progress.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Intervened, Report, Task, Value } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/**
 * A task that the reader has started, with the settings, the interventions and the time of its first scene.
 * `adjusted` holds the parameters whose controls the reader has used, and `followed` is the link to
 * the last run whose consequence was shown. `changes` describes the solution, once the task is completed.
 * @typedef {{ task: Task, values: Value[], interventions: Intervened[], adjusted: Set<string>, from: number, followed: string, changes?: string[] }} Attempt
 */

/** @typedef {{ adjusted: string[], changes?: string[] }} TaskState the part of an attempt that its link does not hold */

/** The most changes that a success message lists. */
const LISTED_CHANGES = 6;

/** The longest time that playback takes to show the consequence of a move, in milliseconds. */
const CONSEQUENCE_DURATION = 4000;

export class Tasks {
  #figure;
  #tasks;
  #progress;
  /** @type {Attempt | null} */
  #attempt = null;
  #bar;
  /** The link in the side panel's footer, which also shows the progress. */
  #opener = button("", () => this.startNext(), null, "button.link.try");

  /** @param {Figure} figure @param {Task[]} tasks */
  constructor(figure, tasks) {
    this.#figure = figure;
    this.#tasks = tasks;
    this.#progress = new TaskProgress(figure.entry.id);
    this.#bar = new TaskBar(tasks, {
      start: (task) => this.#start(task),
      restart: () => this.#attempt && this.#start(this.#attempt.task),
      replay: () => this.#replaySolution(),
      next: () => this.startNext(),
      reset: () => {
        this.#progress.reset();
        this.#showProgress();
      },
      leave: () => {
        if (!figure.notes?.edits.returnHome()) this.leave();
        this.#opener.focus({ preventScroll: true });
      },
    });
    figure.guide.el.before(this.#bar.el);
    figure.footer.prepend(this.#opener);
    this.#showProgress();
    figure.addEventListener("report", () => this.#showConsequence());
    addEventListener("storage", () => this.#showProgress(), { signal: figure.until.signal });
  }

  /** True while the figure shows the scene of a task. */
  get isActive() {
    return Boolean(this.#attempt);
  }

  /** The id of the current task, if there is one. */
  get currentId() {
    return this.#attempt?.task.id;
  }

  /** @returns {TaskState | undefined} */
  get state() {
    return this.#attempt ? { adjusted: [...this.#attempt.adjusted], changes: this.#attempt.changes } : undefined;
  }

  /** @param {TaskState} state the earlier state of the task that the figure's link has resumed */
  restoreState({ adjusted, changes }) {
    if (!this.#attempt) return;
    Object.assign(this.#attempt, { adjusted: new Set(adjusted), changes });
    if (changes) this.#bar.showSuccess(this.#attempt.task, changes);
    this.#showProgress();
  }

  /** The link to the reader's stored solution of the current task, if there is one. */
  get #solution() {
    const id = this.currentId;
    const query = id && this.#progress.solution(id);
    return query ? Link.stored(Link.of(this.#figure.entry.id, query)).with({ task: id }) : undefined;
  }

  #replaySolution() {
    const [figure, solution] = [this.#figure, this.#solution];
    if (!solution) return;
    figure.notes?.edits.openLink(solution, "task", figure.root.getBoundingClientRect().top < 0);
    figure.replay.playToLinkedMoment();
  }

  /** The first task that is not completed, looking after the current task first. */
  get #nextTask() {
    const { completed } = this.#progress;
    const index = this.#attempt ? this.#tasks.indexOf(this.#attempt.task) : 0;
    return [...this.#tasks.slice(index), ...this.#tasks].find(({ id }) => !completed.has(id));
  }

  /** Starts the next task, or the first one if all tasks are completed. */
  startNext() {
    this.#start(this.#nextTask ?? this.#tasks[0]);
  }

  /** @param {Task} task */
  #start(task) {
    const figure = this.#figure;
    figure.notes?.edits.openLink(this.#firstScene(task), "task", figure.root.getBoundingClientRect().top < 0);
    this.#begin(task);
    this.#bar.el.focus({ preventScroll: true });
  }

  /**
   * Continues a task with the run that the figure has opened. Returns false if there is no such task.
   * @param {string | null} id
   */
  resume(id) {
    const task = this.#tasks.find((it) => it.id === id);
    if (!task) return false;
    this.#figure.markTouched();
    this.#begin(task);
    return true;
  }

  /** @param {Task} task a task whose link is returned */
  #firstScene(task) {
    return task.start || this.#figure.examples[0].steps[0].link;
  }

  /** @param {Task} task */
  #begin(task) {
    const figure = this.#figure;
    figure.guide.close();
    if (task.controls.length) figure.controls.arrange(task.controls);
    const first = new figure.Player(this.#firstScene(task));
    const time = new Link(first.opened()).get("t");
    const from = Math.round(Number(time) * 1e6);
    const [values, interventions] = [first.values(), first.interventions()];
    figure.controls.setOrigin(time == null ? null : from, first);
    first.free();
    this.#attempt = { task, values, interventions, adjusted: new Set(), from, followed: figure.plain };
    this.#bar.showGoal(task);
    this.#showProgress();
    figure.guide.caption.markTerms(this.#bar.el);
    figure.addressBar?.follow();
  }

  /** Ends the current task, and keeps its run on the screen. */
  leave() {
    if (!this.#attempt) return;
    this.#attempt = null;
    show(this.#bar.el, false);
    this.#figure.controls.arrange();
    this.#figure.addressBar?.follow();
  }

  /** @param {string} id a parameter whose control the reader has used */
  recordSetting(id) {
    this.#attempt?.adjusted.add(id);
  }

  /** @param {Report} report the results at the playhead, which may complete the current task */
  follow(report) {
    const [figure, attempt] = [this.#figure, this.#attempt];
    if (!attempt || attempt.changes || !report.tasks.some(([id, done]) => done && id === attempt.task.id)) return;
    const changes = (attempt.changes = this.#changes(attempt));
    // The solution in a link may be another reader's.
    const isLinked = figure.opened.has("task") && !figure.isChanged && figure.playback.linkedMoment != null;
    if (!isLinked) this.#progress.complete(attempt.task.id, new Link(permalink(figure, true)).search);
    figure.controls.free(() => {
      if (this.#attempt === attempt) this.#bar.showSuccess(attempt.task, changes);
      this.#showProgress();
    });
  }

  /** Plays a run that the reader has changed until it completes the task, or else until a new setting has an effect. */
  #showConsequence() {
    const [figure, attempt] = [this.#figure, this.#attempt];
    if (!attempt || attempt.changes || attempt.followed === figure.plain || figure.working) return;
    attempt.followed = figure.plain;
    const { playback, stage, entry } = figure;
    // An intervention plays to its own consequence. A run that counts steps waits for the reader's next move.
    const showsEffect = attempt.adjusted.size > 0 && !entry.clock && !stage.isTimeless;
    const time = figure.call("completion", attempt.task.id) ?? (showsEffect ? figure.call("consequence", attempt.from) : 0);
    if (time <= figure.call("now")) return;
    if (figure.still || stage.isTimeless) return figure.seek(time);
    figure.narrator.release();
    figure.guide.startNarrating();
    playback.play();
    figure.narrator.pauseWithin(time, CONSEQUENCE_DURATION);
    figure.loop.followPlayback();
  }

  /**
   * Describes how the run differs from the task's first scene.
   * @param {Attempt} attempt
   */
  #changes({ values, interventions, adjusted }) {
    const figure = this.#figure;
    /** @type {Value[]} */
    const current = figure.call("values");
    // A control can change other parameters too, which the reader has not chosen.
    const isChosen = (/** @type {string} */ id) => !adjusted.size || adjusted.has(id);
    const settings = figure.entry.specs.flatMap(({ id, label }, index) =>
      isChosen(id) && current[index].text !== values[index].text
        ? [tr("set “{label}” to {value}", { label, value: current[index].display }, "item in a list of changes")]
        : [],
    );
    /** @type {Intervened[]} */
    const all = figure.call("interventions");
    const added = all.filter(({ at, code }) => !interventions.some((given) => given.at === at && given.code === code));
    const changes = [
      ...settings,
      ...added.map(({ at, label }) => tr("{intervention} at {time}", { intervention: label, time: figure.says(at, 2) })),
    ];
    if (changes.length <= LISTED_CHANGES) return changes;
    const count = changes.length - LISTED_CHANGES + 1;
    return [...changes.slice(0, LISTED_CHANGES - 1), tr(["and {count} more", "and {count} more"], { count }, "item in a list of changes")];
  }

  #showProgress() {
    const figure = this.#figure;
    const { completed } = this.#progress;
    const solution = this.#solution;
    this.#bar.showProgress(completed, this.#attempt?.task, solution ? figure.address(solution) : "");
    const [done, all] = [this.#tasks.filter(({ id }) => completed.has(id)).length, this.#tasks.length];
    const label = done
      ? tr(["{done} of {count} task done", "{done} of {count} tasks done"], { done, count: all })
      : tr(["{count} task", "{count} tasks"], { count: all });
    text(this.#opener, label);
  }
}
