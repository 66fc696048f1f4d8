// Keeps the content of one editor as a draft, follows other tabs, and restores earlier drafts. It has no elements.

import { inSession } from "./session.js";

/** @import { DraftStore, EarlierDraft } from "./store.js" */

/**
 * The origin of the editor's content, where `tab` is another tab. A link does not replace the draft until the reader edits its content.
 * @typedef {"link" | "storage" | "reader" | "tab"} Source
 */

/**
 * @typedef {object} KeeperOptions
 * @property {(draft: string) => void} show puts a restored draft, or that of another tab, into the editor
 * @property {string} [tabKey] makes each tab stay with its own draft, which it also keeps under this key of its session storage
 * @property {AbortSignal} [signal] ends the following of other tabs
 */

/** Dispatches `change` when its state or the stored drafts have changed. */
export class DraftKeeper extends EventTarget {
  /** @type {DraftStore} */
  store;
  /** The content of the editor. */
  text = "";
  /** @type {Source} */
  source = "storage";
  /** @type {string | null} the draft of this tab, if it does not follow other tabs */
  #tabDraft = null;
  /** @type {string | null} the draft that `#tabDraft` has replaced */
  #replaced = null;
  #tabKey;
  #show;
  #isShowing = false;

  /** @param {KeeperOptions} options */
  constructor({ show, tabKey, signal }) {
    super();
    [this.#show, this.#tabKey] = [show, tabKey];
    if (tabKey) [this.#tabDraft, this.#replaced] = [tabKey, `replaced-${tabKey}`].map((key) => inSession((it) => it.getItem(key)) ?? null);
    // A page that returns from the browser's back/forward cache has missed the events of the storage.
    for (const type of ["storage", "pageshow"]) addEventListener(type, () => this.store && this.#follow(), { signal });
  }

  /** @returns {string | null} */
  get #draft() {
    return this.#tabDraft ?? this.store.present;
  }

  /** @returns {EarlierDraft[]} the reader's drafts that are not in the editor, newest first. One that was not replaced has the time 0. */
  get restorable() {
    const { store } = this;
    const latest = [...new Set([this.#draft, store.present])].filter((draft) => store.isOwn(draft));
    const earlier = store.earlier.filter(({ script }) => !latest.includes(script));
    return [...latest.map((script) => ({ script, time: 0 })), ...earlier].filter(({ script }) => script !== this.text);
  }

  /** @returns {string | undefined} the draft that preceded the editor's content. It is never from a tab that this one does not follow. */
  get previous() {
    const drafts = this.restorable.map(({ script }) => script);
    if (!this.#tabKey) return drafts[0];
    return drafts.find((draft) => draft === this.#tabDraft) ?? drafts.find((draft) => draft === this.#replaced);
  }

  /**
   * Returns the content with which the editor opens: that of a link, or else the draft, or else the initial content.
   * @param {DraftStore} store
   * @param {{ linked?: string, initial?: string }} [content]
   */
  open(store, { linked, initial = "" } = {}) {
    this.store = store;
    if (this.#tabDraft != null && !store.has(this.#tabDraft)) store.keep(this.#tabDraft);
    const draft = this.#draft ?? initial;
    // A new tab continues the stored drafts, and from then on has its own.
    if (this.#tabKey && this.#tabDraft == null)
      [this.#tabDraft, this.#replaced] = [draft, store.earlier.find((it) => it.script !== draft)?.script ?? null];
    this.#set(linked ?? draft, linked == null || linked === draft ? "storage" : "link");
    return this.text;
  }

  /**
   * Saves the editor's content after a change by the reader.
   * @param {string} text
   * @param {boolean} [isReplaced] true if the change discards the previous content, which then becomes an earlier draft
   */
  save(text, isReplaced = false) {
    if (this.#isShowing) return;
    this.store.save(text, isReplaced ? null : this.text);
    this.saveInTab(text, isReplaced || this.source === "link");
  }

  /**
   * Saves the editor's content for a reload of this tab only. This suits a file, of which the reader has the original.
   * @param {string} text
   * @param {boolean} isReplaced true if the change discards the previous content
   */
  saveInTab(text, isReplaced) {
    const [key, old] = [this.#tabKey, this.#tabDraft];
    if (key) {
      this.#tabDraft = text;
      setInSession(key, text);
      if (isReplaced && old !== text && this.store.isOwn(old)) {
        // Another tab may have changed the stored draft.
        if (!this.store.has(old)) this.store.keep(old);
        this.#replaced = old;
        setInSession(`replaced-${key}`, old);
      }
    }
    this.#set(text, "reader");
  }

  /**
   * Replaces the editor's content, which becomes an earlier draft.
   * @param {string} text
   */
  replace(text) {
    this.save(text, true);
    this.#showText();
  }

  deleteEarlier() {
    this.store.deleteEarlier();
    // A tab that does not follow the others may have had its own draft among the earlier ones.
    if (this.source !== "link" && !this.store.has(this.text)) this.store.keep(this.text);
    this.#set(this.text, this.source);
  }

  /** Follows the draft that another tab has saved, and keeps this tab's own version. The content of a link stays. */
  #follow() {
    const { store, text, source } = this;
    if (source === "reader" && !store.has(text)) store.keep(text);
    const draft = store.present;
    if (this.#tabKey || source === "link" || draft == null || draft === text) return this.#set(text, source);
    this.#set(draft, "tab");
    this.#showText();
  }

  /** An editor may report the new content as a change, which is not the reader's. */
  #showText() {
    this.#isShowing = true;
    try {
      this.#show(this.text);
    } finally {
      this.#isShowing = false;
    }
  }

  /** @param {string} text @param {Source} source */
  #set(text, source) {
    [this.text, this.source] = [text, source];
    this.announce();
  }

  /** Makes the controls show the drafts and the starting points again. */
  announce() {
    this.dispatchEvent(new Event("change"));
  }
}

/** @param {string} key @param {string} text */
function setInSession(key, text) {
  inSession((session) => {
    // If the browser refuses the text, a reload must not find an older one.
    session.removeItem(key);
    session.setItem(key, text);
  });
}
