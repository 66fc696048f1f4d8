// The script with which the reader has last won each challenge.

import { stored } from "../figure/dom.js";

/** @import { Entry } from "./challenges.js" */

/** @param {Entry} entry */
const keyOf = ({ key }) => `won-${key}`;

/** @param {Entry} entry */
export const wasWon = (entry) => stored.get(keyOf(entry)) != null;

/**
 * Records a win, or withdraws it if a later run breaks the same script.
 * @param {Entry} entry
 * @param {string} script
 * @param {import("../../types/page.d.ts").ChallengeReport["status"]} status
 */
export function recordOutcome(entry, script, status) {
  if (status === "won") stored.set(keyOf(entry), script);
  else if (status === "lost" && stored.get(keyOf(entry)) === script) stored.set(keyOf(entry), null);
}
