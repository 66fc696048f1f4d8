// Connects the code editor of the pages `try/` and `write/` to the reader's drafts, and to the starting points.

import { connectDraftControls } from "../drafts/controls.js";
import { DraftKeeper } from "../drafts/keeper.js";
import { draftStore } from "../drafts/store.js";
import { CodeEditor } from "./code-editor.js";
import { part } from "./parts.js";
import { tr } from "../i18n.js";

/** @import { DraftLabels } from "../drafts/controls.js" */
/** @typedef {{ challenge: { starts: { title: string, script: string }[], solution?: string | null }, key: string }} Subject */

/** @type {DraftLabels} */
const SCRIPT_LABELS = {
  heading: () => tr("Start from…"),
  linked: () => tr("This script is from a link."),
  unsaved: () => tr("This browser's storage is full or blocked. Copy a link to keep the script."),
};

/** @param {Subject} subject */
const startsOf = ({ challenge: { starts, solution } }) => (solution ? [...starts, { title: tr("A solution"), script: solution }] : starts);

/**
 * Returns the drafts of a challenge, or those of the scenarios.
 * @param {Subject} subject
 */
export const draftsOf = (subject) =>
  draftStore(subject.key, { hasWork: (draft) => startsOf(subject).every(({ script }) => script !== draft) });

export class ScriptPane {
  keeper = new DraftKeeper({ show: (draft) => this.editor.replace(draft) });
  /** @type {{ title: string, script: string }[]} */
  #starts = [];

  /**
   * @param {import("./code-editor.js").EditorOptions & { labels?: DraftLabels, winner?: () => string | null }} options `winner`
   *   returns the script with which the reader has won
   */
  constructor({ onChange, labels = SCRIPT_LABELS, winner, ...options }) {
    /** @type {CodeEditor} */
    this.editor = new CodeEditor(part("editor"), {
      ...options,
      onChange: (isReplaced) => {
        this.keeper.save(this.editor.text, isReplaced);
        onChange(isReplaced);
      },
    });
    const elements = { status: part("saved"), restore: part("restore"), list: part("starts"), fallback: part("starts") };
    const starts = () => {
      const script = winner?.();
      return script ? [...this.#starts, { title: tr("Your winning script"), script }] : this.#starts;
    };
    connectDraftControls(this.keeper, elements, { ...labels, starts });
  }

  /**
   * Opens a script from a link, or else the draft.
   * @param {Subject} subject
   * @param {string} [linked]
   */
  open(subject, linked) {
    this.#starts = startsOf(subject);
    this.editor.open(this.keeper.open(draftsOf(subject), { linked, initial: this.#starts[0].script }));
  }
}
