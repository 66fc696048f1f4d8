// The page's access to the adversary, which runs in a worker.

import { Job } from "../workers/job.js";
import { BUILT_IN_JSON } from "./challenges.js";

/** @import { ChallengeReport, ChallengeText } from "../../types/page.d.ts" */

/** @returns {Job<"Attempt">} */
const newJob = () => new Job(["Attempt", "challenge"], BUILT_IN_JSON);

export class Adversary {
  #job = newJob();
  /** @type {Job<"Attempt"> | null} the worker of the search in progress */
  #searching = null;
  /** @type {Map<string, { link: string, isStall: boolean }>} a known failing run for each challenge and script */
  #failures = new Map();

  /** A worker that has not ended. */
  get job() {
    if (this.#job.ended) this.#job = newJob();
    return this.#job;
  }

  get isSearching() {
    return this.#searching != null;
  }

  /** Ends a search at once. Its promise is rejected. */
  stop() {
    this.#searching?.end();
    this.#searching = null;
  }

  /**
   * Searches for a run that breaks a script. If it finds less than a run that is already known, the result is that run.
   * @param {ChallengeText} challenge
   * @param {string} script
   * @param {number} budget the factor for the search's work
   * @param {(share: number) => void} onProgress
   */
  async search(challenge, script, budget, onProgress) {
    this.stop();
    const job = (this.#searching = this.job);
    try {
      await job.ask("start", JSON.stringify(challenge), script, budget);
      for (let share; (share = await job.ask("advance")) != null;) onProgress(share);
      const report = await job.ask("finish");
      const known = this.#failures.get(JSON.stringify([challenge, script]));
      const isWeaker = report?.status === "won" || (report?.status === "unknown" && !known?.isStall);
      return known && isWeaker ? await job.ask("replay", known.link) : report;
    } catch (error) {
      // A module that has failed cannot be used again.
      job.end();
      throw error;
    } finally {
      if (this.#searching === job) this.#searching = null;
    }
  }

  /**
   * Remembers the failing run of a report, because a search may not find a run from a link or from the reader.
   * @param {ChallengeText} challenge
   * @param {string} script
   * @param {ChallengeReport} report
   */
  remember(challenge, script, { runs: [run] }) {
    const key = JSON.stringify([challenge, script]);
    const isStall = run?.kind === "stall";
    if (run && run.kind !== "played" && !(isStall && this.#failures.has(key))) this.#failures.set(key, { link: run.link, isStall });
  }
}
