// Adds a description and a density to the PNG that a canvas has encoded.

/** The length of the signature and the header chunk, with which every PNG starts. */
const HEADER_LENGTH = 33;

/** A chunk's length, type and checksum take four bytes each. */
const CHUNK_OVERHEAD = 12;

/** CSS pixels per metre, at 96 to the inch. */
const CSS_DENSITY = 96 / 0.0254;

/**
 * Returns the PNG with its description and its density. Without a density, a larger scale would enlarge it on paper.
 * @param {Blob} png
 * @param {{ description: string, scale: number }} details `scale` is the number of its pixels per CSS pixel
 */
export async function annotated(png, { description, scale }) {
  const bytes = new Uint8Array(await png.arrayBuffer());
  const density = new DataView(new ArrayBuffer(9));
  for (const offset of [0, 4]) density.setUint32(offset, Math.round(CSS_DENSITY * scale));
  // The unit is the metre.
  density.setUint8(8, 1);
  // eslint-disable-next-line messages/no-bare-text -- This is a keyword of the format.
  const text = new TextEncoder().encode(`Description\0\0\0\0\0${description}`);
  // A browser may state a density of its own, and a PNG may have only one.
  const rest = chunksOf(bytes).filter((one) => new TextDecoder().decode(one.subarray(4, 8)) !== "pHYs");
  const added = [chunk("iTXt", text), chunk("pHYs", new Uint8Array(density.buffer))];
  return new Blob([bytes.subarray(0, HEADER_LENGTH), ...added, ...rest], { type: png.type });
}

/** @param {Uint8Array<ArrayBuffer>} png a PNG whose chunks after the header are returned */
function chunksOf(png) {
  const numbers = new DataView(png.buffer);
  const chunks = [];
  for (let start = HEADER_LENGTH; start < png.length;) {
    const end = start + CHUNK_OVERHEAD + numbers.getUint32(start);
    chunks.push(png.subarray(start, end));
    start = end;
  }
  return chunks;
}

/** @param {string} type @param {Uint8Array} data */
function chunk(type, data) {
  const bytes = new Uint8Array(data.length + CHUNK_OVERHEAD);
  bytes.set(new TextEncoder().encode(type), 4);
  bytes.set(data, 8);
  // The checksum is the CRC-32 of the type and the data.
  let sum = -1;
  for (const byte of bytes.subarray(4, -4)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
  }
  const numbers = new DataView(bytes.buffer);
  numbers.setUint32(0, data.length);
  numbers.setUint32(bytes.length - 4, ~sum);
  return bytes;
}
