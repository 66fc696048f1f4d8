// The drafts under one key of the browser's local storage: the present draft, and every draft that was replaced.
//
// A draft is a text. All tabs share the storage. If it is full or blocked, this tab keeps the drafts in memory.
// A stored draft is never overwritten before its copy is stored.

import { inSession } from "./session.js";
import { stored } from "../figure/dom.js";

/** @typedef {{ script: string, time: number }} EarlierDraft `script` is the draft, and `time` is the time of its replacement. */

/**
 * @typedef {object} StoreOptions
 * @property {(draft: string) => boolean} hasWork false for a draft that needs no copy, such as an unchanged example
 * @property {number} [limit] the largest number of characters in the present draft, and in all earlier drafts together
 */

/** @param {EarlierDraft[]} drafts */
const distinct = (drafts) => drafts.filter(({ script }, index) => drafts.findIndex((it) => it.script === script) === index);

export class DraftStore {
  #earlierKey;
  #hasWork;
  #limit;
  /** @type {string | null} the present draft, if the browser did not store it */
  #unsaved = null;
  /** @type {EarlierDraft[]} the earlier drafts that the browser did not store, newest first */
  #unsavedEarlier = [];

  /**
   * @param {string} key the storage key of the present draft
   * @param {StoreOptions} options
   */
  constructor(key, { hasWork, limit = Infinity }) {
    this.key = key;
    [this.#earlierKey, this.#hasWork, this.#limit] = [`earlier-${key}`, hasWork, limit];
  }

  /** @returns {string | null} */
  get present() {
    return this.#unsaved ?? stored.get(this.key);
  }

  /** @returns {EarlierDraft[]} the earlier drafts, newest first */
  get earlier() {
    return distinct([...this.#unsavedEarlier, ...this.#storedEarlier()].sort((a, b) => b.time - a.time));
  }

  /** True if closing the tab would lose some of the reader's work. */
  get hasUnsaved() {
    const drafts = [this.#unsaved, ...this.#unsavedEarlier.map(({ script }) => script)];
    return drafts.some((draft) => this.isOwn(draft) && draft !== stored.get(this.key));
  }

  /** True if the browser has stored the present draft. */
  get isSaved() {
    return this.#unsaved == null;
  }

  /**
   * Returns true if a draft is the reader's own work.
   * @param {string | null} draft
   * @returns {draft is string}
   */
  isOwn(draft) {
    return draft != null && draft.trim() !== "" && this.#hasWork(draft);
  }

  /**
   * Returns true if a draft is the present one or an earlier one.
   * @param {string | null} draft
   */
  has(draft) {
    return draft === this.present || this.earlier.some(({ script }) => script === draft);
  }

  /**
   * Adds a draft to the earlier drafts, and tries again to store those that the browser has refused.
   * @param {string | null} draft
   * @param {number} [time] the time of its replacement
   */
  keep(draft, time = Date.now()) {
    if (this.isOwn(draft)) this.#unsavedEarlier = distinct([{ script: draft, time }, ...this.#unsavedEarlier]);
    // Each is stored by itself, so that one that is too large does not hold back the others.
    /** @param {EarlierDraft} it */
    const add = (it) =>
      it.script.length <= this.#limit && this.#write(this.#earlierKey, JSON.stringify(distinct([it, ...this.#storedEarlier()])));
    this.#unsavedEarlier = this.#unsavedEarlier.filter((it) => !add(it));
  }

  /**
   * Saves the present draft. The draft that it replaces is kept, unless the reader has merely edited it.
   * @param {string} draft
   * @param {string | null} origin the draft before the edit, or null if the whole draft is new
   */
  save(draft, origin) {
    const [present, saved] = [this.present, stored.get(this.key)];
    // While this tab could not save, another tab may have done so.
    for (const old of [this.has(saved) ? null : saved, present]) this.keep(old === origin || old === draft ? null : old);
    const isCopyMissing = saved !== draft && this.#unsavedEarlier.some((it) => it.script === saved);
    this.#unsaved = !isCopyMissing && this.#write(this.key, draft) ? null : draft;
  }

  /**
   * Moves the drafts under another key into this store. They stay under that key until the browser has stored all their copies.
   * @param {string} key
   * @param {(draft: string) => Promise<string>} convert
   */
  async adopt(key, convert) {
    const old = new DraftStore(key, { hasWork: this.#hasWork });
    const { present, earlier } = old;
    for (const { script, time } of earlier) this.keep(await convert(script), time);
    const draft = old.isOwn(present) ? await convert(present) : present;
    if (draft != null && this.present == null) this.save(draft, null);
    else if (!this.has(draft)) this.keep(draft);
    // Another tab may have saved a draft during the conversion.
    if (this.hasUnsaved || old.present !== present) return;
    for (const it of [key, old.#earlierKey]) stored.set(it, null);
  }

  /** The drafts that the browser did not store. */
  get refused() {
    return { present: this.#unsaved, earlier: this.#unsavedEarlier };
  }

  /** @param {DraftStore["refused"]} refused the drafts that an earlier page of this tab could not store */
  recover({ present, earlier }) {
    for (const { script, time } of earlier.toReversed()) this.keep(script, time);
    if (present != null) this.save(present, null);
  }

  /** Deletes the earlier drafts, which may make room for the present one. */
  deleteEarlier() {
    stored.set(this.#earlierKey, null);
    this.#unsavedEarlier = [];
    if (this.#unsaved != null && this.#write(this.key, this.#unsaved)) this.#unsaved = null;
  }

  /**
   * Returns false if the value was not stored.
   * @param {string} key
   * @param {string} value
   */
  #write(key, value) {
    if (value.length > this.#limit) return false;
    stored.set(key, value);
    return stored.get(key) === value;
  }

  /** @returns {EarlierDraft[]} */
  #storedEarlier() {
    try {
      return JSON.parse(stored.get(this.#earlierKey) ?? "[]").filter((/** @type {any} */ it) => typeof it?.script === "string");
    } catch {
      return [];
    }
  }
}

/** @type {Map<string, DraftStore>} the stores of this page, which outlive their editors because they may hold unsaved drafts */
const stores = new Map();

/**
 * Returns the page's store for a key. The browser asks the reader before it leaves a page that has unsaved work. Safari on
 * iOS never asks, so that work also waits in the tab's session storage while the page is hidden or gone.
 * @param {string} key
 * @param {StoreOptions} options
 */
export function draftStore(key, options) {
  const known = stores.get(key);
  if (known) return known;
  const store = new DraftStore(key, options);
  stores.set(key, store);
  addEventListener("beforeunload", (event) => store.hasUnsaved && event.preventDefault());
  const sessionKey = `unsaved-${key}`;
  inSession((session) => {
    const refused = session.getItem(sessionKey);
    session.removeItem(sessionKey);
    if (refused) store.recover(JSON.parse(refused));
  });
  addEventListener("visibilitychange", () =>
    inSession((session) => {
      session.removeItem(sessionKey);
      if (document.hidden && store.hasUnsaved) session.setItem(sessionKey, JSON.stringify(store.refused));
    }),
  );
  return store;
}
