import assert from "node:assert/strict";
import { test } from "node:test";
import { annotated } from "../js/export/png.js";

/** One pixel, with a density of 72 dpi. */
const PIXEL = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACXBIWXMAAAsTAAALEwEAmpwYAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==";

/** @param {Blob} png a PNG whose chunks are returned, each with its data and its checksum in hexadecimal */
async function chunksOf(png) {
  const [bytes, chunks] = [Buffer.from(await png.arrayBuffer()), []];
  for (let start = 8; start < bytes.length; start += 12 + bytes.readUInt32BE(start)) {
    const end = start + 12 + bytes.readUInt32BE(start);
    chunks.push([bytes.toString("latin1", start + 4, start + 8), bytes.toString("hex", start + 8, end)]);
  }
  return chunks;
}

test("a PNG has one density, of 96 dpi times its scale, and keeps its pixels", async () => {
  const png = new Blob([Uint8Array.from(atob(PIXEL), (letter) => letter.charCodeAt(0))]);
  const [header, , ...rest] = await chunksOf(png);
  // 288 dpi are 11,339 pixels per metre, or 2c4b.
  assert.deepEqual(await chunksOf(await annotated(png, { description: "run", scale: 3 })), [
    header,
    ["iTXt", "4465736372697074696f6e000000000072756e6b796d92"],
    ["pHYs", "00002c4b00002c4b01a53d96a9"],
    ...rest,
  ]);
});
