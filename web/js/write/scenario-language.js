// The code editor's extensions for scenarios: bold keywords, completion, and the marks on the lines.

import { acceptCompletion, autocompletion, currentCompletions, selectedCompletion, setSelectedCompletion } from "@codemirror/autocomplete";
import { HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { EditorState, Prec, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { moduleFor } from "./compiler-module.js";
import { NOTE, completions } from "./completion.js";
import { tr } from "../i18n.js";

/** @import { CompiledLine, Module } from "../../types/page.d.ts" */

const COLOURS = HighlightStyle.define([
  { tag: tags.keyword, fontWeight: "700" },
  { tag: tags.string, fontStyle: "italic" },
  { tag: tags.meta, color: "var(--muted)" },
  { tag: tags.comment, color: "var(--muted)", fontStyle: "italic" },
]);

const THEME = EditorView.theme({
  ".cm-content, .cm-gutters": { lineHeight: "var(--line-height)" },
  "&.cm-editor.cm-focused": { outline: "1px solid var(--muted)", outlineOffset: "-1px" },
  ".met::after, .unmet::after": { marginLeft: "1em", fontWeight: "700", lineHeight: "1" },
  ".met::after": { content: '"✓"', color: "var(--blue)" },
  ".unmet::after": { content: '"✕"', color: "var(--red)" },
  ".cm-tooltip": { background: "var(--surface)", border: "1px solid var(--line)", borderRadius: "6px", overflow: "hidden" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "inherit", maxHeight: "16em" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "0 10px", lineHeight: "2.1" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": { background: "var(--accent)", color: "var(--surface)" },
  ".cm-completionDetail": { marginLeft: "1.2em", fontSize: "13px", fontStyle: "normal", opacity: "0.8" },
});

const setResults = StateEffect.define();

/** The marks of the expectations. They move with their lines until the next results arrive, so that they do not flicker. */
const RESULTS = StateField.define({
  create: () => Decoration.none,
  update: (marks, change) => change.effects.find((effect) => effect.is(setResults))?.value ?? marks.map(change.changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** @param {string[]} keywords */
const tokenizer = (keywords) => ({
  startState: () => ({ hasLink: false, hasKeyword: false, noteStart: Infinity }),
  token(stream, state) {
    if (stream.sol()) Object.assign(state, { hasKeyword: false, noteStart: Infinity });
    if (stream.sol() && stream.match(/^\s*#.*/)) return "comment";
    if (stream.eatSpace()) return null;
    if (!state.hasLink) {
      state.hasLink = true;
      stream.skipToEnd();
      return "meta";
    }
    const note = !state.hasKeyword && stream.match(NOTE, false);
    if (note) {
      Object.assign(state, { hasKeyword: true, noteStart: stream.pos + note[0].length });
      stream.pos += note[1].length;
      return "keyword";
    }
    if (state.noteStart < Infinity) {
      const isText = stream.pos >= state.noteStart;
      stream.pos = isText ? stream.string.length : state.noteStart;
      return isText ? "string" : null;
    }
    // Without "at", the word is a client's name.
    if (stream.match(/^note(?=\s+(?:reads|writes)\b)/i)) return null;
    if (state.hasKeyword && stream.match(/^#\s.*/)) return "comment";
    const word = stream.match(/^(?:"[^"]*"|\S+)/)[0].replace(/\.$/, "");
    if (state.hasKeyword || !keywords.includes(word.toLowerCase())) return null;
    state.hasKeyword = true;
    if (/^(times|votes|starts?)$/i.test(word)) stream.match(/^\s+(out|no|the\s+(transaction|picture))\b/i);
    return "keyword";
  },
});

/** @type {Module} the compiler's module, which is loaded before any completion appears */
let compiler;

/**
 * @param {{ state: any, pos: number, explicit: boolean }} context
 * @param {string[]} diagrams
 */
async function complete({ state, pos, explicit }, diagrams) {
  const line = state.doc.lineAt(pos);
  if (!explicit && /\S/.test(state.sliceDoc(pos, pos + 1))) return null;
  const above = state.sliceDoc(0, line.from);
  compiler = (await moduleFor(above, diagrams)).exports;
  // The line itself is left out, because its unfinished word would count as a name.
  const vocabulary = compiler.scenario_vocabulary(above + state.sliceDoc(line.to));
  const isLink = !/^[^\S\n]*[^#\s]/m.test(above);
  const { typed, options } = completions(state.sliceDoc(line.from, pos), vocabulary, { isLink, isRequested: explicit });
  return options.length ? { from: pos - typed.length, options, filter: false } : null;
}

/**
 * Accepts the completion that the author has selected, or else the first.
 * @param {any} view
 */
function acceptAny(view) {
  if (!currentCompletions(view.state).length) return false;
  if (!selectedCompletion(view.state)) view.dispatch({ effects: setSelectedCompletion(0) });
  return acceptCompletion(view);
}

/**
 * Completes an unfinished line. After a whole statement, the editor's other bindings of Enter apply: they accept a
 * selected completion, or else start a new line.
 * @param {any} view
 */
function completeUnfinished(view) {
  const { doc, selection } = view.state;
  return currentCompletions(view.state).length > 0 && !compiler.is_statement(doc.lineAt(selection.main.head).text) && acceptAny(view);
}

/* eslint-disable messages/no-bare-text -- These are the names of keys. */
const COMPLETION_KEYS = [
  { key: "Tab", run: acceptAny },
  { key: "Enter", run: completeUnfinished },
];
/* eslint-enable messages/no-bare-text */

/**
 * Replaces a selection with typed text. Chromium itself would copy the old text's look into an inline style, which the
 * page's policy forbids.
 * @param {InputEvent} event
 * @param {any} view
 */
function typeOverSelection({ inputType, data, cancelable }, view) {
  if (inputType !== "insertText" || !data || !cancelable || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

/**
 * @param {{ diagrams: string[], keywords: string[] }} words
 * @param {{ onCursor: (line: number) => void, onHover: (line: number) => void }} listeners 0 stands for no line
 */
export function scenarioLanguage({ diagrams, keywords }, { onCursor, onHover }) {
  const hover = ({ target, pointerType }, view) => {
    const el = pointerType === "mouse" && target.closest(".cm-line");
    onHover(el ? view.state.doc.lineAt(view.posAtDOM(el)).number : 0);
  };
  return [
    [StreamLanguage.define(tokenizer(keywords)), syntaxHighlighting(COLOURS), THEME, RESULTS],
    [
      autocompletion({ override: [(context) => complete(context, diagrams)], icons: false, selectOnOpen: false }),
      Prec.high(keymap.of(COMPLETION_KEYS)),
    ],
    EditorState.phrases.of({ Completions: tr("Completions") }),
    EditorView.contentAttributes.of({ "aria-label": tr("Scenario") }),
    EditorView.domEventHandlers({ beforeinput: typeOverSelection, pointermove: hover, pointerleave: () => onHover(0) }),
    EditorView.updateListener.of(({ selectionSet, state }) => selectionSet && onCursor(state.doc.lineAt(state.selection.main.head).number)),
  ];
}

/**
 * Marks each `expect` line with its result.
 * @param {any} view
 * @param {CompiledLine[]} lines
 */
export function markResults(view, lines) {
  const marks = lines.flatMap(({ line, expectation }) => {
    if (!expectation) return [];
    const mark = Decoration.line({ class: expectation.isMet ? "met" : "unmet", attributes: { title: expectation.message } });
    return [mark.range(view.state.doc.line(line).from)];
  });
  view.dispatch({ effects: setResults.of(Decoration.set(marks, true)) });
}
