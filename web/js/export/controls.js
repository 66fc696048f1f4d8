// The buttons that save an animation or an offline file, for Share and for the editor. The code that
// makes the files loads when one of them is pressed.

import { save } from "../figure/save.js";
import { button, h, later, show, text } from "../figure/shell.js";
import { askToReload } from "../site/release.js";
import { tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Story } from "../story/story.js" */

/**
 * Shows a message, lets the browser handle events, and throws if the export has been cancelled.
 * @typedef {(message: string) => Promise<void>} Progress
 */

/** The video formats, best first. Slide programs play H.264 in MP4. */
const VIDEO_TYPES = ["video/mp4;codecs=avc1", "video/webm;codecs=vp9", "video/webm;codecs=vp8"];

/** Waits for the next task. Unlike a timer, a message is not delayed in a hidden tab. */
const nextTask = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });

/**
 * Makes the buttons with their progress message. An export is cancelled when they leave the screen.
 * @param {Figure} figure
 * @param {(() => Story) | null} story returns the story to export; without one, the run is exported
 * @returns {HTMLElement}
 */
export function exportControls(figure, story) {
  let [isBusy, isCancelled] = [false, false];
  const status = h("span", { role: "status" });
  const progress = h("span");
  const cancel = button(tr("Cancel the export"), () => (isCancelled = true));
  cancel.hidden = true;
  /** @type {Progress} */
  const report = async (message) => {
    text(progress, message);
    await nextTask();
    figure.useLanguage();
    if (isCancelled || !el.isConnected || el.closest("dialog:not([open])") || !figure.player) throw new Error(tr("it was cancelled"));
  };
  /**
   * @param {string} label
   * @param {string} extension
   * @param {(script: typeof import("./exports.js")) => Promise<Blob>} make
   */
  const offer = (label, extension, make) => {
    const name = `${figure.entry.id}${story ? "-story" : ""}.${extension}`;
    const start = async () => {
      if (isBusy) return;
      setBusy(true, tr("Making {name}.", { name }));
      let result;
      try {
        const blob = await make(await later("exports").catch(askToReload));
        save(name, blob);
        result = tr("Saved {name}: {size}.", { name, size: `${(blob.size / 1e6).toFixed(2)} MB` });
      } catch (error) {
        result = tr("{name} was not saved: {reason}.", { name, reason: error.message });
      }
      if (cancel.matches(":focus")) own.focus();
      setBusy(false, result);
    };
    const own = button(label, start);
    return own;
  };
  /** @param {boolean} busy @param {string} message */
  const setBusy = (busy, message) => {
    [isBusy, isCancelled] = [busy, false];
    for (const one of buttons) one.ariaDisabled = String(busy);
    show(cancel, busy);
    text(status, message);
    text(progress, "");
    status.parentElement.scrollIntoView({ block: "nearest" });
  };
  const video = VIDEO_TYPES.find((type) => globalThis.MediaRecorder?.isTypeSupported(type));
  const buttons = [
    offer(tr("Save a GIF"), "gif", ({ gif }) => gif(figure, story?.(), report)),
    video && offer(tr("Save a video"), video.split(/[/;]/)[1], ({ record }) => record(figure, story?.(), video, report)),
    offer(tr("Save one offline file"), "html", ({ offlineFile }) => offlineFile(figure, story?.(), report)),
  ].filter(Boolean);
  const el = h("div.exports", {}, h("div.buttons", {}, ...buttons), h("div.progress", {}, h("p", {}, status, " ", progress), cancel));
  return el;
}
