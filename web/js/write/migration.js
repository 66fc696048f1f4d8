// Reads the scenarios that earlier releases have stored. Their first lines rely on the defaults of `v=1`.

import { Link } from "../link.js";
import { moduleFor } from "./compiler-module.js";

/** The storage key of the drafts up to release 0.9.0. */
const FORMER_DRAFT_KEY = "bivalent-scenario";

/**
 * Returns a stored text with `v=1` in its first line, unless that line has a version.
 * @param {string} text
 * @param {string[]} diagrams the ids of the diagrams that take scenarios
 */
export const migratedText = async (text, diagrams) => (await moduleFor(text, diagrams)).exports.stored_scenario_text(text);

/**
 * Moves the drafts of earlier releases into a store.
 * @param {import("../drafts/store.js").DraftStore} store
 * @param {(text: string) => Promise<string>} migrate
 */
export const migrateDrafts = (store, migrate) => store.adopt(FORMER_DRAFT_KEY, migrate);

/**
 * Returns true if two compiled links have the same run and the same moment, although their versions may differ.
 * @param {import("../../types/page.d.ts").Module["Player"]} Player the class of a module that has the diagram of `compiled`
 * @param {string} saved
 * @param {string} compiled
 */
export function isSameRun(Player, saved, compiled) {
  const [first, second] = [saved, compiled].map((link) => new Link(link).without("view"));
  if (first.equals(second)) return true;
  if (first.diagram !== second.diagram || first.get("t") !== second.get("t")) return false;
  /** @param {Link} link */
  const fullForm = (link) => {
    const player = new Player(String(link));
    const full = player.link(false);
    player.free();
    return full;
  };
  return fullForm(first) === fullForm(second);
}
