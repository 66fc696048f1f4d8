// Joins whole sentences. Some languages, such as Chinese, put no space between them.

import { tr } from "./i18n.js";

/**
 * Joins sentences in the selected language. An empty one leaves only the gap, for a sentence in another element.
 * @param {...string} texts
 */
export const sentences = (...texts) =>
  texts.slice(1).reduce((first, second) => tr("{first} {second}", { first, second }, "two sentences"), texts[0] ?? "");
