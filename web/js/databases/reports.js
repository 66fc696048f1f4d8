// Computes the answers in a worker, and keeps them, so that Back and a change of question need no new runs.

import { Job } from "../workers/job.js";
import { queryOf } from "./choice.js";

/** @import { DatabaseError, DatabaseReport } from "../../types/page.d.ts" */
/** @import { Choice } from "./choice.js" */
/** @typedef {Pick<Choice, "product" | "settings" | "doubts">} Request */

/** @param {Request} request */
const keyOf = ({ product, settings, doubts }) => queryOf({ product, settings, doubts });

export class Reports {
  #catalogue;
  #module;
  /** @type {Job<"Databases"> | undefined} */
  #job;
  /** @type {Map<string, DatabaseReport | DatabaseError>} */
  #known = new Map();
  /** @type {Promise<unknown>} resolves when the worker is free */
  #idle = Promise.resolve();

  /**
   * @param {string} catalogue the text of `databases.json`
   * @param {string} module the name of the module that runs the models
   */
  constructor(catalogue, module) {
    this.#catalogue = catalogue;
    this.#module = module;
  }

  /**
   * Returns the result of a request, if it has been computed.
   * @param {Request} request
   */
  known(request) {
    return this.#known.get(keyOf(request));
  }

  /**
   * Computes the result of a request, unless a later choice supersedes it before the worker is free.
   * @param {Request} request
   * @param {() => boolean} isCurrent
   */
  compute(request, isCurrent) {
    const result = this.#idle.then(() => this.known(request) ?? (isCurrent() ? this.#ask(request) : undefined));
    // A worker that has panicked is of no further use.
    this.#idle = result.catch(() => this.#job?.end());
    return result;
  }

  /**
   * Reads a connection string or a configuration. The text is not kept.
   * @param {string} text
   * @param {string} preferred the id of the product that applies if the text fits it
   */
  read(text, preferred) {
    return this.#worker.ask("read", text, preferred);
  }

  get #worker() {
    if (!this.#job || this.#job.ended) this.#job = new Job(["Databases", this.#module], this.#catalogue);
    return this.#job;
  }

  /** @param {Request} request */
  async #ask(request) {
    const { product, settings, doubts } = request;
    const result = await this.#worker.ask("answer", product.id, JSON.stringify(settings), JSON.stringify(doubts));
    this.#known.set(keyOf(request), result);
    return result;
  }
}
