// A dialog that shows a link as a QR code, as large as the window allows.

import { openDialog } from "../figure/menu.js";
import { h, text, trusted } from "../figure/shell.js";
import { Job } from "../workers/job.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */

/** The number of bytes in the largest QR code that crates/analyses/lab/src/qr.rs makes. */
const CAPACITY = 2331;

/**
 * Opens the dialog. The styles of the Share dialog must be loaded.
 * @param {Figure} figure
 * @param {Promise<string>} address rejects if there is no link
 * @param {string} [title] the title of the link's story, if it has a story
 */
export async function showQrCode(figure, address, title) {
  const place = h("div.code", { role: "status" }, tr("Creating the QR code…"));
  const dialog = openDialog(figure.page ? document.body : figure.root, title || tr("QR code of the link"), place);
  dialog.classList.add("qr");
  const job = new Job("Whole", figure.entry.id);
  dialog.addEventListener("close", () => job.end());
  try {
    const link = await address;
    if (link.length > CAPACITY) text(place, tooLong(link, title != null));
    else {
      const svg = trusted.createHTML(await job.ask("code", link));
      place.replaceChildren(...new DOMParser().parseFromString(svg, "text/html").body.children);
    }
  } catch (error) {
    text(place, tr("Could not create the QR code: {reason}.", { reason: error.message }));
  }
  job.end();
}

/**
 * @param {string} link
 * @param {boolean} isStory
 */
function tooLong(link, isStory) {
  const [length, most] = [link.length, CAPACITY].map((count) => count.toLocaleString("en"));
  const advice = isStory ? tr("Shorten the captions, remove some steps, or send the link instead.") : tr("Send the link instead.");
  const problem = isStory ? tr("This story is too long for a QR code.") : tr("This run is too long for a QR code.");
  return [problem, tr("Its link has {length} characters, and a QR code holds at most {most}.", { length, most }), advice].join(" ");
}
