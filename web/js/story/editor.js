// "Make a story": a bar under the picture that adds the current moment as a step, and a panel under the
// figure that edits the steps and exports the story.

import { draftOf, emptyDraft, hasWork, namesIn, problemIn, readDraft, withNames, withoutNames } from "./draft.js";
import { objectLabels } from "./object-labels.js";
import { editedStories } from "./shared-story.js";
import { relabel, stepCard } from "./step-card.js";
import { namedStory, storyFile } from "./story-export.js";
import { poFile } from "../language/po-file.js";
import { storyForm } from "./story-form.js";
import { storyHtml, withParamWords } from "./story-html.js";
import { storyAddress } from "./story-link.js";
import { showStep, showStory } from "./story.js";
import { connectDraftControls } from "../drafts/controls.js";
import { DraftKeeper } from "../drafts/keeper.js";
import { draftStore } from "../drafts/store.js";
import { exportControls } from "../export/controls.js";
import { showQrCode } from "../panels/qr-code.js";
import { CopyField } from "../panels/share-links.js";
import { styles } from "../panels/share.js";
import { mark } from "../figure/panel-address.js";
import { save } from "../figure/save.js";
import { button, h, onFirstClick, show, text } from "../figure/shell.js";
import { asset } from "../site/addresses.js";
import { byPointer, tr } from "../i18n.js";

/** @import { Texts } from "../../types/page.d.ts" */
/** @import { Figure } from "../figure/figure.js" */
/** @import { Draft, DraftStep } from "./draft.js" */

const instructions = () =>
  byPointer(
    tr(
      "Play the run or drag the time slider. Click a node or a client in the picture to crash it, partition it or send a request. Then type a caption under the picture, and add the moment as a step.",
    ),
    tr(
      "Play the run or drag the time slider. Tap a node or a client in the picture to crash it, partition it or send a request. Then type a caption under the picture, and add the moment as a step.",
    ),
  );

/** @type {import("../drafts/controls.js").DraftLabels} */
const DRAFT_LABELS = {
  unsaved: () => tr("This browser's storage is full or blocked. Download the story file to keep the story."),
  entry: (json, time) => tr(["{time} (one step)", "{time} ({count} steps)"], { time, count: readDraft(json).steps.length }),
};

/**
 * Opens the editor, unless it is open.
 * @param {Figure} figure
 */
export async function editor(figure) {
  const [texts] = await Promise.all([figure.texts, loadStyles(), styles(document)]);
  if (texts && !figure.root.querySelector(".editor")) new Editor(figure, texts).open();
  figure.root.scrollIntoView({ block: "start" });
}

/** @returns {Promise<unknown> | null} */
function loadStyles() {
  const href = asset("editor.css").href;
  if (document.querySelector(`link[href="${href}"]`)) return null;
  return new Promise((done) => {
    document.head.append(h("link", { rel: "stylesheet", href, onload: done, onerror: done }));
  });
}

class Editor {
  draft = emptyDraft();
  until = new AbortController();
  /** @type {Map<string, string>} the results of `shorten`, because every keystroke exports the story again */
  #shortLinks = new Map();

  /** @type {import("./draft.js").Shorten} */
  shorten = (link) => {
    const known = this.#shortLinks.get(link);
    if (known) return known;
    const player = new this.figure.Player(link);
    const short = player.short_link(false);
    player.free();
    this.#shortLinks.set(link, short);
    return short;
  };

  /**
   * @param {Figure} figure
   * @param {Texts} texts
   */
  constructor(figure, { legend }) {
    this.figure = figure;
    this.legend = legend;
    this.keeper = new DraftKeeper({ show: (json) => this.load(json), signal: this.until.signal });
    this.status = h("p", { role: "status" });
    this.caption = h("textarea", { rows: 2, "aria-label": tr("Caption of the new step"), placeholder: tr("Caption for this moment") });
    this.caption.addEventListener("input", () => this.save());
    this.added = h("small", { role: "status" });
    this.bar = h(
      "div.caption.capture",
      {},
      this.caption,
      h(
        "div.steps",
        {},
        this.added,
        button(
          tr("Add this moment as a step"),
          onFirstClick(() => this.add()),
          null,
          "button.go",
        ),
      ),
    );
    this.resume = button(tr("Back to editing"), () => this.setPreview(false));
    this.undo = h("button", { type: "button" });
    this.about = h("div.about-story");
    this.cards = h("ol.cards");
    this.fields = [new CopyField(tr("Story link"), this.status), new CopyField(tr("Embed code"), this.status)];
    const [tomlName, poName] = ["toml", "po"].map((extension) => `${figure.entry.id}-story.${extension}`);
    const download = () => save(tomlName, new Blob([storyFile(this.draft, poName, this.shorten)], { type: "application/toml" }));
    const downloadPo = () =>
      this.draft.translation && save(poName, new Blob([poFile(this.draft.translation)], { type: "text/x-gettext-translation" }));
    this.translationNote = h(
      "p",
      {},
      tr("The story file reads its translations from {name}. Download both files into one folder.", { name: poName }),
    );
    this.translationButton = button(tr("Download the translations"), downloadPo);
    const exports = h(
      "div.buttons",
      {},
      button(tr("Preview the story"), () => this.setPreview(true)),
      button(tr("Download the story file"), download),
      this.translationButton,
      button(tr("Show the link as a QR code"), () => this.address && showQrCode(figure, this.address, namedStory(this.draft).title)),
    );
    this.results = h("div", {}, this.translationNote, exports, ...this.fields.map(({ el }) => el));
    this.results.append(exportControls(figure, () => namedStory(this.draft)));
    const parts = [h("p", {}, instructions()), ...this.makeTools(), this.about, this.cards, this.status, this.results];
    this.el = h("section.editor", { "aria-label": tr("Make a story") }, h("h2", {}, tr("Make a story")), ...parts);
  }

  /** Makes the controls that act on the whole draft, and the status of its storage. */
  makeTools() {
    const { figure } = this;
    const shown = figure.guide.example;
    const adopt = () =>
      shown && this.replace(draftOf({ ...figure.language?.choice, ...shown.story, title: shown.title, steps: shown.steps.slice(1) }));
    const [status, list] = [h("small", { role: "status" }), h("select", { "aria-label": tr("Your drafts") })];
    connectDraftControls(this.keeper, { status, list, restore: this.undo, fallback: this.caption }, DRAFT_LABELS);
    const tools = h(
      "div.buttons",
      {},
      button(tr("Remove all interventions from the run"), () => figure.act({ kind: "set", code: "ev=" })),
      shown && shown.steps.length > 1 ? button(tr("Start from a copy of “{title}”", { title: shown.title }), adopt) : null,
      button(tr("Delete the draft"), () => this.replace(emptyDraft())),
      this.undo,
      list,
      button(tr("Close the editor"), () => this.close()),
    );
    return [tools, status];
  }

  open() {
    const { figure } = this;
    const draft = (this.draft = readDraft(this.keeper.open(draftStore(`bivalent-story-${figure.entry.id}`, { hasWork }))));
    this.caption.value = draft.nextCaption ?? "";
    if (!draft.steps.length) draft.names = { ...namesIn(figure.plain), ...draft.names };
    figure.guide.el.after(this.bar);
    figure.guide.caption.count.before(this.resume);
    figure.root.querySelector(".plate")?.after(this.el);
    editedStories.set(figure, () => (problemIn(this.draft) ? null : namedStory(this.draft, this.shorten)));
    mark("editor", true);
    this.setPreview(false);
    this.build();
    this.export();
  }

  close() {
    this.until.abort();
    editedStories.delete(this.figure);
    for (const el of [this.bar, this.resume, this.el]) el.remove();
    show(this.figure.guide.el, true);
    mark("editor", false);
  }

  /** @param {boolean} on true to show the story as a reader sees it */
  setPreview(on) {
    this.showFigure(on, 1);
    if (on) this.figure.root.scrollIntoView({ block: "start" });
    (on ? this.resume : this.caption).focus({ preventScroll: true });
  }

  /**
   * Shows the draft as a story, or the run for capturing steps. The focus stays where it is.
   * @param {boolean} isPreview
   * @param {number} step the number of the story's step
   */
  showFigure(isPreview, step) {
    const { figure } = this;
    if (!isPreview && this.bar.hidden) figure.guide.close();
    show(this.bar, !isPreview);
    show(figure.guide.el, isPreview);
    if (isPreview) showStory(figure, namedStory(this.draft), { isPreview, step });
    else this.showNames();
  }

  /** Shows the current moment with the draft's names. */
  showNames() {
    const { figure } = this;
    showStep(figure, { link: withNames(figure.plain, this.draft), at: figure.moment, highlight: [], caption: "" });
  }

  /**
   * Returns the run, the moment and the view that the figure shows, and the objects in its picture.
   * @returns {Omit<DraftStep, "caption" | "highlight">}
   */
  capture() {
    const { figure, legend } = this;
    const { stage } = figure;
    figure.pause();
    figure.loop.catchUp();
    const hits = [...(stage.hits.kept ?? [])].map(([target, el]) => [target, el.getAttribute("aria-label")]);
    const symbols = [...figure.call("signs")].map((index) => [
      `sign:${legend[index][0]}`,
      tr("Everything marked as “{symbol}”", { symbol: legend[index][1] }),
    ]);
    const { headline, verdicts } = figure.report;
    const verdict = verdicts.find(({ id, waiting }) => id === headline.verdict && !waiting && !figure.working);
    return {
      link: withoutNames(figure.plain),
      at: Math.round(figure.moment),
      view: stage.view ? stage.tabs.idOf(stage.view) : undefined,
      objects: [...hits.filter(([target]) => !/\s/.test(target)), ...symbols, ["result", tr("The result")]],
      verdict: verdict && [verdict.id, verdict.standing],
    };
  }

  add() {
    // A new story has the language of the figure that it is written with.
    if (!this.draft.steps.length) Object.assign(this.draft, { language: undefined, translation: undefined }, this.figure.language?.choice);
    const count = this.draft.steps.push({ ...this.capture(), highlight: [], caption: this.caption.value });
    this.caption.value = "";
    text(this.added, tr("Step {number} is added below.", { number: count }));
    this.rebuild();
  }

  /** @param {Draft} draft the draft that takes the place of the current one, which Undo can restore */
  replace(draft) {
    this.keeper.replace(this.toJson(draft));
    this.undo.focus();
  }

  /** @param {string} json a draft that replaces the current one, and is already stored */
  load(json) {
    this.draft = readDraft(json);
    this.caption.value = this.draft.nextCaption ?? "";
    text(this.added, "");
    if (!this.bar.hidden) this.showNames();
    this.build();
    this.showResults();
  }

  /** Builds all forms. */
  build() {
    const actions = { changed: () => this.changed(), showNames: () => this.rename() };
    this.about.replaceChildren(...storyForm(this.figure, this.draft, actions));
    this.cards.replaceChildren(...this.draft.steps.map((step, at) => this.makeCard(step, at)));
  }

  /** Shows changed names, in the picture and in the steps' lists of highlights. */
  rename() {
    this.showNames();
    this.draft.steps.forEach((step, index) => {
      const labels = objectLabels(this.figure, { ...step, link: withNames(step.link, this.draft) });
      step.objects = step.objects.map(([target, label]) => [target, labels.get(target) ?? label]);
      relabel(this.cards.children[index], step);
    });
    this.changed();
  }

  /**
   * Builds all forms again after the steps have changed.
   * @param {number} [index] the step that gets the focus
   * @param {string} [key] the `data-key` of the element in that step
   * @param {boolean} [isDeletion] true to keep the previous draft
   */
  rebuild(index = -1, key = "", isDeletion = false) {
    this.build();
    const card = this.cards.children[index];
    (card?.querySelector(`[data-key=${key}]`) ?? card?.querySelector("button"))?.focus();
    this.changed(isDeletion);
  }

  /**
   * @param {DraftStep} step
   * @param {number} index
   */
  makeCard(step, index) {
    const { draft, figure } = this;
    const { steps } = draft;
    const showIt = () => {
      figure.stage.lookAt(step.view);
      showStep(figure, { ...step, link: withNames(step.link, draft), question: undefined });
    };
    return stepCard(step, index, steps.length, {
      time: figure.says(step.at),
      show: showIt,
      reveal: () => {
        showIt();
        figure.root.scrollIntoView({ block: "start" });
      },
      listObjects: () => {
        showIt();
        const { objects } = this.capture();
        const unlisted = step.highlight.filter((item) => objects.every(([target]) => target !== item));
        step.objects = [...objects, ...unlisted.map((item) => [item, item])];
        this.rebuild(index, "highlight");
        this.cards.children[index].querySelector("details").open = true;
      },
      recapture: () => {
        Object.assign(step, this.capture());
        step.highlight = step.highlight.filter((item) => step.objects.some(([target]) => target === item));
        this.rebuild(index, "recapture");
      },
      move: (by) => {
        steps.splice(index + by, 0, ...steps.splice(index, 1));
        this.rebuild(index + by, by < 0 ? "up" : "down");
      },
      remove: () => this.replace({ ...draft, steps: steps.filter((other) => other !== step) }),
      changed: () => this.changed(),
      rebuild: (key, isDeletion) => this.rebuild(index, key, isDeletion),
    });
  }

  /** @param {Draft} draft a draft, to which the typed caption is added */
  toJson(draft) {
    return JSON.stringify({ ...draft, nextCaption: this.caption.value || undefined });
  }

  /** @param {boolean} [isDeletion] true to keep the previous draft */
  save(isDeletion) {
    this.keeper.save(this.toJson(this.draft), isDeletion);
  }

  /** @param {boolean} [isDeletion] true to keep the previous draft */
  changed(isDeletion) {
    this.save(isDeletion);
    this.showResults();
  }

  /** Updates everything that was made from the draft. The page's own Share takes its story from the figure. */
  showResults() {
    const { guide } = this.figure;
    if (this.bar.hidden) this.showFigure(!problemIn(this.draft), guide.storyStep);
    else if (guide.story) guide.close();
    this.export();
  }

  /** Updates the link and the embed code. */
  async export() {
    const { draft, figure } = this;
    const problem = problemIn(draft);
    text(this.status, problem);
    show(this.results, !problem);
    if (problem) return;
    for (const el of [this.translationNote, this.translationButton]) show(el, Boolean(draft.translation));
    const [link, code] = this.fields;
    const story = namedStory(draft, this.shorten);
    code.show(storyHtml(withParamWords(story, figure.entry), figure.base));
    const address = (this.address = storyAddress(story, figure.address(figure.entry.id)));
    const result = await address.catch((error) => error);
    // The author may have typed on while the story was compressed.
    if (address !== this.address) return;
    show(link.el, typeof result === "string");
    if (typeof result === "string") link.show(result);
    else text(this.status, tr("This story has no link: {reason}. Use the embed code or the file.", { reason: result.message }));
  }
}
