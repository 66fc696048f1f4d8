// The button "Reset", and the state of the caption, while a figure shows another run than its author's.
// The *author's run* is that of the current step, or else that of the element's link.

import { Announcement } from "./announcement.js";
import { storeExercise } from "./exercise.js";
import { accountOf, ofRuns, outcomeOf, OUTDATED, updateCaption } from "./live-caption.js";
import { NAME } from "./loading.js";
import { lineIcon, make } from "./markup.js";
import { Link } from "../link.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** @type {WeakMap<Element, Reset>} by the figure's element */
const resets = new WeakMap();

export class Reset {
  button = make(
    "button",
    { type: "button", className: "reset", part: "reset", hidden: true, title: tr("Reset"), ariaLabel: tr("Reset") },
    lineIcon("M2.5 2v4h4M2.8 6A5.6 5.6 0 1 1 2.8 10"),
    make("span", {}, tr("Reset")),
  );
  /** Two figures with one caption use that of the first. */
  announcement = new Announcement();
  #figure;
  #root;
  /** @type {Element | null} the root of the element with `against` that this figure is a part of */
  #outerRoot;
  /** @type {{ link: string, plain: string, second: string | undefined }} the author's link, and the canonical links of its runs */
  #author;
  /** @type {{ moment: number, view: number }} the reader's last place in the author's run */
  #place;
  #showsChange = false;
  /** @type {import("./live-caption.js").Account | null} the account of the changed run, or null for the author's run */
  #account = null;
  /** The run that the account describes, and its progress. */
  #accounted = "";
  /** The link of the last run that was computed and reported. */
  #reported = "";

  /**
   * @param {Figure} figure
   * @param {HTMLElement} root the outermost element of the shadow tree
   * @param {string} link the element's link
   * @param {boolean} isResumed true if the figure continues an earlier one, whose run the reader may have changed
   */
  constructor(figure, root, link, isResumed) {
    const { host, until } = figure;
    this.#figure = figure;
    this.#root = root;
    this.#outerRoot = /** @type {ShadowRoot} */ (host.getRootNode()).host?.localName === NAME ? host.closest(".root") : null;
    const original = isResumed ? new figure.Player(link) : null;
    this.#author = { link, plain: original?.link(false) ?? figure.plain, second: (original ?? figure.player)?.partner_link() };
    if (original) figure.controls.setOrigin(null, original);
    original?.free();
    this.#place = { moment: figure.moment, view: figure.stage.view };
    resets.set(host, this);
    this.button.addEventListener("click", () => this.#group.forEach((one) => one.#restore()));
    this.button.addEventListener("blur", () => setTimeout(() => this.#update()));
    figure.addEventListener("report", () => {
      this.#update(true);
      this.#announce();
    });
    figure.addEventListener("steprun", () => this.#adoptRun());
    // A figure that is out of view makes no reports. A step becomes current only after its run has loaded.
    host.addEventListener("change", () => queueMicrotask(() => this.#update()), { signal: until.signal });
    until.signal.addEventListener("abort", () => this.#showAccount(null));
  }

  /** Two figures with one caption are reset together. */
  get #group() {
    return this.#outerRoot ? [...this.#outerRoot.querySelectorAll(NAME)].flatMap((el) => resets.get(el) ?? []) : [this];
  }

  get #isChanged() {
    const { guide, plain } = this.#figure;
    // The caption stays true if only the panes have changed.
    const differsFrom = (link = "") => String(new Link(plain).without("panes")) !== String(new Link(link).without("panes"));
    if (guide.story) return differsFrom(guide.example?.steps[guide.index].link);
    return differsFrom(this.#author.plain) || this.#figure.call("partner_link") !== this.#author.second;
  }

  /** Makes the shown run the author's, because a step in the prose has chosen it. */
  #adoptRun() {
    const { plain } = this.#figure;
    this.#author = { link: plain, plain, second: this.#figure.call("partner_link") };
    this.#update();
  }

  /** @param {boolean} [isReported] true if the figure's report describes its present run */
  #update(isReported = false) {
    const figure = this.#figure;
    if (!figure.player) return;
    const isChanged = this.#isChanged;
    if (!isChanged) this.#place = { moment: figure.replay.result ?? figure.moment, view: figure.stage.view };
    // Hiding the button would lose the focus, so it stays until the reader leaves it.
    const hasFocus = figure.host.shadowRoot?.activeElement === this.button;
    this.button.toggleAttribute("hidden", !isChanged && !hasFocus);
    const isNew = isChanged !== this.#showsChange;
    this.#showsChange = isChanged;
    if (isNew && !isChanged) storeExercise(figure, false);
    if (isNew) this.button.ariaDisabled = String(!isChanged);
    if (!isChanged && !figure.report.scenario?.failsAsWritten) return void ((isNew || this.#account) && this.#showAccount(null));
    const run = `${figure.plain} ${figure.call("partner_link")} ${figure.working}`;
    if (run === this.#accounted) return;
    if (isChanged) storeExercise(figure, true);
    figure.useLanguage();
    if (isReported && !figure.loop.isRunPending) this.#showAccount(accountOf(figure, this.#owner), run);
    // A figure in view reports in a moment, and its caption must not flicker until then.
    else if (!figure.seen) this.#showAccount(OUTDATED);
  }

  /** The element that has the caption. */
  get #owner() {
    return /** @type {ShadowRoot} */ ((this.#outerRoot ?? this.#root).getRootNode()).host;
  }

  /**
   * Keeps, labels or replaces the caption.
   * @param {import("./live-caption.js").Account | null} account
   * @param {string} [run] the run that it describes, if it is final
   */
  #showAccount(account, run = "") {
    [this.#account, this.#accounted] = [account, run];
    const [root, outcome] = [this.#outerRoot ?? this.#root, outcomeOf(this.#owner)];
    const accounts = this.#group.map((one) => one.#account);
    const isOutdated = accounts.some((one) => one && !one.holds);
    this.#figure.useLanguage();
    const sentence = ofRuns(accounts.map((one) => one?.sentence ?? ""));
    const isSolved = accounts.some((one) => one?.isSolved);
    // A phrase in the caption is about to be hidden.
    if (sentence && outcome?.matches(":focus-within")) this.button.focus({ preventScroll: true });
    root.classList.toggle("changed", isOutdated);
    const replacement = updateCaption(root, { sentence, isSolved, isOutdated, lang: this.#figure.root.lang });
    const isOriginal = !accounts.some(Boolean);
    this.#group[0]?.announcement.request({ isOriginal, isOutdated: Boolean(outcome) && isOutdated, replacement });
  }

  /** Updates the announcement after a report, once the outcomes of all runs are known. */
  #announce() {
    const { player, plain, loop, playback } = this.#figure;
    this.#reported = player && !loop.isRunPending && !playback.awaitsCycle ? plain : "";
    const group = this.#group;
    if (group.every((one) => one.#reported === one.#figure.plain)) group[0]?.announcement.update(group.map((one) => one.#figure));
    // A figure that is out of view would keep the other one waiting.
    else if (this.#reported) for (const one of group) if (!one.#figure.seen) one.#figure.loop.reportEvenIfUnseen();
  }

  #restore() {
    const figure = this.#figure;
    if (!figure.player || !this.#isChanged) return;
    const { controls, guide } = figure;
    for (const row of controls.rows) controls.showIssue(row, null);
    figure.notice.showLimit(null);
    if (guide.story) guide.goTo(guide.index);
    else this.#reopen();
    this.#update();
  }

  /** Loads the author's run. A cycle stays playing or paused, and any other figure pauses on the moment of its caption. */
  #reopen() {
    const [figure, { link }, { moment, view }] = [this.#figure, this.#author, this.#place];
    const { cycle, guide, stage } = figure;
    if (!cycle) figure.pause();
    if (!figure.load(link)) return;
    const linkedTime = guide.isScripted ? NaN : Math.round(Number(new Link(figure.call("opened")).get("t") ?? NaN) * 1e6);
    if (stage.view !== view) stage.look(view);
    stage.frame();
    figure.rerun(linkedTime >= 0 ? linkedTime : moment);
    if (guide.isScripted) figure.playback.seek(moment);
    else if (cycle) figure.playback.awaitCycle("opening");
  }
}
