// One live figure: a run in the wasm module, and the parts of the page that show and drive it.
// Nothing is shared between two figures on one page but the module itself.

import { AddressBar } from "./address.js";
import { Stage } from "./canvas.js";
import { perform, setParameter } from "./changes.js";
import { Controls } from "./controls.js";
import { Cycle } from "./cycle.js";
import { clamp, h, releaseElements, section } from "./dom.js";
import { loadCurves, openFeature } from "./features.js";
import { Guide } from "./guide.js";
import { Highlights } from "./highlights.js";
import { Loop } from "./loop.js";
import { forgetLoop } from "./loop-switch.js";
import { Narrator } from "./narrator.js";
import { Notice } from "./notice.js";
import { Opening } from "./opening.js";
import { openPlayback } from "./opening-playback.js";
import { arrangeForPage } from "./page-layout.js";
import { Panel } from "./panel.js";
import { Playback } from "./playback.js";
import { runOf } from "./playback-run.js";
import { Replay } from "./replay.js";
import { Results } from "./results.js";
import { withOwnTimes } from "./scenario-text.js";
import { stepThroughSketch } from "./sketch-views.js";
import { follow, stillness } from "./surroundings.js";
import { loadTexts, requestPrecomputed, startTexts } from "./texts.js";
import { failureAlert, momentText, stepName } from "./wording.js";
import { Transport } from "./transport.js";
import { Voice } from "./voice.js";
import { selectLanguage, tr } from "../i18n.js";
import { Link } from "../link.js";

let figures = 0;

/** @import { Answer, Args, Example, Methods, Player, Schema, Texts } from "../../types/page.d.ts" */

/** @typedef {{ link: string, overrides: string }} SecondRun a pair's second run, and the settings that it keeps after a change */

/**
 * Other scripts call its methods, and never assign its fields. It dispatches three internal events: `move` when
 * the playhead has moved, `moved` once the pictures show that move, and `report` when the results and the event log are
 * up to date. A listener that changes elements in every frame belongs on `moved`.
 */
export class Figure extends EventTarget {
  /** @type {Schema} */
  entry;
  /** @type {Stage} */
  stage;
  /** @type {Panel} */
  panel;
  /** @type {Controls} */
  controls;
  /** @type {Transport} */
  transport;
  /** @type {Guide} */
  guide;
  /** @type {HTMLDetailsElement} the section "More settings" */
  more;
  until = new AbortController();
  playback = new Playback(runOf(this));
  voice = new Voice(this);
  narrator = new Narrator(this);
  loop = new Loop(this);
  notice = new Notice();
  opening = new Opening();
  results = new Results(this);
  highlights = new Highlights(this);
  /** @type {Player | null} */
  #player = null;
  #plain = "";
  #touched = false;
  /** @type {{ question: string, close: () => void } | null} `question` is the value of the link key `why` */
  #asked = null;
  /** @type {import("./notes.js").Notes | null} */
  #notes = null;
  /** @type {Pick<Texts, "examples" | "precomputed">} */
  #lesson = { examples: [], precomputed: {} };
  #textsDeferred = false;
  #shortcutsEnabled = true;

  /**
   * @param {HTMLElement} root
   * @param {string} link
   * @param {import("../../types/page.d.ts").FigureOptions} options
   */
  constructor(root, link, { Player, module = new Link(link).diagram, base, page = false, host = root, themed, ...options }) {
    const { caption = "", deferTexts = false, hasChart = true, language, cycle, second } = options;
    selectLanguage(language);
    super();
    this.language = language;
    root.lang = language?.textTag ?? "en";
    this.Player = Player;
    this.module = module;
    this.root = root;
    this.base = base;
    this.page = page;
    this.host = host;
    this.themed = themed;
    this.caption = caption;
    this.keepsTimes = Boolean(options.keepsTimes);
    this.cycle = cycle && new Cycle(this, cycle);
    this.replay = new Replay(this, options.allowsReplay);
    this.uid = `f${++figures}`;
    root.classList.add("figure");
    if (!this.load(link, second)) return;
    this.stage = new Stage(this);
    this.panel = new Panel(this);
    this.controls = new Controls(this);
    this.transport = new Transport(this);
    this.guide = new Guide(this);
    this.stage.area.append(this.narrator.subtitle);
    this.stage.pin.append(this.guide.el, this.panel.headline.summary);
    /** The folded parts of "More settings": the checks and the legend. */
    this.sections = h("div.folds", {}, this.panel.el);
    this.more = section(tr("More settings"), this.stage.tools, this.sections, this.controls.more);
    /** The last row of the side panel. */
    this.footer = h("div.sections", {}, this.more);
    /** The place of the chart of many runs. */
    this.chartSlot = h("div.chart-slot", { hidden: !hasChart || !this.entry.charted });
    if (!page) this.stage.deeds.prepend(this.panel.headline.cure);
    this.side = h("div.side", {}, this.panel.headline.el, this.controls.el, this.chartSlot, this.stage.deeds, this.footer);
    /** The row under the caption, with the playback bar and the button that starts the guide. */
    this.playbackRow = h("div.playback", {}, this.transport.el, this.guide.starter);
    root.replaceChildren(this.notice.el, h("div.plate", {}, this.stage.el, this.playbackRow, this.side), this.voice.el);
    if (page) arrangeForPage(this);
    this.#start(link);
    follow(this);
    this.voice.listen(root);
    if (page) this.addressBar = new AddressBar(this, link);
    // Tabs that came later would push the picture down.
    this.stage.measure();
    this.#textsDeferred = deferTexts;
    /** What is told of it, once that is read. */
    this.texts = startTexts(this, deferTexts);
    if (this.entry.curves) loadCurves(this);
    // Who cannot be told of the run sees it all the same.
    this.texts.catch(() => {});
  }

  /** True if the reader has changed the run since its link was opened. */
  get isChanged() {
    return this.#plain !== this.opening.plain;
  }

  /** The run in the module, or null after the figure has failed or was closed. */
  get player() {
    return this.#player;
  }

  /** The full link to the current run, which names no example and no moment. It identifies the run. */
  get plain() {
    return this.#plain;
  }

  /** The link that was last opened, as the module has resolved it. */
  get opened() {
    return this.opening.link;
  }

  /** @returns {SecondRun | undefined} */
  get secondRun() {
    const link = this.call("partner_link");
    return link ? { link, overrides: this.call("partner_overrides") ?? "" } : undefined;
  }

  /** True if the reader has opened or changed a run. */
  get touched() {
    return this.#touched;
  }

  /** The results at the playhead. */
  get report() {
    return this.results.report;
  }

  /** The answer to "Why?" that is shown, if any. */
  get asked() {
    return this.#asked;
  }

  /** The notes under the figure, once they are loaded. */
  get notes() {
    return this.#notes;
  }

  /** @returns {Example[]} the diagram's examples, once its texts are loaded */
  get examples() {
    return this.#lesson.examples;
  }

  /** The examples, and by link the opening moments of earlier releases' examples and the files of precomputed results. */
  get lesson() {
    return this.#lesson;
  }

  get shortcutsEnabled() {
    return this.#shortcutsEnabled;
  }

  get working() {
    return this.loop.isComputing;
  }

  get seen() {
    return this.loop.isVisible;
  }

  get playing() {
    return this.playback.isPlaying;
  }

  get moment() {
    return this.playback.moment;
  }

  /** True if the figure jumps to each outcome, because the reader prefers reduced motion or nothing travels in the picture. */
  get still() {
    return stillness.matches || Boolean(this.stage?.panes.isStill);
  }

  markTouched() {
    this.#touched = true;
    this.voice.unmute();
  }

  /** @param {boolean} enabled false to ignore the single-key shortcuts */
  enableShortcuts(enabled) {
    this.#shortcutsEnabled = enabled;
  }

  /** @param {Figure["asked"]} answer the answer to "Why?" that has opened, or null if it has closed */
  setAnswer(answer) {
    this.#asked = answer;
  }

  /** @param {Texts} texts */
  setLesson({ examples, precomputed }) {
    this.#lesson = { examples, precomputed };
  }

  /** @param {import("./notes.js").Notes} notes */
  setNotes(notes) {
    this.#notes = notes;
  }

  /** Loads the texts now, if they were deferred. */
  loadDeferredTexts() {
    if (!this.#textsDeferred) return;
    this.#textsDeferred = false;
    (this.texts = loadTexts(this, false)).catch(() => {});
  }

  /**
   * Replaces the run with that of a link. Returns false if there is no such run.
   * @param {string} link
   * @param {SecondRun} [second] the second run of a pair, in place of the author's
   */
  load(link, second) {
    let player;
    try {
      player = new this.Player(this.keepsTimes ? withOwnTimes(this.Player, link) : link, second);
      if (this.keepsTimes) player.keep_times();
      this.entry ??= player.schema();
    } catch (error) {
      this.fail(error, link);
      return false;
    }
    this.replay.cancel();
    this.#player?.free();
    this.#player = player;
    return true;
  }

  /**
   * @param {string | Link} link a link to this diagram, which is shown with its moment and its view
   * @param {boolean} [isChange] true if the link is the reader's change of the run
   */
  open(link, isChange) {
    if (this.load(String(link))) this.#start(link, isChange);
  }

  /** Ends it for good. */
  close() {
    this.until.abort();
    this.asked?.close();
    releaseElements(this.root);
    this.loop.cancel();
    this.#player?.free();
    this.#player = null;
  }

  /** Selects this figure's language for the scripts' messages. Another figure of the page may have selected its own. */
  useLanguage() {
    selectLanguage(this.language);
  }

  /** @param {"move" | "moved" | "report" | "story" | "storylink" | "steprun" | "cycle"} type an internal event, whose listeners may drive other figures */
  notify(type) {
    this.dispatchEvent(new Event(type));
    this.useLanguage();
  }

  emit(type, detail) {
    this.host.dispatchEvent(new CustomEvent(type, { detail }));
    this.useLanguage();
  }

  /** Begins with a run that was just loaded. */
  #start(link, isChange = false) {
    if (this.#player) this.opening.record(this.#player, new Link(link), isChange);
    const { opened } = this;
    this.stage.restore(opened);
    this.narrator.release();
    openPlayback(this);
    this.known();
    this.asked?.close();
    if (opened.get("why") === "result") this.later("reason", true);
    else if (opened.has("why")) this.later("why", opened.get("why"));
    this.voice.hush();
    this.controls.setOrigin(this.playback.linkedMoment);
    this.notes?.showDeeds(this.call("interventions"));
    this.notice.showIssues(this.call("issues"), true);
    this.stage.frame();
    // On a slow machine the first report comes after the first paint, and its buttons would move the rest.
    this.stage.showActs();
    this.anew();
    this.guide.recognize();
  }

  /** Takes note of which run this is; whether it is another than before. */
  known() {
    const before = this.plain;
    this.#plain = this.call("link", false);
    const other = this.plain !== before;
    if (other) this.replay.cancel();
    if (other && before) this.emit("change", { link: this.call("short_link", false) });
    if (other) requestPrecomputed(this);
    return other;
  }

  // Calls into the module. A panic there is a message here, and the end of this figure alone.

  /**
   * Calls a method of the player. Where there is none (any more) the answer is null, which is no error:
   * nothing of the figure is shown then.
   * @template {Methods<Player>} M
   * @param {M} method
   * @param {Args<Player, M>} args
   * @returns {Answer<Player, M>}
   */
  call(method, ...args) {
    this.useLanguage();
    try {
      if (this.player) return /** @type {any} */ (this.player)[method](...args);
    } catch (error) {
      this.fail(error);
    }
    return /** @type {any} */ (null);
  }

  fail(error, link = this.addressBar?.link ?? this.opened) {
    console.error(error);
    this.#player = null;
    this.playback.pause();
    const reason = String(error.message ?? error);
    this.root.replaceChildren(failureAlert(reason, () => this.address(link)));
    this.emit("error", { message: reason });
  }

  /** Has the picture painted again. */
  changed() {
    this.loop.repaint();
  }

  /** Has the run computed and told again after a change to it. */
  anew() {
    this.loop.restart();
  }

  /** Says something now. */
  status(words) {
    this.playback.endPreview();
    this.voice.say(words);
  }

  /** The link to this run that people keep. With the moment, it also names the question that is answered. */
  link(moment) {
    const link = this.replay.linkToResult(this.call("short_link", moment));
    return link && moment && this.asked ? String(new Link(link).with({ why: this.asked.question })) : link;
  }

  /** The absolute address of a link, in the figure's language if the site has pages in it. */
  address(link, base = this.base) {
    const { diagram, search, fragment } = new Link(link);
    return new URL(`${this.language?.folder ?? ""}${diagram}/${search}${fragment}`, base).href;
  }

  /** A moment in words, as this figure counts. */
  says(time, digits) {
    return momentText(stepName(this), time, digits);
  }

  // What a reader can do.

  toggle() {
    if (this.stage.panes.isStill) return;
    this.#takeOver();
    this.playback.toggle();
    this.replay.followPlayback();
    this.loop.followPlayback();
  }

  pause() {
    forgetLoop(this);
    this.narrator.release();
    this.playback.pause();
    this.replay.followPlayback();
    this.loop.reportSoon();
  }

  /** Stands still until the function it returns is called. */
  hold() {
    const was = this.playing;
    if (was) this.pause();
    return () => was && !this.playing && !this.asked && this.toggle();
  }

  seek(time) {
    this.replay.cancel();
    this.#takeOver();
    this.playback.seek(clamp(time, 0, this.call("end")));
    this.loop.followPlayback();
  }

  /** @param {boolean} forward the direction of the next event. A sketch and a sequence skip the events that they hide. */
  step(forward) {
    if (stepThroughSketch(this, forward)) return;
    this.replay.cancel();
    this.#takeOver();
    this.playback.beginStep();
    this.loop.reportSoon();
    // The lines of a playback must not count as those of the step.
    this.voice.hear();
    this.call("step", forward);
    this.voice.reportStep();
    this.changed();
  }

  /** Records that the reader moves the playhead, so that the caption narrates it. */
  #takeOver() {
    this.voice.unmute();
    this.narrator.release();
    this.guide.startNarrating();
  }

  /** Sets a parameter; the issue there is with it, or null. The playhead stays where it is. */
  set(id, value) {
    return setParameter(this, id, value);
  }

  /** Does what a choice or a gesture means: an intervention, parameters set, or another look. */
  act(action) {
    if (!this.controls.pictured.perform(action)) perform(this, action);
  }

  /** Goes on from `now` in a run that was changed, and gives the interventions it has. */
  rerun(now) {
    if (!this.player) return null;
    this.markTouched();
    if (this.known()) {
      this.asked?.close();
      this.voice.hush();
      this.guide.followChange();
      if (this.cycle) this.playback.awaitCycle("setting");
    }
    return this.refresh(now);
  }

  /** @param {number} now the time to show. Updates the controls and the picture of a changed run, and returns its interventions. */
  refresh(now) {
    this.controls.show(this.call("values"));
    // What rests under the pointer may be something else now.
    this.stage.point(null);
    const deeds = this.call("interventions");
    this.notes?.showDeeds(deeds);
    this.playback.continueAt(now);
    this.anew();
    return deeds;
  }

  /** Opens the dialog of links and files. */
  share() {
    return this.later("share");
  }

  /** Calls the function that a module loaded only now is named after; if it cannot be loaded, says so. */
  later(name, ...args) {
    return openFeature(this, name, args);
  }
}
