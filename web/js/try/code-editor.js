// The editor of a script or a scenario. CodeMirror runs in a shadow root, where its styles need no inline style sheet.

import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { HighlightStyle, StreamLanguage, bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { clike } from "@codemirror/legacy-modes/mode/clike";
import { EditorState, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { tr } from "../i18n.js";

/** @param {string} list */
const words = (list) => Object.fromEntries(list.split(" ").map((word) => [word, true]));

/* eslint-disable messages/no-bare-text -- These are the words of the language Rhai. */
const RHAI = clike({
  name: "rhai",
  keywords: words("break const continue else fn for if in let loop return switch this throw while"),
  atoms: words("true false"),
  indentStatements: false,
});
/* eslint-enable messages/no-bare-text */

const COLOURS = HighlightStyle.define([
  { tag: [tags.keyword, tags.atom], color: "var(--blue)" },
  { tag: tags.string, color: "var(--cyan)" },
  { tag: tags.comment, color: "var(--muted)" },
]);

const THEME = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-2px" },
  ".cm-scroller": { fontFamily: 'ui-monospace, "Liberation Mono", monospace', lineHeight: "1.5" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters": { background: "none", color: "var(--muted)", border: "0", paddingInline: "6px" },
  ".active": { background: "color-mix(in srgb, var(--yellow) 25%, transparent)" },
  // The syntax colours have too little contrast on a highlighted line.
  ".active span, .blamed span": { color: "var(--ink)" },
  ".warned": { textDecoration: "underline wavy var(--orange) 1px", textUnderlineOffset: "3px" },
  ".blamed": { background: "color-mix(in srgb, var(--red) 16%, transparent)" },
});

const [setMarks, setWarnings] = [StateEffect.define(), StateEffect.define()];

/**
 * Returns a set of highlighted lines. An edit removes them, because they describe the old script.
 * @param {typeof setMarks} setter
 */
const markedLines = (setter) =>
  StateField.define({
    create: () => Decoration.none,
    update: (marks, change) => change.effects.find((effect) => effect.is(setter))?.value ?? (change.docChanged ? Decoration.none : marks),
    provide: (field) => EditorView.decorations.from(field),
  });

/**
 * Returns true if an edit has replaced the whole script.
 * @param {{ changes: any, startState: any }} update
 */
function replacesAll({ changes, startState }) {
  let isWhole = false;
  changes.iterChangedRanges((from, to) => (isWhole ||= from === 0 && to === startState.doc.length));
  return isWhole;
}

const scriptLanguage = () => [
  [StreamLanguage.define(RHAI), syntaxHighlighting(COLOURS), bracketMatching(), indentOnInput(), indentUnit.of("    ")],
  EditorView.contentAttributes.of({ "aria-label": tr("Script") }),
];

/**
 * @typedef {object} EditorOptions
 * @property {(isReplaced: boolean) => void} onChange
 * @property {() => void} onRun
 * @property {unknown[]} [language] CodeMirror's extensions for a language other than Rhai
 */

export class CodeEditor {
  #view;
  #extensions;

  /**
   * @param {HTMLElement} host
   * @param {EditorOptions} options
   */
  constructor(host, { onChange, onRun, language = scriptLanguage() }) {
    const run = () => (onRun(), true);
    this.#extensions = [
      [lineNumbers(), history(), EditorView.lineWrapping, THEME, markedLines(setMarks), markedLines(setWarnings)],
      keymap.of([{ key: "Mod-Enter", run }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ tabindex: "0" }),
      EditorView.updateListener.of((update) => update.docChanged && onChange(replacesAll(update))),
      language,
    ];
    const root = host.attachShadow({ mode: "open" });
    this.#view = new EditorView({ parent: root, root });
  }

  /** CodeMirror's view, for the extensions of a language. */
  get view() {
    return this.#view;
  }

  /** @returns {string} */
  get text() {
    return this.#view.state.doc.toString();
  }

  /**
   * Opens a script with an empty undo history.
   * @param {string} doc
   */
  open(doc) {
    this.#view.setState(EditorState.create({ doc, extensions: this.#extensions }));
  }

  /**
   * Replaces the script in an edit that can be undone.
   * @param {string} insert
   */
  replace(insert) {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert } });
  }

  /**
   * Replaces one line in an edit that can be undone, and puts the cursor at its end.
   * @param {number} number
   * @param {string} insert
   */
  replaceLine(number, insert) {
    const { doc } = this.#view.state;
    const { from, to } = doc.line(Math.min(number, doc.lines));
    this.#view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, scrollIntoView: true });
    this.#view.focus();
  }

  /**
   * Highlights lines, and scrolls the editor, but not the page, to the last.
   * @param {number[]} numbers
   * @param {"active" | "blamed"} kind
   * @param {boolean} [scrolls] false to leave the editor where it is
   */
  mark(numbers, kind, scrolls = true) {
    const { scrollDOM } = this.#view;
    const starts = this.#decorate(numbers, kind, setMarks);
    if (!starts.length || !scrolls) return;
    const { top, bottom } = this.#view.lineBlockAt(starts.at(-1));
    const isVisible = top >= scrollDOM.scrollTop && bottom <= scrollDOM.scrollTop + scrollDOM.clientHeight;
    if (!isVisible) scrollDOM.scrollTop = top - scrollDOM.clientHeight / 2;
  }

  /**
   * Underlines the lines that have warnings.
   * @param {number[]} numbers
   */
  warn(numbers) {
    this.#decorate(numbers, "warned", setWarnings);
  }

  /**
   * Gives lines a class, and returns their positions.
   * @param {number[]} numbers
   * @param {string} kind
   * @param {typeof setMarks} setter
   */
  #decorate(numbers, kind, setter) {
    const { doc } = this.#view.state;
    const starts = [...new Set(numbers)].filter((number) => number >= 1 && number <= doc.lines).map((number) => doc.line(number).from);
    const marks = starts.map((start) => Decoration.line({ class: kind }).range(start));
    this.#view.dispatch({ effects: setter.of(Decoration.set(marks, true)) });
    return starts;
  }
}
