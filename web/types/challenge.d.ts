import type * as wire from "./wire";

/* tslint:disable */
/* eslint-disable */

/**
 * One script for one challenge, with the runs that the page shows.
 */
export class Attempt {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search. Returns the share of the budget that is used, or `undefined` at its end.
     */
    advance(): number | undefined;
    /**
     * Draws a run up to a step as SVG.
     */
    draw(run: number, step: number, width: number, height: number): string | undefined;
    /**
     * Ends the search, and returns its result.
     */
    finish(): wire.ChallengeReport | undefined;
    /**
     * Returns the positions of the messages and timers that can be delivered after a played run.
     */
    handles(width: number, height: number): wire.Handle[];
    /**
     * Returns the fragment of a link to a script without a run.
     *
     * # Errors
     * Fails if the challenge is invalid, or if the script is too long for a link.
     */
    link(challenge: string, script: string): string;
    /**
     * Measures the messages and the latency of a script on a simulated network.
     *
     * # Errors
     * Fails if the challenge is invalid, or if the script has an error.
     */
    measure(challenge: string, script: string, latency_ms: number, loss_percent: number): wire.Costs;
    /**
     * Creates an attempt without a script. `built_in` is the array of the site's challenges.
     *
     * # Errors
     * Fails if that array is invalid.
     */
    constructor(built_in: string);
    /**
     * Reads a script link. Returns its challenge, which is an index if it is one of the site's,
     * its script and its steps. Returns `undefined` for a fragment that is not a script link.
     *
     * # Errors
     * Fails if the link is damaged.
     */
    open(fragment: string): [number | wire.ChallengeText, string, string] | undefined;
    /**
     * Plays steps that are separated by full stops. Returns `undefined` if the rules do not allow
     * them.
     *
     * # Errors
     * Fails if the challenge is invalid.
     */
    play(challenge: string, script: string, run: string): wire.ChallengeReport | undefined;
    /**
     * Replays the run of a link. Returns `undefined` if the rules do not allow that run.
     *
     * # Errors
     * Fails if the link is damaged.
     */
    replay(fragment: string): wire.ChallengeReport | undefined;
    /**
     * Starts to search for a run that breaks a script. `budget` multiplies the search's work.
     *
     * # Errors
     * Fails if the challenge is invalid.
     */
    start(challenge: string, script: string, budget: number): void;
}

/**
 * Reads the records of a catalogue, and returns its number, which is at least 1.
 */
export function load_catalogue(records: string): number;

/**
 * Translates all later texts with the catalogue of this number. The number 0 selects English.
 */
export function select_catalogue(number: number): void;

export default function init(): Promise<unknown>;
