// The script with which the reader has last won each challenge.

import { stored } from "../figure/dom.js";
import { draftsOf } from "./script-pane.js";

/** @import { Entry } from "./challenges.js" */

/** @param {Entry} entry */
const keyOf = ({ key }) => `won-${key}`;

/** @param {Entry} entry @returns {string | null} */
export const winningScript = (entry) => stored.get(keyOf(entry));

/**
 * Records a win, or withdraws it if a later run breaks the same script. A given solution never replaces the reader's own.
 * @param {Entry} entry
 * @param {string} script
 * @param {import("../../types/page.d.ts").ChallengeReport["status"]} status
 */
export function recordOutcome(entry, script, status) {
  const [drafts, earlier] = [draftsOf(entry), winningScript(entry)];
  if (status === "won" && (drafts.isOwn(script) || !drafts.isOwn(earlier))) stored.set(keyOf(entry), script);
  else if (status === "lost" && earlier === script) stored.set(keyOf(entry), null);
}
