// The controls of an editor's drafts: the status of the storage, a button for the previous draft, and the list of all drafts.

import { content, h, show, text } from "../figure/dom.js";
import { tr } from "../i18n.js";
import { sentences } from "../sentences.js";

/** @import { DraftKeeper } from "./keeper.js" */

/**
 * @typedef {object} DraftElements
 * @property {HTMLElement} status
 * @property {HTMLButtonElement} restore
 * @property {HTMLSelectElement} list
 * @property {HTMLElement} fallback takes the focus from a control that is no longer shown
 */

/**
 * The parts that differ between the editors.
 * @typedef {object} DraftLabels
 * @property {() => string} unsaved says that the browser has not stored a draft, and how else to keep it
 * @property {() => string} [linked] says that the content is from a link
 * @property {(draft: string, time: string) => string} [entry] names an earlier draft in the list
 * @property {() => { title: string, script: string }[]} [starts] the starting points, which the list offers before the drafts
 * @property {(title?: string) => string} [heading] the list's heading, given the starting point that the editor shows unchanged
 */

/** The keys with which a closed list would select another entry at once. */
const SELECTING_KEY = /^(Arrow\w+|Page\w+|Home|End|\S)$/;

/**
 * Names a draft by its time and its number of lines.
 * @param {string} draft
 * @param {string} time
 */
export const byLines = (draft, time) =>
  tr(["{time} (one line)", "{time} ({count} lines)"], { time, count: draft.trimEnd().split("\n").length });

/**
 * Makes the elements show and restore a keeper's drafts.
 * @param {DraftKeeper} keeper
 * @param {DraftElements} elements
 * @param {DraftLabels} labels
 */
export function connectDraftControls(keeper, { status, restore, list, fallback }, labels) {
  /** @type {(() => void)[]} the action of each entry of the list, after its heading */
  let actions = [];
  onChoice(list, (index) => actions[index - 1]?.());
  restore.onclick = () => keeper.replace(keeper.previous ?? keeper.text);
  keeper.addEventListener("change", () => {
    const [drafts, starts, focused] = [keeper.restorable, labels.starts?.() ?? [], document.activeElement];
    const canDelete = keeper.store.earlier.length > 0;
    actions = [...starts, ...drafts].map((it) => () => keeper.replace(it.script));
    actions.push(() => confirm(tr("Delete all earlier drafts? They cannot be restored.")) && keeper.deleteEarlier());
    const entries = drafts.map(({ script, time }) =>
      h("option", {}, time ? (labels.entry ?? byLines)(script, new Date(time).toLocaleString()) : tr("Your latest draft")),
    );
    content(
      list,
      h("option", { value: "" }, labels.heading?.(starts.find(({ script }) => script === keeper.text)?.title) ?? tr("Restore a draft…")),
      ...starts.map(({ title }) => h("option", {}, title)),
      drafts.length ? h("optgroup", { label: tr("Your drafts") }, ...entries) : "",
      canDelete ? h("option", {}, tr("Delete the earlier drafts…")) : "",
    );
    // Moving the entries into the list may have selected another one.
    list.selectedIndex = 0;
    show(list, list.length > 1);
    text(restore, keeper.source === "link" ? tr("Restore your draft") : tr("Restore the previous draft"));
    show(restore, keeper.previous != null);
    showStatus(status, keeper, labels, canDelete);
    if ([restore, list].some((el) => el === focused && el.hidden)) fallback.focus({ preventScroll: true });
  });
}

/**
 * @param {HTMLElement} status
 * @param {DraftKeeper} keeper
 * @param {DraftLabels} labels
 * @param {boolean} canDelete true if there are earlier drafts
 */
function showStatus(status, keeper, labels, canDelete) {
  const { store, source } = keeper;
  const isRefused = store.hasUnsaved || (!store.isSaved && source !== "link");
  status.classList.toggle("unsaved", isRefused);
  const remedy = canDelete ? [tr("Deleting the earlier drafts makes room.")] : [];
  if (isRefused) text(status, sentences(labels.unsaved(), ...remedy));
  else if (source === "link") text(status, labels.linked?.() ?? "");
  else if (source === "tab") text(status, tr("The draft was changed in another tab, and this tab now shows that version."));
  else text(status, store.isOwn(keeper.text) ? savedStatus() : "");
}

/** Apple's browser engine deletes the data of an idle site, and a page cannot prevent that. */
const savedStatus = () =>
  navigator.vendor?.startsWith("Apple")
    ? tr("Saved in this browser, which may delete it after seven days without a visit. Copy a link to keep it.")
    : tr("Saved in this browser");

/**
 * Makes a list work like a menu, which acts only on a deliberate choice and then shows its heading again.
 * @param {HTMLSelectElement} list
 * @param {(index: number) => void} choose
 */
function onChoice(list, choose) {
  let isSelectingKey = false;
  list.onchange = () => {
    const index = list.selectedIndex;
    list.selectedIndex = 0;
    if (!isSelectingKey) choose(index);
  };
  list.addEventListener("keydown", (event) => {
    if (!SELECTING_KEY.test(event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
    try {
      list.showPicker();
      event.preventDefault();
    } catch {
      // Safari lacks the method, and a frame of another origin may not use it. The key then either opens the list, or
      // selects an entry at once, which must not replace the draft.
      isSelectingKey = true;
      setTimeout(() => (isSelectingKey = false));
    }
  });
}
