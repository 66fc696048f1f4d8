// Finds the words that can continue a line of a scenario, from the syntax of the compiler's forms.
//
// A *pattern* is one way to write a form, as a list of fixed words and placeholders for names.

/** @import { Vocabulary } from "../../types/page.d.ts" */
/** @typedef {{ label: string, apply: string, detail?: string }} Completion */

/**
 * Returns the placeholders that stand for several phrases.
 * @param {Vocabulary} vocabulary
 * @returns {Record<string, string[]>}
 */
const phrasesOf = ({ kinds, events }) => ({
  KIND: kinds.map(([singular]) => singular),
  KINDS: kinds.map(([, plural]) => plural),
  EVENT: events,
  CLAIM: ["VERDICT holds|violated"],
});

/** The settings that every first line can have. */
const SETTINGS = ["detail=brief", "detail=logs", "detail=full", "detail=all"];

/** A note up to its colon. The rest of its line is the author's own text. */
export const NOTE = /^(note\s+at)\s+(?:"[^"]*"|[^:："])+[:：]/i;

/** @param {string} part */
const isPlaceholder = (part) => /^[A-Z]+:?$/.test(part);

/**
 * @param {string} syntax
 * @param {Record<string, string[]>} phrases
 * @returns {string[][]}
 */
function patternsOf(syntax, phrases) {
  const [, optional, part, rest] = /^\s*(?:\[(.*?)\]|(\S+))(.*)/.exec(syntax) ?? [];
  if (rest == null) return [[]];
  const choices = optional ? ["", optional] : /\w\|\w/.test(part) ? part.split("|") : phrases[part];
  return choices
    ? choices.flatMap((choice) => patternsOf(choice + rest, phrases))
    : patternsOf(rest, phrases).map((others) => [part, ...others]);
}

/**
 * Returns the possible remainders of a pattern after some words.
 * @param {string[]} pattern
 * @param {string[]} words
 * @param {Vocabulary} vocabulary
 * @returns {string[][]}
 */
function remainders(pattern, words, vocabulary) {
  if (!words.length) return [pattern];
  const [[part, ...rest], [word, ...later]] = [pattern, words];
  if (!part) return [];
  // A capital A is more likely the server than the start of "a follower".
  const roles = part.startsWith("SERVER") && word !== "A" ? vocabulary.roles : [];
  return (part === "SERVERS" ? [pattern, rest] : [rest]).flatMap((next) => [
    ...(fits(part, word, vocabulary) ? remainders(next, later, vocabulary) : []),
    ...roles.flatMap((role) => remainders([...role.split(" "), ...next], words, vocabulary)),
  ]);
}

/** @param {string} part @param {string} word @param {Vocabulary} vocabulary */
function fits(part, word, { servers, keywords, words }) {
  if (!isPlaceholder(part)) return part === word.toLowerCase();
  const isServer = servers.includes(word.toUpperCase());
  if (part.startsWith("SERVER")) return isServer;
  if (part === "VERDICT") return word.endsWith(":");
  if (part === "CLIENT" && (isServer || word.endsWith(":"))) return false;
  return part === "VALUE" || ![...keywords, ...words].includes(word.toLowerCase());
}

/**
 * Returns the unfinished word before the cursor, and its completions.
 * @param {string} before the line up to the cursor
 * @param {Vocabulary} vocabulary
 * @param {{ isLink?: boolean, isRequested?: boolean }} options `isRequested` is false while the author merely types
 * @returns {{ typed: string, options: Completion[] }}
 */
export function completions(before, vocabulary, { isLink = false, isRequested = false } = {}) {
  /** @type {string[]} */
  const words = before.replace(/^\s*(?:[-*+•]|\d+[.)])\s/, "").match(/"[^"]*"?|\S+/g) ?? [];
  const typed = before.endsWith(words.at(-1) ?? "\n") ? (words.pop() ?? "") : "";
  if (/^\s*#/.test(before) || words.includes("#") || NOTE.test([...words, typed].join(" "))) return { typed, options: [] };
  const setting = isLink && /[?&]([^?&]*)$/.exec(typed);
  if (setting) {
    const labels = SETTINGS.filter((it) => it.startsWith(setting[1]) && (isRequested || (setting[1].length > 2 && it !== setting[1])));
    return { typed: setting[1], options: labels.map((label) => ({ label, apply: label })) };
  }
  const { clients, keys, values, diagrams } = vocabulary;
  const phrases = phrasesOf(vocabulary);
  const servers = [...vocabulary.servers, ...vocabulary.roles];
  // A written value must be new, so only an expectation repeats one.
  const expected = words[0]?.toLowerCase() === "expect" ? values : [];
  const names = { CLIENT: clients, SERVER: servers, SERVERS: servers, KEY: keys, VALUE: expected, DIAGRAM: diagrams };
  names["NAME:"] = [...servers, ...clients].map((name) => `${name}:`);
  /** @type {Map<string, Completion>} */
  const found = new Map();
  let canEnd = !words.length;
  for (const { syntax, example } of isLink ? [{ syntax: "DIAGRAM", example: "" }] : vocabulary.forms) {
    for (const [part, ...rest] of patternsOf(syntax, phrases).flatMap((pattern) => remainders(pattern, words, vocabulary))) {
      canEnd ||= !part;
      const detail = part === syntax.match(/[a-z]+/)?.[0] && example !== part ? example : undefined;
      for (const label of !part ? [] : isPlaceholder(part) ? (names[part] ?? []) : [part]) {
        const isMatch = [label, label.replace('"', "")].some((it) => it.toLowerCase().startsWith(typed.toLowerCase()));
        if (isMatch && !found.has(label)) found.set(label, { label, apply: rest.length ? `${label} ` : label, detail });
      }
    }
  }
  // A list would only distract after a complete statement or word.
  const isComplete = typed ? [...found.keys()].some((label) => label.toLowerCase() === typed.toLowerCase()) : canEnd;
  return { typed, options: isComplete && !isRequested ? [] : [...found.values()] };
}
