// The reader's scripts for one challenge: the present draft, and every draft that was replaced.
//
// All tabs share the browser's storage. If it is full or blocked, this tab keeps the scripts in memory.
// A stored draft is never overwritten before its copy is stored.

import { stored } from "../figure/shell.js";

/** @typedef {{ script: string, time: number }} EarlierDraft `time` is the time of its replacement. */

/**
 * Returns false if the browser did not store the value.
 * @param {string} key
 * @param {string} value
 */
function store(key, value) {
  stored.set(key, value);
  return stored.get(key) === value;
}

export class Drafts {
  #key;
  #earlierKey;
  /** @type {string | null} the present draft, if the browser did not store it */
  #unsaved = null;
  /** @type {EarlierDraft[]} the earlier drafts that the browser did not store */
  #unsavedEarlier = [];
  /** The scripts that the page offers anyway, and that need no copy. */
  #offered;

  /**
   * @param {string} key the storage key of the present draft
   * @param {string[]} offered
   */
  constructor(key, offered) {
    [this.#key, this.#earlierKey, this.#offered] = [key, `earlier-${key}`, offered];
  }

  /** @returns {string | null} */
  get present() {
    return this.#unsaved ?? stored.get(this.#key);
  }

  /** True if closing the tab would lose one of the reader's own scripts. */
  get hasUnsaved() {
    const scripts = [this.#unsaved, ...this.#unsavedEarlier.map(({ script }) => script)];
    return scripts.some((script) => this.isOwn(script) && script !== stored.get(this.#key));
  }

  /** True if the browser has stored the present draft. */
  get isSaved() {
    return this.#unsaved == null;
  }

  /** @returns {EarlierDraft[]} the earlier drafts, newest first */
  get earlier() {
    return [...this.#unsavedEarlier, ...this.#storedEarlier()].filter(
      ({ script }, index, all) => all.findIndex((it) => it.script === script) === index,
    );
  }

  /**
   * Returns true if a script is the reader's own work.
   * @param {string | null} script
   * @returns {script is string}
   */
  isOwn(script) {
    return Boolean(script?.trim()) && !this.#offered.includes(script ?? "");
  }

  /**
   * Adds a script to the earlier drafts.
   * @param {string | null} script
   */
  keep(script) {
    if (this.isOwn(script)) this.#unsavedEarlier.unshift({ script, time: Date.now() });
    if (this.#unsavedEarlier.length && store(this.#earlierKey, JSON.stringify(this.earlier))) this.#unsavedEarlier = [];
  }

  /**
   * Saves the present draft. The draft that it replaces is kept, unless the reader has merely edited it.
   * @param {string} script
   * @param {string | null} origin the script before the edit, or null if the whole script is new
   */
  save(script, origin) {
    const [present, saved] = [this.present, stored.get(this.#key)];
    // While this tab could not save, another tab may have done so.
    const replaced = [saved === present || this.earlier.some((it) => it.script === saved) ? null : saved, present];
    for (const old of replaced) this.keep(old === origin || old === script ? null : old);
    const isCopyMissing = saved !== script && this.#unsavedEarlier.some((it) => it.script === saved);
    this.#unsaved = !isCopyMissing && store(this.#key, script) ? null : script;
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
