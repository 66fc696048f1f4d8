// The function `tr`, which marks and formats every text that a page shows. crates/base/i18n has the same job in Rust.
//
// A *message* is a whole sentence or label, and its English text is its *key*. An argument is a name, a number, an
// element or another complete message, and never a part of a sentence.
//
//   tr("Heal the partition")
//   tr("Step {number} of {total}", { number, total })
//   tr(["One run", "{count} runs"], { count })        `count` selects the singular or the plural.
//   tr("Copy", {}, "heading")                         A context separates two meanings of one English text.
//   el.append(...tr("Open {link}.", { link }))        With an element, the result is a list of nodes.
//
// The key and the context are literals, so that a tool can extract them. Call `tr` when the text is needed, and not
// while a module loads. web/eslint-messages.mjs checks these rules. boot.js includes this file, so it must run in old browsers.

/** @typedef {string | [singular: string, plural: string]} Key */

/** @import { Language } from "./language/language.js" */

/** @type {Language | undefined} the language of the messages, unless they are English */
export let currentLanguage;

/**
 * Translates all later messages. A figure selects its own language whenever it is used.
 * @param {Language | undefined} language
 */
export function selectLanguage(language) {
  currentLanguage = language;
}

/**
 * Returns the length of a text in Latin letters, as crates/drawing/figure/src/narration.rs counts it.
 * @param {string} text
 * @param {number} ideograph the number of letters for an East Asian character: 2 for its width, or 5 for its reading time
 */
export const lengthOf = (text, ideograph) => [...text].reduce((sum, letter) => sum + (letter < "\u2e80" ? 1 : ideograph), 0);

/**
 * Returns one value for a mouse, and another for a touch screen, such as the two wordings of a hint.
 * @template T
 * @param {T} mouse
 * @param {T} touch
 */
export const byPointer = (mouse, touch) => (globalThis.matchMedia?.("(pointer:coarse)").matches ? touch : mouse);

/**
 * @overload
 * @param {Key} key
 * @param {Record<string, string | number>} [args]
 * @param {string} [context]
 * @returns {string}
 */
/**
 * @overload
 * @param {Key} key
 * @param {Record<string, string | number | Node>} args
 * @param {string} [context]
 * @returns {(string | Node)[]}
 */
/**
 * Formats a message. Each argument is inserted as it is, and is never read as a placeholder or as markup.
 * @param {Key} key
 * @param {Record<string, any>} [args]
 * @param {string} [context]
 * @returns {string | (string | Node)[]}
 */
export function tr(key, args = {}, context) {
  const forms = [key].flat();
  const count = forms.length > 1 ? args.count : 1;
  // A catalogue's keys have gettext's compiled form.
  const template = currentLanguage?.find((context ? `${context}\x04` : "") + forms.join("\0"), count) || forms[count === 1 ? 0 : 1];
  // The names of the placeholders are at the odd indices.
  const parts = template.split(/\{(\w+)\}/).map((part, index) => {
    if (index % 2 === 0) return part;
    // A worker has no class `Node`, and an element of another frame is not an instance of it.
    return args[part]?.nodeType ? args[part] : String(args[part]);
  });
  return parts.every((part) => typeof part === "string") ? parts.join("") : parts.filter(Boolean);
}
