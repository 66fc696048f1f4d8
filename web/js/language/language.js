// Loads a language: the site's catalogue for it, if there is one, and the messages of a story's author.
// Only pages and figures that are not in English load this script.

import { matchingTag } from "./tags.js";
import { translatedModule } from "./translated-module.js";
import { isTag, isTranslation, lookUp, merged } from "./translation.js";
import { asset } from "../site/addresses.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { LanguageChoice, Module, Translation } from "../../types/page.d.ts" */

export class Language {
  /** @type {WeakMap<object, Module>} the translated exports, by the module's initialiser */
  #modules = new WeakMap();

  /**
   * @param {LanguageChoice} choice
   * @param {string} folder the folder of the language's pages and data with its slash, or "" if the site has none
   * @param {Translation | null} translation all messages, or null if there are none
   */
  constructor(choice, folder, translation) {
    this.choice = choice;
    this.folder = folder;
    this.translation = translation;
    /** The tag of the language that the texts really have. */
    this.textTag = translation?.language ?? "en";
  }

  /**
   * Returns the translation of a key, if there is one.
   * @param {string} key
   * @param {number} [count]
   */
  find(key, count) {
    return this.translation ? lookUp(this.translation, key, count) : undefined;
  }

  /**
   * Returns a module's exports in this language.
   * @param {Module} exports
   * @returns {Module}
   */
  translate(exports) {
    // The history checker's module has no catalogue.
    if (!this.translation || !exports.load_catalogue) return exports;
    const translated = this.#modules.get(exports.default) ?? translatedModule(exports, this.translation);
    this.#modules.set(exports.default, translated);
    return translated;
  }

  /**
   * Fetches the translation of one of the site's data files, or else the English file.
   * @param {string} path
   * @returns {Promise<Response>}
   */
  async fetch(path) {
    const response = this.folder ? await fetch(asset(this.folder + path)).catch(() => null) : null;
    return response?.ok ? response : fetch(asset(path));
  }
}

/** @type {Map<string, Promise<any>>} the downloads, by their paths */
const downloads = new Map();

/**
 * Fetches a JSON file once. If that fails, the result is null, and the next call tries again.
 * @param {string} path
 */
function download(path) {
  const fail = () => (downloads.delete(path), null);
  const read = async () => {
    const response = await fetch(asset(path));
    return response.ok ? response.json() : fail();
  };
  if (!downloads.has(path)) downloads.set(path, read().catch(fail));
  return downloads.get(path);
}

/** The language of the page, if the page is a translated one of the site. */
let pageTag = "";

/**
 * Returns the site's own tag for a language, or "" if the site does not have the language.
 * @param {string} tag
 * @returns {Promise<string>}
 */
async function builtInTag(tag) {
  const tags = tag === pageTag ? [tag] : await download("languages.json");
  return Array.isArray(tags) ? matchingTag(tag, tags) : "";
}

/**
 * Adds the reworded messages to an author's translation. If their table cannot be loaded, they stay English.
 * @param {Translation} translation
 * @returns {Promise<Translation>}
 */
async function updated(translation) {
  const loaded = await import("./former-wordings.js").catch(() => null);
  return loaded?.withRewordedMessages(translation) ?? translation;
}

/** @type {Map<string, Language>} A module never frees a catalogue, so each language is created once. */
const languages = new Map();

/**
 * Loads a language. If a download fails, its texts stay English.
 * @param {LanguageChoice} choice
 * @param {string} name the name of the module whose messages are needed, or "interface" for those of the scripts alone
 * @returns {Promise<Language>}
 * @throws {Error} if the tag or the translation is invalid
 */
export async function loadLanguage({ language, translation }, name) {
  if (!isTag(language)) throw new Error(tr('"{tag}" is not a language tag, such as de or zh-Hans', { tag: String(language).slice(0, 40) }));
  if (translation !== undefined && !isTranslation(translation)) throw new Error(tr("the story's translation is damaged"));
  const [tag, own] = await Promise.all([builtInTag(language), translation && updated(translation)]);
  const builtIn = tag ? await download(`${tag}/${name}.json`) : null;
  const ofSite = builtIn?.messages ? builtIn : null;
  // Merging copies every message, which a page without an author's translation can skip.
  const all = own ? merged(ofSite ? [ofSite, own] : [own]) : ofSite;
  const key = JSON.stringify([language, translation, builtIn && name]);
  const loaded = languages.get(key) ?? new Language({ language, translation }, tag && `${tag}/`, all);
  languages.set(key, loaded);
  return loaded;
}

/**
 * Loads and selects the language of a translated page of the site, with the messages that the page preloads.
 * @returns {Promise<Language>}
 */
export async function loadPageLanguage() {
  pageTag = document.documentElement.dataset.language ?? "";
  const preloaded = document.querySelector("link[data-messages]")?.getAttribute("href") ?? "";
  const language = await loadLanguage({ language: pageTag }, /([\w-]+)\.json$/.exec(preloaded)?.[1] ?? "interface");
  selectLanguage(language);
  return language;
}
