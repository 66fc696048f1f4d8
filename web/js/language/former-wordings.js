// Keeps an author's translations of reworded messages. crates/content/po-files applies the same table in the command.

import FORMER_WORDINGS from "../../../content/former-wordings.json" with { type: "json" };

/** @import { Translation } from "../../types/page.d.ts" */

/**
 * Returns a translation in which each reworded message that it lacks has the translation of its newest former wording.
 * @param {Translation} translation
 * @returns {Translation}
 */
export function withRewordedMessages(translation) {
  const messages = { ...translation.messages };
  for (const [key, formerKeys] of Object.entries(FORMER_WORDINGS)) {
    const translated = [key, ...formerKeys].find((it) => translation.messages[it]);
    if (translated) messages[key] = translation.messages[translated];
  }
  return { ...translation, messages };
}
