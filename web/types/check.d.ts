import type * as wire from "./wire";

/* tslint:disable */
/* eslint-disable */

/**
 * The check of one file. The methods are called in the order in which they are declared.
 */
export class HistoryCheck {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search. Returns the number of steps so far, or `undefined` once the search has
     * reached a verdict or a limit.
     */
    advance(): number | undefined;
    /**
     * Draws a window of the history for the page.
     *
     * # Errors
     * Fails if the check has not finished.
     */
    draw(window: wire.TimelineWindow): wire.TimelinePicture;
    /**
     * Draws a window of the history as an SVG file.
     *
     * # Errors
     * Fails if the check has not finished.
     */
    file(window: wire.TimelineWindow, is_dark: boolean): string;
    /**
     * Ends the search and returns its result.
     *
     * # Errors
     * Fails if the check has not been started.
     */
    finish(): wire.CheckSummary;
    /**
     * Decodes a file.
     *
     * # Errors
     * Fails if the file is not text.
     */
    constructor(bytes: Uint8Array | number[]);
    /**
     * Parses the history. `options` has the text of each of the page's fields, by its id. Every
     * option but `model` may be empty. The page receives messages with the `fraction` of the work
     * that is done.
     *
     * # Errors
     * Fails if an option is invalid, or if the history is empty or malformed.
     */
    start(options: Record<string, string>): void;
    /**
     * Lists the operations and faults in a window.
     *
     * # Errors
     * Fails if the check has not finished.
     */
    table(window: wire.TimelineWindow): wire.TextAlternative;
    /**
     * Returns the text of the file.
     */
    text(): string;
    /**
     * Returns the verdict as soon as it is known, which may be before the search ends.
     */
    verdict(): wire.KnownVerdict | undefined;
}

export default function init(): Promise<unknown>;
