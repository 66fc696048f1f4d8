// The element <bivalent-figure src="LINK">, which shows a live figure in another site's page.
// It shows a static image at once, and loads the simulation when the figure comes near the window.

import { applyLayoutClasses, applyName, applyTheme, followSurroundings } from "./appearance.js";
import { ATTRIBUTES, hasTwoFigures, isBare, isOn, isSmall, PARTS, SHARED, sourceOf, viewOf } from "./attributes.js";
import { setClock, takeLead } from "./clock.js";
import { containDrags } from "./drag-boundary.js";
import { storedExercise } from "./exercise.js";
import { followAddress } from "./figure-address.js";
import { makeFooter } from "./footer.js";
import { holdHeight } from "./height-hold.js";
import { setIdleTask } from "./idle-tasks.js";
import { containKeys } from "./key-boundary.js";
import { captionTag, choiceInMarkup, choiceOf, languageOf, translationJson } from "./language-source.js";
import { openFigure, stateAfter, stateOf } from "./live-figure.js";
import { isDiagramId, load, NAME, script, unknownDiagram } from "./loading.js";
import { applyHostStyles, applyStyles, ENGLISH, make, slotWrappedPosters } from "./markup.js";
import { openAtMoment } from "./moment.js";
import { Placeholder } from "./placeholder.js";
import { computeForPrint, printImageUntilChanged } from "./print.js";
import { reflectAttributes, upgradeProperties } from "./properties.js";
import { Reset } from "./reset.js";
import { Selection } from "./selection.js";
import { linksToOpen } from "./sources.js";
import { answerKey, hasStory, hasStrayStep, stepSources } from "./story-source.js";
import { unwatchSurroundings, watchSurroundings } from "./surroundings.js";
import { offerToWords, watchWords } from "./words.js";
import { guardSliders } from "../figure/drags.js";
import { loadImagesForPrint, offerDarkImages } from "../site/images.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { BivalentMethods } from "../../types/element.d.ts" */
/** @import { LanguageChoice } from "../../types/page.d.ts" */
/** @import { Language } from "../language/language.js" */
/** @import { Figure } from "../figure/figure.js" */
/** @import { State } from "./live-figure.js" */
/** @import { Narration } from "./narration.js" */
/** @import { Pair } from "./pair.js" */

/** The distance from the window at which a figure starts to load. */
const LOAD_MARGIN = "50%";

/** The events in whose handlers a figure may format a message. */
const INPUT_EVENTS = ["click", "keydown", "input", "change", "pointerdown", "pointermove", "pointerup", "focusin", "toggle"];

/** @implements {BivalentMethods} */
class BivalentFigure extends HTMLElement {
  static observedAttributes = ATTRIBUTES;

  #shadow = this.attachShadow({ mode: "open" });
  #placeholder = new Placeholder(this, () => this.play());
  #live = make("div", { className: "running", hidden: true, ...ENGLISH });
  #problem = make("p", { className: "problem", role: "alert", ...ENGLISH });
  #key = make("div", { className: "key", ...ENGLISH });
  #body = make("div", { className: "body" }, this.#placeholder.el, this.#live, make("slot", { name: "steps" }), this.#key);
  #root = make("figure", { className: "root", part: "figure" }, this.#body);
  #sensor = make("span", { className: "sensor" });
  #figureStyle = "";
  #releaseHeight = () => {};
  #children = new MutationObserver(
    (records) => records.some((one) => one.target !== this || !one.attributeName) && this.#childrenChanged(),
  );
  #visibility = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && this.#start(true), {
    rootMargin: LOAD_MARGIN,
  });
  /** @type {Figure | null} */
  #figure = null;
  /** @type {Pair | null} the two figures of an element with `against` */
  #pair = null;
  /** @type {Selection | null} */
  #selection = null;
  /** @type {Narration | null} */
  #narration = null;
  /** @type {HTMLElement | null} */
  #footer = null;
  /** @type {Promise<Figure | null> | null} */
  #starting = null;
  /** Counts the stops. A load that was started before the last stop is abandoned. */
  #generation = 0;
  /** @type {State | null} the state with which the next start continues */
  #saved = null;
  /** The link that `src` and `opening` specify, once the figure has loaded. */
  #source = "";
  /** False until the element is first connected, and while it is disconnected. */
  #connected = false;
  /** @type {Language | undefined} */
  #language;
  /** @type {LanguageChoice | undefined} the choice of the element with `against` that this element is a part of */
  #inheritedChoice;
  /** @type {string | null} the translation in the slot `steps` when the figure started to load */
  #translationJson = null;

  constructor() {
    super();
    const slots = ["caption", "instruction"].map((name) => make("slot", { name }));
    this.#root.append(make("figcaption", { id: "caption", part: "caption" }, ...slots));
    this.#shadow.append(make("div", { className: "container" }, this.#root), make("div", { className: "natural-width" }), this.#sensor);
    applyStyles(this.#shadow, "");
    containKeys(this.#shadow);
    containDrags(this.#shadow);
    guardSliders(this.#shadow);
    this.addEventListener("error", () => this.#figure && !this.#figure.player && this.#showStopped());
    for (const type of ["pointerdown", "keydown"]) this.addEventListener(type, () => this.#figure && takeLead(this.#figure), true);
    for (const type of INPUT_EVENTS) this.#shadow.addEventListener(type, () => this.#useLanguage(), true);
  }

  connectedCallback() {
    upgradeProperties(this);
    this.#connected = true;
    offerToWords(this);
    [this, this.#shadow].forEach(offerDarkImages);
    loadImagesForPrint(this);
    watchSurroundings(this, this.#sensor, (settled) => followSurroundings(this, this.#root, this.#sensor, settled));
    this.#children.observe(this, { childList: true, subtree: true, characterData: true, attributes: true });
    applyTheme(this, this.#root, this.#sensor);
    this.#applyLayout();
    // An element that was only moved keeps running.
    if (!this.#figure && !this.#pair) this.#wait();
    followAddress(this);
  }

  adoptedCallback() {
    applyStyles(this.#shadow, this.#figureStyle);
  }

  disconnectedCallback() {
    this.#connected = false;
    unwatchSurroundings(this);
    this.#children.disconnect();
    this.#visibility.disconnect();
    queueMicrotask(() => {
      if (this.isConnected || !(this.#figure || this.#pair)) return;
      this.#saved = this.#state();
      this.#stop();
    });
  }

  /** @param {string} name @param {string | null} before @param {string | null} now */
  attributeChangedCallback(name, before, now) {
    // The reader may have toggled the controls, so setting the same value again has an effect.
    if (name === "controls") this.#showControls(isOn(this, name));
    if (before === now) return;
    if (["src", "against", "opening"].includes(name)) return this.#restart(null);
    if (["names", "observer", "titles", "bare", "repeat", "no-chart", "live-caption", "goal", "perform"].includes(name))
      return this.#restart(stateAfter(this, name, this.#state() ?? this.#saved));
    if (name === "language") return this.#changeLanguage();
    this.#applyLayout();
    if (SHARED.includes(name)) this.#pair?.setAttribute(name, now);
    if (name === "theme") applyTheme(this, this.#root, this.#sensor);
    if (["steps", "verdicts", "params"].includes(name)) this.#narrate();
    if (name === "moment") openAtMoment(this, this.#pair, this.#source);
    if (!this.#starting && this.#connected && (name === "reveal" || name === "alt" || PARTS.includes(name))) this.#wait();
    const figure = this.#figure;
    if (!figure?.player) return;
    if (PARTS.includes(name) || name === "compact" || name === "ranges") this.#selection?.apply();
    if (!isSmall(this)) figure.loadDeferredTexts();
    if (name === "view" && [before, now].some((id) => figure.stage.tabs.isRetired(id))) return this.#restart(null);
    if (name === "view") figure.stage.lookAt(viewOf(this));
    if (name === "alt") figure.stage.altText.setOwn(now);
    if (name === "clock") setClock(figure, now);
    if (name === "autoplay" && !isOn(this, name)) figure.pause();
    else if (name === "autoplay" && !figure.still) this.play();
  }

  /** The live figure, or null. Its members are internal, and may change in any release. */
  get figure() {
    return this.#figure;
  }

  /** Loads the figure now, unless it is already loading. Resolves to the figure, or to null if it cannot load. */
  start() {
    return this.#start(false);
  }

  /** @param {boolean} holds true to keep the placeholder's height until the reader stops at the figure */
  #start(holds) {
    this.#visibility.disconnect();
    if (!this.#starting) setIdleTask(this, null);
    return (this.#starting ??= this.#load(holds));
  }

  async play() {
    const figure = await this.#lead();
    figure?.voice.unmute();
    if (figure && !figure.playing) figure.toggle();
  }

  async pause() {
    (await this.#lead())?.pause();
  }

  /** @param {number} seconds */
  async seek(seconds) {
    const figure = await this.#lead();
    if (!figure || !Number.isFinite(seconds)) return;
    figure.stage.altText.leaveOpening();
    figure.seek(Math.round(seconds * 1e6));
  }

  /** Moves one event forward or back. */
  async step(forward = true) {
    const figure = await this.#lead();
    figure?.stage.altText.leaveOpening();
    figure?.step(forward);
  }

  /**
   * Returns the permalink of the current run, optionally with the time of the playhead.
   * @returns {string}
   */
  link(moment = false) {
    return this.#figure?.link(moment) ?? this.#pair?.elements[0].link(moment) ?? String(sourceOf(this));
  }

  /** Starts the figure, and makes it the leader of its clock. */
  async #lead() {
    const figure = await this.start();
    if (!figure?.player) return null;
    // The host page knows only the result of a change, and not its replay.
    figure.replay.skipAutomatic();
    takeLead(figure);
    return figure;
  }

  /** Shows the placeholder until the figure comes near the window, or until the reader starts it. */
  #wait() {
    const id = sourceOf(this).diagram;
    if (!this.getAttribute("src")) return;
    this.#useLanguage();
    if (!isDiagramId(id)) {
      this.#placeholder.hideImage();
      return this.#fail(unknownDiagram(id));
    }
    const onRequest = this.getAttribute("reveal") === "interaction" && !this.#saved;
    this.#showLive(false);
    this.#body.classList.toggle("coming", !onRequest || isSmall(this));
    this.#placeholder.offerStart(onRequest);
    this.#updatePlaceholder();
    this.#visibility.disconnect();
    if (!onRequest) this.#visibility.observe(this);
    setIdleTask(this, onRequest ? null : () => this.#loadForPrint());
  }

  /** Loads a figure that has no image to print, because printing cannot wait for a download. */
  async #loadForPrint() {
    // Safari has `checkVisibility` only since 17.4.
    const isDisplayed = this.checkVisibility?.() ?? this.getClientRects().length > 0;
    if (this.#placeholder.hasPicture || !isDisplayed || !this.getAttribute("src")) return;
    await this.#start(true);
    // After a failure, the figure tries again when it comes near the window.
    if (!this.#starting && this.isConnected) this.#visibility.observe(this);
  }

  async #updatePlaceholder() {
    const [generation, choice] = [this.#generation, this.#inheritedChoice ?? choiceInMarkup(this)];
    if (choice && !this.#language) {
      // An invalid choice is reported when the figure loads.
      const language = await languageOf(choice, "interface").catch(() => undefined);
      if (generation !== this.#generation) return;
      if (!this.#language) this.#setLanguage(language);
    }
    this.#placeholder.update();
  }

  /** @param {Language | undefined} language the language of the element's own texts */
  #setLanguage(language) {
    this.#language = language;
    for (const el of [this.#live, this.#problem, this.#key]) el.lang = language?.textTag ?? "en";
    this.#placeholder.setLanguage(language);
    this.#applyLayout();
  }

  /** Selects the language in this script and in the figure's, which are separate bundles. */
  #useLanguage() {
    selectLanguage(this.#language);
    this.#figure?.useLanguage();
  }

  /** Reopens the current run in the language that the element now asks for. */
  #changeLanguage() {
    this.#restart(this.#state() ?? this.#saved);
  }

  /** @param {string} module the name of the figure's module */
  async #loadLanguage(module) {
    const choice = this.#inheritedChoice ?? (await choiceOf(this));
    return choice && languageOf(choice, module);
  }

  /** @param {boolean} holds @returns {Promise<Figure | null>} */
  async #load(holds) {
    const generation = this.#generation;
    const saved = (this.#saved ??= storedExercise(this))?.link;
    let loaded, comparison, sources;
    this.#translationJson = translationJson(this);
    this.#useLanguage();
    this.#placeholder.showLoading(true);
    try {
      loaded = await load(this, (module) => this.#loadLanguage(module));
      if (hasTwoFigures(this)) comparison = await script("pair");
      if (generation === this.#generation) sources = linksToOpen(this, loaded);
    } catch (error) {
      if (generation === this.#generation) this.#fail(error);
      return null;
    }
    if (generation !== this.#generation) return this.#starting;
    if (!this.isConnected) {
      this.#stop();
      return null;
    }
    // The parser may have reached the list of steps meanwhile.
    if (this.#translationJson !== translationJson(this)) return this.#load(holds);
    if (holds) this.#releaseHeight = holdHeight(this.#root);
    this.#setLanguage(loaded.language);
    loaded.selectLanguage(loaded.language);
    applyStyles(this.#shadow, (this.#figureStyle = loaded.style));
    this.#showLive(true);
    [this.#source] = sources;
    const link = saved ?? this.#source;
    const figure = comparison ? await this.#openPair(comparison, sources) : this.#openFigure(sources, loaded);
    if (generation !== this.#generation) return this.#starting;
    const opened = this.#narrate().then(() => (generation === this.#generation ? openAtMoment(this, this.#pair, link) : undefined));
    if (figure?.player && !saved) this.#keepPoster(loaded, opened);
    await opened;
    if (generation !== this.#generation) return this.#starting;
    if (this.#figure?.player) this.#figure.stage.altText.setOwn(this.getAttribute("alt"));
    if (this.#figure && !this.#placeholder.isSupplied) computeForPrint(this, this.#figure);
    if (figure?.player || this.#pair) this.dispatchEvent(new CustomEvent("ready"));
    return figure;
  }

  /**
   * Moves the static image over the live picture, until the figure can draw.
   * @param {Awaited<ReturnType<typeof load>>} loaded
   * @param {Promise<unknown>} narrated resolves once the story or the attribute `moment` has taken effect
   */
  async #keepPoster({ keepPoster }, narrated) {
    const [generation, pair, { el }] = [this.#generation, this.#pair, this.#placeholder];
    // Each of two runs has its own image, unless the page has supplied images.
    if (pair && !this.#placeholder.isSupplied) return;
    const figures = pair ? await Promise.all(pair.elements.map((one) => one.start())) : [this.#figure];
    if (generation !== this.#generation || !figures.every((figure) => figure?.player)) return;
    const poster = this.#placeholder.asPoster(figures, narrated);
    const onRemove = () => this.#body.prepend(Object.assign(el, { hidden: !this.#live.hidden }));
    keepPoster(figures, { ...poster, onRemove, place: pair?.el.querySelector(".runs") });
    await poster.opened;
    printImageUntilChanged(this, this.#root, figures);
  }

  /** @param {string[]} sources @param {Awaited<ReturnType<typeof load>>} loaded */
  #openFigure(sources, loaded) {
    const box = make("div", {});
    this.#live.replaceChildren(box);
    const figure = (this.#figure = openFigure(this, loaded, { box, root: this.#root, sources, saved: this.#saved }));
    this.#useLanguage();
    if (!figure.player) return figure;
    figure.panel.onOpen = () => isSmall(this) || this.#showControls(true);
    const reset = new Reset(figure, this.#root, sources[0], Boolean(this.#saved));
    this.#footer = makeFooter(figure, reset, () => this.#showControls(!this.#root.classList.contains("open")), sources[0]);
    this.#root.append(this.#footer);
    this.#showControls(isOn(this, "controls"));
    this.#selection = new Selection(figure, this, sources[0]);
    this.#selection.apply();
    setClock(figure, this.getAttribute("clock"));
    return figure;
  }

  /**
   * Shows the run beside the run of `against`. The element's methods then apply to the first run.
   * @param {typeof import("./pair.js")} module
   * @param {string[]} links
   * @returns {Promise<Figure | null>}
   */
  #openPair({ Pair }, links) {
    const shared = SHARED.filter((name) => this.hasAttribute(name)).map((name) => [name, this.getAttribute(name)]);
    const pair = (this.#pair = new Pair(links, Object.fromEntries(shared), { isDetailed: true }));
    for (const el of pair.elements) el.#inheritedChoice = this.#language?.choice;
    this.#applyLayout();
    this.#live.replaceChildren(pair.el);
    for (const type of ["change", "answer", "error"])
      pair.elements[0].addEventListener(type, ({ detail }) => this.dispatchEvent(new CustomEvent(type, { detail })));
    // The cycle of the first run sets the pace of both.
    if (isOn(this, "bare") || isOn(this, "repeat")) pair.elements[0].addEventListener("ready", ({ target }) => takeLead(target.figure));
    pair.elements[1].start();
    return pair.elements[0].start();
  }

  /** Shows the story and follows the steps in the page's prose. The scripts for both load on demand. */
  async #narrate() {
    const generation = this.#generation;
    const elements = this.#pair?.elements ?? (this.#figure?.player ? [this] : null);
    if (!elements || !(this.#narration || hasStory(this) || hasStrayStep(this) || this.hasAttribute("steps"))) return;
    if (!this.#narration) this.#root.classList.add("narrated");
    try {
      /** @type {typeof import("./narration.js")} */
      const { Narration } = await script("narration");
      const figures = await Promise.all(elements.map((el) => el.figure ?? el.start()));
      if (generation !== this.#generation) return;
      if (!figures.every((figure) => figure?.player)) return this.#root.classList.remove("narrated");
      this.#narration ??= new Narration(this, figures, {
        sources: () => ({ ...stepSources(this, this.#source), tag: captionTag(this) }),
        report: (message) => this.#showProblem(message),
        lead: () => takeLead(figures[0]),
      });
      await this.#narration.update();
    } catch (error) {
      this.#useLanguage();
      if (generation === this.#generation) this.#showProblem(tr("The steps could not be loaded: {reason}.", { reason: error.message }));
    }
  }

  #childrenChanged() {
    this.#applyLayout();
    if (this.#narration?.hasStory && !hasStory(this)) this.#restart(this.#state());
    else if ((this.#figure || this.#pair) && this.#translationJson !== translationJson(this)) this.#changeLanguage();
    else if (this.#figure || this.#pair) this.#narrate();
    else if (isDiagramId(sourceOf(this).diagram)) this.#updatePlaceholder();
  }

  #state() {
    return stateOf(this.#figure, this.#saved);
  }

  /** @param {State | null} state the state to continue with, or null to open `src` */
  #restart(state) {
    const started = this.#starting;
    this.#stop();
    this.#saved = state;
    this.#setLanguage(undefined);
    if (!this.#connected) return;
    this.#wait();
    if (started && isDiagramId(sourceOf(this).diagram)) this.start();
  }

  #stop() {
    this.#generation++;
    this.#releaseHeight();
    this.#narration?.close();
    this.#pair?.close();
    this.#figure?.close();
    if (this.#figure) setClock(this.#figure, null);
    this.#footer?.remove();
    this.#figure = this.#pair = this.#selection = this.#narration = this.#footer = this.#starting = null;
    this.#live.replaceChildren();
    this.#placeholder.showLoading(false);
    this.#placeholder.offerStart(false);
    this.#problem.remove();
    this.#root.classList.remove("narrated");
  }

  /** @param {Error} error the reason why the figure cannot load */
  #fail(error) {
    console.error(error);
    this.#useLanguage();
    this.#starting = null;
    this.#placeholder.showLoading(false);
    this.#body.classList.remove("coming");
    this.#showProblem(tr("This figure could not be loaded: {reason}.", { reason: error.message }));
  }

  /** The figure has replaced itself with an error message. */
  #showStopped() {
    this.#footer?.remove();
    this.#root.classList.remove("narrated");
  }

  /**
   * Shows an error message and the list of steps, or hides both.
   * @param {string} message the message, or "" if the problem is solved
   */
  #showProblem(message) {
    this.#root.classList.toggle("narrated", !message && Boolean(this.#pair ?? this.#figure?.player));
    if (!message) return this.#problem.remove();
    this.#problem.textContent = message;
    this.#live.before(this.#problem);
    this.dispatchEvent(new CustomEvent("error", { detail: { message } }));
  }

  /** @param {boolean} live true to show the figure, and false to show the placeholder */
  #showLive(live) {
    this.#placeholder.el.hidden = live;
    this.#live.hidden = !live;
    this.#problem.remove();
    if (!live) return;
    this.#placeholder.showLoading(false);
    this.#body.classList.remove("coming");
  }

  /** @param {boolean} on */
  #showControls(on) {
    this.#root.classList.toggle("open", on && !isBare(this));
    this.#footer?.firstElementChild?.setAttribute("aria-expanded", String(on));
  }

  #applyLayout() {
    slotWrappedPosters(this);
    applyLayoutClasses(this, this.#root);
    selectLanguage(this.#language);
    applyName(this, this.#root);
    this.#key.replaceChildren(...answerKey(this).map((line) => make("p", {}, line)));
    this.#pair?.fold(isSmall(this));
    if (hasStory(this) || this.hasAttribute("steps")) applyHostStyles(this);
  }
}

reflectAttributes(BivalentFigure.prototype);

// If a page loads two copies of this script, the first copy runs all figures.
if (!customElements.get(NAME)) {
  customElements.define(NAME, BivalentFigure);
  watchWords();
}
