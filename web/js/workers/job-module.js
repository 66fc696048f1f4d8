// Loads a module with its own catalogue, in a worker or on the page's thread.

import { later, module } from "../figure/modules.js";

/** @import { LanguageChoice, Module } from "../../types/page.d.ts" */
/** @import { Language } from "../language/language.js" */

/**
 * Starts a module, and returns its exports in a language. They stay English if the language cannot be loaded.
 * @param {string} name
 * @param {LanguageChoice | undefined} choice
 * @param {(language: Language) => void} [onLanguage] called when the language is loaded, even if the module fails
 * @returns {Promise<Module>}
 */
export async function jobModule(name, choice, onLanguage) {
  if (!choice) return module(name);
  const loading = later("language").then(({ loadLanguage }) => loadLanguage(choice, name));
  const [language, exports] = await Promise.allSettled([loading, module(name)]);
  if (language.status === "fulfilled") onLanguage?.(language.value);
  if (exports.status === "rejected") throw exports.reason;
  return language.status === "fulfilled" ? language.value.translate(exports.value) : exports.value;
}
