// Saves an animation as a GIF.
//
// The encoder would keep every frame in memory, at 4 MB each, and then block the page until it has
// finished them all. It therefore gets one frame at a time, with only the pixels that have changed,
// and its one-frame files are joined here.

import { encode } from "modern-gif";
import { HEIGHT, WIDTH, withSlides } from "./slides.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Story } from "../story/story.js" */
/** @import { Progress } from "./controls.js" */

/** The unit of a frame's duration in a GIF, in milliseconds. */
const TICK = 10;

/** The offsets of the parts of a one-frame file from the encoder, and of the fields that are changed. */
const COLORS = 13;
const LOOP = COLORS + 3 * 256;
const CONTROL = LOOP + 19;
const DESCRIPTOR = CONTROL + 8;
const PIXELS = DESCRIPTOR + 10;

/** The flags of a frame that stays under the next one and has a transparent colour. */
const KEPT_AND_TRANSPARENT = 0b101;
/** The flags of a frame with its own table of 256 colours. */
const OWN_COLORS = 0b1000_0111;
const TRAILER = ";";

/**
 * @param {Figure} figure
 * @param {Story | undefined} story
 * @param {Progress} progress
 * @returns {Promise<Blob>}
 */
export const gif = (figure, story, progress) =>
  withSlides(figure, { story }, progress, async ({ durations, paint, context }) => {
    const parts = [];
    let shown = new Uint32Array(WIDTH * HEIGHT);
    for (const [index, duration] of durations.entries()) {
      await progress(`${Math.floor((100 * index) / durations.length)} %`);
      await paint(index);
      const pixels = new Uint32Array(context.getImageData(0, 0, WIDTH, HEIGHT).data.buffer);
      const delay = Math.round(duration / TICK) * TICK;
      const { left, top, width, height, data } = changes(shown, pixels);
      const file = new Uint8Array(await encode({ width, height, frames: [{ data, delay }] }));
      // The first frame covers the whole picture, so its header is that of the animation.
      if (!index) parts.push(file.slice(0, CONTROL));
      parts.push(...frameOf(file, left, top));
      shown = pixels;
    }
    return new Blob([...parts, TRAILER], { type: "image/gif" });
  });

/**
 * Returns the smallest rectangle with all changed pixels. Its other pixels are transparent.
 * @param {Uint32Array} before
 * @param {Uint32Array} now
 */
function changes(before, now) {
  let [left, top, right, bottom] = [WIDTH - 1, HEIGHT - 1, 0, 0];
  for (let y = 0, at = 0; y < HEIGHT; y++)
    for (let x = 0; x < WIDTH; x++, at++) {
      if (before[at] === now[at]) continue;
      left = Math.min(left, x);
      right = Math.max(right, x);
      top = Math.min(top, y);
      bottom = y;
    }
  // A frame without a change still needs one pixel.
  const [width, height] = [Math.max(right - left + 1, 1), Math.max(bottom - top + 1, 1)];
  const data = new Uint32Array(width * height);
  for (let y = 0; y < height; y++)
    for (let x = 0, at = (top + y) * WIDTH + left; x < width; x++, at++) if (before[at] !== now[at]) data[y * width + x] = now[at];
  return { left, top, width, height, data };
}

/**
 * Returns the frame of a one-frame file, with its position and with the file's colours as its own.
 * @param {Uint8Array<ArrayBuffer>} file
 * @param {number} left
 * @param {number} top
 */
function frameOf(file, left, top) {
  const fields = new DataView(file.buffer);
  fields.setUint8(CONTROL + 3, KEPT_AND_TRANSPARENT);
  // The encoder may have cropped the frame further.
  fields.setUint16(DESCRIPTOR + 1, left + fields.getUint16(DESCRIPTOR + 1, true), true);
  fields.setUint16(DESCRIPTOR + 3, top + fields.getUint16(DESCRIPTOR + 3, true), true);
  fields.setUint8(DESCRIPTOR + 9, OWN_COLORS);
  return [file.subarray(CONTROL, PIXELS), file.subarray(COLORS, LOOP), file.subarray(PIXELS, -1)];
}
