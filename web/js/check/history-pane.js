// The history that the page shows, and its draft. A draft is JSON with the history, its options, and the ids of the bound ones as `preset`.

import { byLines, connectDraftControls } from "../drafts/controls.js";
import { DraftKeeper } from "../drafts/keeper.js";
import { draftStore } from "../drafts/store.js";
import { text } from "../figure/shell.js";
import { boundIds, HISTORY_IDS, options, setOptions } from "./options.js";
import { megabytes, part } from "./parts.js";
import { tr } from "../i18n.js";

/**
 * @typedef {object} History
 * @property {string | null} name the name of its source, or null for the text of the field
 * @property {string | null} text null for a file that is too long to show, or that has not been decoded
 * @property {boolean} [isFile] true if the reader has the original, so that only this tab keeps a copy
 */

/** The size of the largest history that the text field shows, in bytes. */
export const SHOWN_MAX = 1e6;

/** The most characters of a draft, and of all earlier drafts together. The site's other drafts need the rest of the storage. */
const STORED_MAX = 1e6;

/**
 * @param {string} draft
 * @returns {History & { options?: import("./options.js").Options, preset?: string[] }}
 */
function read(draft) {
  try {
    const saved = JSON.parse(draft);
    if (saved.text === null || typeof saved.text === "string") return saved;
  } catch {
    // A missing or damaged draft counts as an empty one.
  }
  return { name: null, text: "" };
}

/** @param {string} draft */
function hasWork(draft) {
  const { text, isFile } = read(draft);
  return !isFile && Boolean(text?.trim());
}

export class HistoryPane {
  /** @type {History} */
  history = { name: null, text: "" };
  /** @type {Blob | null} the bytes of a history that came as a file */
  file = null;
  /** @type {HTMLTextAreaElement} */
  field = part("text");
  #placeholder = this.field.placeholder;
  #store = draftStore("bivalent-history", { hasWork, limit: STORED_MAX });
  #keeper;

  /** @param {() => void} onRestore called when the reader has restored a draft */
  constructor(onRestore) {
    // Two tabs may check two histories, and several releases may share an origin.
    const tabKey = `bivalent-history:${location.pathname}`;
    this.#keeper = new DraftKeeper({ tabKey, show: (draft) => (this.#showDraft(draft), onRestore()) });
    const elements = { status: part("saved"), restore: part("restore"), list: part("drafts"), fallback: part("choose") };
    connectDraftControls(this.#keeper, elements, {
      unsaved: () =>
        tr("A history is not saved, because it is too large or this browser's storage is full or blocked. Keep your own copy."),
      entry: (draft, time) => byLines(read(draft).text ?? "", time),
    });
  }

  /** True if the history is from an example or a link, and the reader has not edited it. */
  get isLinked() {
    return this.#keeper.source === "link";
  }

  get isEmpty() {
    return !this.file && !this.history.text?.trim();
  }

  /** Shows the reader's draft with its options. */
  openDraft() {
    this.#showDraft(this.#keeper.open(this.#store));
  }

  /** Empties the pane for an example or a link. The reader's draft stays as it is. */
  openLinked() {
    this.#keeper.open(this.#store, { linked: location.href });
    this.show({ name: null, text: "" });
  }

  /**
   * @param {History} history
   * @param {Blob | null} [file]
   */
  show(history, file = null) {
    [this.history, this.file] = [history, file];
    const { name } = history;
    const size = file?.size ?? history.text?.length ?? 0;
    const isLong = name != null && size > SHOWN_MAX;
    const value = isLong ? "" : (history.text ?? "");
    // An assignment would end the field's undo history.
    if (this.field.value !== value) this.field.value = value;
    this.field.placeholder = isLong ? tr("{name}: {size}, too long to show", { name, size: megabytes(size) }) : this.#placeholder;
    text(part("source"), name != null ? tr("Source: {name}", { name }) : value ? tr("Source: the text below") : "");
  }

  /**
   * Makes the history and its options the reader's draft.
   * @param {boolean} [isReplaced] true if it is not an edit of the previous history
   */
  save(isReplaced) {
    const draft = JSON.stringify({ ...this.history, options: options(), preset: boundIds() });
    if (this.history.isFile) this.#keeper.saveInTab(draft, true);
    else this.#keeper.save(draft, isReplaced);
  }

  /** @param {string} draft */
  #showDraft(draft) {
    const { options = {}, preset = [], ...history } = read(draft);
    setOptions(options, [...HISTORY_IDS, ...preset]);
    this.show(history);
  }
}
