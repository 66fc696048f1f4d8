// The reader's choice, and its form in the page's address: `?db=PRODUCT&SETTING=VALUE&doubt=KEY&question=ID&run=ID`.
//
// Settings have the vendor's names. Shared links store this form, so it must stay readable.

import { restored } from "../pages/appended.js";
import { tr } from "../i18n.js";

/** @import { VendorSource } from "../../types/page.d.ts" */
/** @typedef {{ id?: string, key?: string, link?: string | null, name: string, aliases?: string[] }} Named */
/** @typedef {{ names: string[], advice: string }} Unmodelled values that the vendor documents and the model lacks */
/** @typedef {Named & { help: string, values: Named[], approximated?: Named[], unmodelled: Unmodelled[] }} Setting its first value is the default */
/** @typedef {Named & { id: string, scope?: string | null, settings: Setting[], sources: Record<string, VendorSource> }} Product */
/** @typedef {{ products: Product[], opening: Product, questions: string[] }} Options `opening` is the product of a bare address. */

/**
 * @typedef {object} Choice
 * @property {Product} product
 * @property {Record<string, string>} settings the values of all of the product's settings, which may lack a model
 * @property {string[]} doubts the keys of a pasted text's doubts. Each begins with a setting's name, and has no secret.
 * @property {string} question
 * @property {string} [run] the id of the scenario to show, if the answer has a run of it
 */

const OWN_KEYS = ["db", "doubt", "question", "run"];

/** @param {Product} product */
export const defaultsOf = (product) => Object.fromEntries(product.settings.map(({ name, values }) => [name, values[0].name]));

/**
 * Drops a word's letter case and separators, as the command does. A number stays, because Kafka's `-1` is not `1`.
 * @param {string} word
 */
const normalized = (word) => (/\p{L}/u.test(word) ? word.toLowerCase().replace(/[ \-_.]/g, "") : word.trim());

/**
 * @template {Named} T
 * @param {T[]} items
 * @param {string} word any name of an item
 */
const findAll = (items, word) =>
  items.filter(({ id, key, link, name, aliases = [] }) =>
    [id, key, link, name, ...aliases].some((it) => it && normalized(it) === normalized(word)),
  );

/**
 * Returns the values that have answers. An approximated value is answered with the runs of other values.
 * @param {Setting} setting
 */
export const answeredValues = ({ values, approximated = [] }) => [...values, ...approximated];

/** @param {Named[]} items */
const namesOf = (items) => items.map(({ name }) => name).join(", ");

/**
 * Reads an address. An unknown product, setting or question gives way to its default, and adds a sentence to `problems`.
 * A value without a model stays, because the default's answers could be wrong for it.
 * @param {{ search: string, hash: string }} address
 * @param {Options} options
 * @returns {{ choice: Choice, problems: string[] }}
 */
export function choiceIn({ search, hash }, { products, opening, questions }) {
  const query = new URLSearchParams(restored({ search, hash: "" }).replaceAll("&amp;", "&"));
  const [name, question] = [query.get("db"), query.get("question")];
  // Without scripts, the page links to each product by a fragment.
  const [named] = findAll(products, name ?? hash.slice(1));
  const product = named ?? opening;
  const doubts = name && !named ? [] : query.getAll("doubt").filter(Boolean);
  const choice = { product, settings: defaultsOf(product), doubts, question: questions[0], run: query.get("run") ?? undefined };
  const problems = [];
  if (name && !named) problems.push(tr("There is no model of “{name}”, so the page shows {product}.", { name, product: product.name }));
  else for (const [key, value] of query) if (!OWN_KEYS.includes(key)) problems.push(applySetting(choice, key, value));
  if (question && questions.includes(question)) choice.question = question;
  else if (question) problems.push(tr("There is no question “{name}”, so the page shows the first question.", { name: question }));
  return { choice, problems: problems.filter((it) => it != null) };
}

/**
 * Changes the settings that have a name, or returns the reason why it cannot.
 * @param {Choice} choice
 * @param {string} name
 * @param {string} word
 * @returns {string | undefined}
 */
function applySetting({ product, settings }, name, word) {
  const meant = findAll(product.settings, name);
  if (!meant.length)
    return tr("The model of {product} has no setting “{name}”. Its settings are: {valid}.", {
      product: product.name,
      name,
      valid: namesOf(product.settings),
    });
  for (const setting of meant) settings[setting.name] = findAll(answeredValues(setting), word)[0]?.name ?? word;
  return undefined;
}

/**
 * Returns the first setting whose value has no model, with the advice about that value.
 * @param {Choice} choice
 * @returns {{ setting: Setting, value: string, advice?: string } | undefined}
 */
export function unmodelledIn({ product, settings }) {
  const setting = product.settings.find((it) => !findAll(answeredValues(it), settings[it.name]).length);
  if (!setting) return undefined;
  const value = settings[setting.name];
  const known = setting.unmodelled.find(({ names }) => names.some((name) => normalized(name) === normalized(value)));
  return { setting, value, advice: known?.advice };
}

/**
 * Returns the doubts that outlast a change of settings. A reader who chooses a value ends the doubts about that setting.
 * @param {Choice} before
 * @param {Choice["settings"]} settings
 */
export const remainingDoubts = (before, settings) =>
  before.doubts.filter((key) => {
    const [name] = key.split(":");
    return settings[name] === before.settings[name];
  });

/**
 * Returns the query that opens a choice. It leaves out the settings that have their defaults.
 * @param {Pick<Choice, "product"> & Partial<Choice>} choice
 */
export function queryOf({ product, settings = {}, doubts = [], question, run }) {
  const defaults = defaultsOf(product);
  const changed = Object.entries(settings).filter(([name, value]) => value !== defaults[name]);
  const shown = Object.entries({ question, run }).flatMap(([key, value]) => (value ? [[key, value]] : []));
  return `?${new URLSearchParams([["db", product.id], ...changed, ...doubts.map((key) => ["doubt", key]), ...shown])}`;
}
