// Connects the editor to the reader's drafts, and to the list of starting points.

import { h, show, text } from "../figure/shell.js";
import { CodeEditor } from "./code-editor.js";
import { Drafts } from "./drafts.js";
import { keepingFocus, part } from "./parts.js";
import { tr } from "../i18n.js";

/**
 * The texts that differ between the pages `try/` and `write/`.
 * @typedef {object} Labels
 * @property {(title?: string) => string} list the list's heading, given the starting point that the editor shows unchanged
 * @property {() => string} linked
 * @property {() => string} unsaved
 */

/** @type {Labels} */
const SCRIPT_LABELS = {
  list: () => tr("Start from…"),
  linked: () => tr("This script is from a link."),
  unsaved: () => tr("This browser's storage is full or blocked. Copy a link to keep the script."),
};

/** The keys with which a closed list would select another entry at once. */
const SELECTING_KEY = /^(Arrow\w+|Page\w+|Home|End|\S)$/;

export class ScriptPane {
  /** @type {Map<string, Drafts>} the drafts of each challenge that was opened, by storage key */
  #allDrafts = new Map();
  /** @type {Drafts} */
  #drafts;
  #key = "";
  /** @type {{ title: string, script: string }[]} */
  #starts = [];
  /** @type {string[]} the script of each entry of the list, after its heading */
  #choices = [];
  /** The script before the latest edit. */
  #previous = "";
  /**
   * The source of the script in the editor. A mirrored script is the draft as another tab or an earlier visit left it.
   * @type {"link" | "typed" | "mirrored"}
   */
  #source = "mirrored";
  #isMirroring = false;
  #labels;

  /** @param {import("./code-editor.js").EditorOptions & { labels?: Labels }} options */
  constructor({ onChange, labels = SCRIPT_LABELS, ...options }) {
    this.#labels = labels;
    this.editor = new CodeEditor(part("editor"), {
      ...options,
      onChange: (isReplaced) => {
        this.#edited(isReplaced);
        onChange(isReplaced);
      },
    });
    const starts = part("starts");
    let isSelectingKey = false;
    starts.onchange = () => {
      const script = this.#choices[starts.selectedIndex - 1];
      starts.selectedIndex = 0;
      if (script != null && !isSelectingKey) this.editor.replace(script);
    };
    starts.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      if (!SELECTING_KEY.test(event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
      if (starts.showPicker) {
        event.preventDefault();
        starts.showPicker();
      } else {
        // Safari opens the list by itself. WebKit on Linux selects an entry at once, which must not replace the script.
        isSelectingKey = true;
        setTimeout(() => (isSelectingKey = false));
      }
    });
    part("restore").onclick = () => this.editor.replace(this.#restorable[0].script);
    addEventListener("storage", (event) => this.#mirror(event));
    addEventListener("beforeunload", (event) => [...this.#allDrafts.values()].some((it) => it.hasUnsaved) && event.preventDefault());
  }

  /**
   * Opens a script from a link, or else the challenge's draft.
   * @param {{ challenge: { starts: { title: string, script: string }[], solution?: string | null }, key: string }} entry
   * @param {string} [script]
   */
  open({ challenge: { starts, solution }, key }, script) {
    this.#starts = solution ? [...starts, { title: tr("A solution"), script: solution }] : starts;
    const offered = this.#starts.map((start) => start.script);
    this.#drafts = this.#allDrafts.get(key) ?? new Drafts(key, offered);
    this.#allDrafts.set((this.#key = key), this.#drafts);
    const draft = this.#drafts.present ?? starts[0].script;
    this.editor.open(script ?? draft);
    this.#previous = this.editor.text;
    this.#source = script == null || script === draft ? "mirrored" : "link";
    this.#showStatus();
    this.#showChoices();
  }

  /** @param {boolean} isReplaced */
  #edited(isReplaced) {
    const script = this.editor.text;
    if (!this.#isMirroring) this.#drafts.save(script, isReplaced ? null : this.#previous);
    this.#previous = script;
    this.#source = this.#isMirroring ? "mirrored" : "typed";
    this.#showStatus();
    this.#showChoices();
  }

  /**
   * Follows the draft that another tab has saved, and keeps this tab's own version. A script from a link stays.
   * @param {StorageEvent} event
   */
  #mirror({ key }) {
    const draft = this.#drafts.present;
    if (key === this.#key && draft != null && draft !== this.editor.text && this.#source !== "link") {
      if (this.#source === "typed") this.#drafts.keep(this.editor.text);
      this.#isMirroring = true;
      this.editor.replace(draft);
      this.#isMirroring = false;
    } else if (key?.endsWith(this.#key)) this.#showChoices();
  }

  /** The reader's scripts that are not in the editor, newest first. Only the present draft has no time. */
  get #restorable() {
    const { present, earlier } = this.#drafts;
    const drafts = this.#drafts.isOwn(present) ? [{ script: present, time: 0 }, ...earlier.filter((it) => it.script !== present)] : earlier;
    return drafts.filter(({ script }) => script !== this.editor.text);
  }

  #showStatus() {
    const status = part("saved");
    if (this.#source === "link") text(status, this.#labels.linked());
    else if (!this.#drafts.isSaved) text(status, this.#labels.unsaved());
    else text(status, this.#drafts.present == null ? "" : tr("Saved in this browser"));
  }

  #showChoices() {
    const drafts = this.#restorable;
    const options = drafts.map(({ script, time }) => {
      if (!time) return h("option", {}, tr("Your latest draft"));
      const count = script.trimEnd().split("\n").length;
      return h("option", {}, tr(["{time} (one line)", "{time} ({count} lines)"], { time: new Date(time).toLocaleString(), count }));
    });
    this.#choices = [...this.#starts, ...drafts].map(({ script }) => script);
    part("starts").replaceChildren(
      h("option", { value: "" }, this.#labels.list(this.#starts.find(({ script }) => script === this.editor.text)?.title)),
      ...this.#starts.map(({ title }) => h("option", {}, title)),
      ...(drafts.length ? [h("optgroup", { label: tr("Your drafts") }, ...options)] : []),
    );
    text(part("restore"), this.#source === "link" ? tr("Restore your draft") : tr("Restore the previous draft"));
    keepingFocus(
      () => show(part("restore"), drafts.length > 0),
      () => [part("starts")],
    );
  }
}
