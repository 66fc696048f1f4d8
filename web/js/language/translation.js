// Translations in the JSON form that the site serves and that stories carry. crates/content/po-files writes that form.

import { pluralForm } from "./plural-formula.js";

/** @import { Translation } from "../../types/page.d.ts" */

/** The number of counts in a table of plural forms. Without a formula, a larger count has the form of a count from 100 to 199. */
const PLURAL_COUNTS = 200;

/** The separators in the text that a WebAssembly module reads. See crates/base/i18n/src/catalogue.rs. */
const [RECORD_SEPARATOR, FIELD_SEPARATOR] = ["\x1e", "\x1f"];

/** The invisible mark at which a picture may wrap a line, with the space that it absorbs. Browsers wrap text without it. */
const LINE_BREAK = /\u200b ?/g;

/**
 * Returns true if a value has the form of a BCP 47 language tag.
 * @param {unknown} value
 * @returns {value is string}
 */
export const isTag = (value) => typeof value === "string" && value.length <= 64 && /^([a-z]{2,8}|[ix](?=-))(-[a-z\d]{1,8})*$/i.test(value);

/** @param {string} text @returns {string[]} */
const placeholdersIn = (text) => text.match(/\{\w+\}/g) ?? [];

/** @param {[string, unknown]} message a key and its translation */
function isMessage([key, forms]) {
  if (typeof forms !== "string" || [RECORD_SEPARATOR, FIELD_SEPARATOR].some((separator) => (key + forms).includes(separator))) return false;
  return placeholdersIn(forms).every((placeholder) => key.includes(placeholder));
}

/**
 * Returns true if a value, which anybody may have written, is a translation without unknown placeholders.
 * @param {any} value
 * @returns {value is Translation}
 */
export function isTranslation(value) {
  const { language, plurals, formula, messages } = value ?? {};
  if (formula !== undefined && (typeof formula !== "string" || pluralForm(formula, 1) === undefined)) return false;
  if (!isTag(language) || typeof plurals !== "string" || plurals.length !== PLURAL_COUNTS || /\D/.test(plurals)) return false;
  return typeof messages === "object" && messages != null && !Array.isArray(messages) && Object.entries(messages).every(isMessage);
}

/**
 * Converts plural forms from one table to another. Each new form is the old form of its largest count, or else the last one.
 * @param {string} text
 * @param {string} oldTable
 * @param {string} newTable
 */
function reordered(text, oldTable, newTable) {
  if (oldTable === newTable || !text.includes("\0")) return text;
  const forms = text.split("\0");
  const length = Math.max(...[...newTable].map(Number)) + 1;
  return Array.from({ length }, (_, form) => forms[Number(oldTable[newTable.lastIndexOf(String(form))])] ?? forms.at(-1)).join("\0");
}

/**
 * Combines translations of one language. A later message replaces an earlier one, and an empty one is left out.
 * The result has the formula of the last translation with plural messages.
 * @param {Translation[]} translations at least one
 * @returns {Translation}
 */
export function merged(translations) {
  const withPlurals = translations.filter(({ messages }) => Object.keys(messages).some((key) => key.includes("\0")));
  const { plurals, formula } = withPlurals.at(-1) ?? translations[0];
  const messages = translations.flatMap((it) =>
    Object.entries(it.messages).map(([key, forms]) => [key, reordered(forms, it.plurals, plurals)]),
  );
  return { ...translations[0], plurals, formula, messages: Object.fromEntries(messages.filter(([, forms]) => forms)) };
}

/**
 * Returns the translation of a key in the plural form for a count, if there is one.
 * @param {Translation} translation
 * @param {string} key
 * @param {number} [count] a fraction or a negative number has the form of 199
 */
export function lookUp({ plurals, formula, messages }, key, count = 1) {
  if (!Object.hasOwn(messages, key)) return undefined;
  const forms = messages[key].split("\0");
  const computed = formula && count >= PLURAL_COUNTS ? pluralForm(formula, count) : undefined;
  const index = computed ?? plurals[count < PLURAL_COUNTS ? count : 100 + (count % 100)] ?? plurals[PLURAL_COUNTS - 1];
  // A translation with too few forms ends with its last one.
  return withoutLineBreaks(forms[Math.min(Number(index), forms.length - 1)]);
}

/**
 * Returns the text from which a WebAssembly module loads a catalogue.
 * @param {Translation} translation
 */
export const records = ({ plurals, formula = "", messages }) =>
  Object.keys(messages).reduce((text, key) => text + RECORD_SEPARATOR + key + FIELD_SEPARATOR + messages[key], plurals + formula);

/**
 * Removes the marks for line breaks from a text, or from all texts in arrays and plain objects. It changes the arrays
 * and objects in place, because copying every result of a module delays the first picture.
 * @template T
 * @param {T} value
 * @returns {T}
 */
export function withoutLineBreaks(value) {
  /** @type {any} */
  const any = value;
  if (typeof any === "string") return /** @type {T} */ (any.replaceAll(LINE_BREAK, ""));
  if (Array.isArray(any)) any.forEach((item, index) => (any[index] = withoutLineBreaks(item)));
  else if (any && Object.getPrototypeOf(any) === Object.prototype)
    for (const key of Object.keys(any)) any[key] = withoutLineBreaks(any[key]);
  return value;
}
