// The texts that a figure words for itself: a moment of its run, and its failure.

import { h, seconds } from "./dom.js";
import { hasWholeSite } from "../site/addresses.js";
import { tr } from "../i18n.js";

/**
 * @param {string | null | undefined} clock the unit of a figure that counts steps instead of seconds
 * @param {number} time in microseconds
 * @param {number} [digits]
 */
export function momentText(clock, time, digits) {
  return clock ? tr("{unit} {number}", { unit: clock, number: Math.floor(time / 1e6) }, "moment, such as: step 3") : seconds(time, digits);
}

/**
 * Returns the name of one step of a figure's present run, or nothing if that run counts time.
 * @param {import("./figure.js").Figure} figure
 */
export function stepName({ entry, controls }) {
  const [id, value] = entry.timed_when ?? [];
  const isTimed = id && controls.values?.[controls.rows.findIndex((row) => row.spec.id === id)].text === value;
  return isTimed ? undefined : entry.clock;
}

/**
 * Returns the alert that replaces a figure which has stopped.
 * @param {string} message
 * @param {() => string} address returns the address that opens the run again
 */
export function failureAlert(message, address) {
  // The module's own messages are whole sentences.
  const reason = message.replace(/[.。]$/, "");
  const reload = () => h("a", { href: address() }, tr("reload with this link", {}, "link in: You can {link}."));
  const parts = hasWholeSite
    ? tr("This figure stopped: {reason}. You can {link}.", { reason, link: reload() })
    : [tr("This figure stopped: {reason}. You can reload this page.", { reason })];
  return h("p.failed", { role: "alert" }, ...parts);
}
