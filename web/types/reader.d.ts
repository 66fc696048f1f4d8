import type * as wire from "./wire";

/* tslint:disable */
/* eslint-disable */

/**
 * Decodes the bytes of a file. Returns the text, and a note if the encoding was assumed.
 *
 * # Errors
 * The file is not text.
 */
export function decode(bytes: Uint8Array | number[]): { text: string; note: string | null };

/**
 * Reads the records of a catalogue, and returns its number, which is at least 1.
 */
export function load_catalogue(records: string): number;

/**
 * Reads the text of a paste box. `chosen` holds indices of the preview's options, and `unit` is
 * the unit of bare numbers.
 *
 * # Errors
 * `kind` does not name a [`figure::PasteBox`].
 */
export function preview(kind: string, text: string, chosen?: Uint32Array | number[] | null, unit?: string | null): import('./page').Preview;

/**
 * Translates all later texts with the catalogue of this number. The number 0 selects English.
 */
export function select_catalogue(number: number): void;

export default function init(): Promise<unknown>;
