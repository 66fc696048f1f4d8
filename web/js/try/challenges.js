// The challenges that the page offers: the site's own, and teachers' challenges from links.

import { replaceAddress } from "../figure/shell.js";

/** @import { ChallengeText } from "../../types/page.d.ts" */

/**
 * A challenge on the page. `home` is the fragment that opens it with the reader's draft, and `key` is
 * the storage key of that draft.
 * @typedef {{ challenge: ChallengeText, home: string, key: string }} Entry
 */

/** The site's challenges, as JSON. */
export const BUILT_IN_JSON = document.querySelector("main")?.dataset.challenges ?? "[]";

/** @type {Entry[]} */
export const BUILT_IN = JSON.parse(BUILT_IN_JSON).map((/** @type {ChallengeText} */ challenge) => ({
  challenge,
  home: `#${challenge.id}`,
  key: `bivalent-script-${challenge.id}`,
}));

/**
 * The teachers' challenges. The browser's history keeps them, so that their tabs survive a reload.
 * @type {Entry[]}
 */
let linked = history.state?.linked ?? [];

export const allEntries = () => [...BUILT_IN, ...linked];

/**
 * Adds a teacher's challenge. One with the same id and title is taken for an earlier edition: it is
 * replaced, and its draft is kept.
 * @param {ChallengeText} challenge
 * @param {string} home
 * @returns {Entry}
 */
export function addLinked(challenge, home) {
  const entry = { challenge, home, key: `bivalent-linked-script-${JSON.stringify([challenge.id, challenge.title])}` };
  linked = [...linked.filter(({ key }) => key !== entry.key), entry];
  return entry;
}

/**
 * Sets the page's address, and the state that a reload restores with it.
 * @param {string} fragment
 * @param {boolean} [isPlaying] true if the reader plays the adversary
 */
export function setAddress(fragment, isPlaying = false) {
  replaceAddress(fragment, { linked, isPlaying });
}

/** Returns true if the reader was playing the adversary at this address. */
export const wasPlaying = () => Boolean(history.state?.isPlaying);
