// Writes a translation as a PO file.

import { withoutLineBreaks } from "./translation.js";

/** @import { Translation } from "../../types/page.d.ts" */

/**
 * Writes a line of a PO file, whose escapes for the characters of a valid translation are those of JSON.
 * @param {string} keyword
 * @param {string} text
 */
const poLine = (keyword, text) => `${keyword} ${JSON.stringify(text)}`;

/**
 * Returns the PO file from which the command compiles this translation.
 * @param {Translation} translation
 */
export function poFile({ language, plurals, formula, messages }) {
  const entries = Object.entries(messages).map(([key, translated]) => {
    const [english, context] = key.split("\x04").reverse();
    const [singular, plural] = english.split("\0");
    const forms = withoutLineBreaks(translated).split("\0");
    return [
      ...(context == null ? [] : [poLine("msgctxt", context)]),
      poLine("msgid", singular),
      ...(plural == null ? [] : [poLine("msgid_plural", plural)]),
      ...forms.map((form, index) => poLine(plural == null ? "msgstr" : `msgstr[${index}]`, form)),
    ];
  });
  const lastForm = Math.max(...[...plurals].map(Number), ...Object.values(messages).map((forms) => forms.split("\0").length - 1));
  const pluralForms = formula ? `Plural-Forms: nplurals=${lastForm + 1}; plural=${formula};\n` : "";
  // eslint-disable-next-line messages/no-bare-text -- This is the file's header.
  const header = [poLine("msgid", ""), poLine("msgstr", `Language: ${language}\nContent-Type: text/plain; charset=UTF-8\n${pluralForms}`)];
  return [header, ...entries].map((lines) => `${lines.join("\n")}\n`).join("\n");
}
