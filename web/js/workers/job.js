// Work that is too long for a frame, in a worker of its own.
//
// A sandbox or a content security policy may forbid workers. A job of the module `lab` or of the compiler then
// runs on the page's thread. Other jobs fail, because their callers have a fallback of their own or must be able to stop them.

import { jobModule } from "./job-module.js";
import { trusted } from "../figure/shell.js";
import { asset, isStandalone } from "../site/addresses.js";
import { reportMissingModule } from "../site/missing.js";
import { currentLanguage, selectLanguage, tr } from "../i18n.js";

/** A worker may start from its page's own site alone: elsewhere a script of that page's loads ours. */
function begin(script) {
  // eslint-disable-next-line messages/no-bare-text -- This is code.
  const loader = `import ${JSON.stringify(script)}`;
  const own = script.origin === origin ? script : URL.createObjectURL(new Blob([loader], { type: "text/javascript" }));
  return new Worker(trusted.createScriptURL(own), { type: "module" });
}

/**
 * Returns a substitute for a worker, which handles one message in each task of the page's thread.
 * @param {(reply: { number: number, answer?: any, error?: string, field?: string }) => void} reply
 */
function onPageThread(reply) {
  /** @type {any} */
  let object;
  /** @type {Promise<any> | undefined} */
  let loading;
  let isTerminated = false;
  /** @param {JobRequest} request */
  const handle = async ({ number, from, language, kind, method = "", args }) => {
    try {
      const classes = await (loading ??= jobModule(from, language));
      if (isTerminated) return;
      if (kind) release();
      reply({ number, answer: kind ? void (object = new classes[kind](...args)) : object[method](...args) });
    } catch (error) {
      reply({ number, error: String(error.message ?? error), field: error.field });
    }
  };
  const release = () => {
    object?.free();
    object = null;
  };
  return {
    /** @param {JobRequest} request */
    postMessage: (request) => void setTimeout(handle, 0, request),
    terminate() {
      isTerminated = true;
      // An object that has panicked cannot be freed, and that error must not reach the caller.
      setTimeout(release);
    },
  };
}

/** @typedef {{ number: number, from: string, language?: LanguageChoice, kind?: string, method?: string, args: any[] }} JobRequest */

/** Who waits for an answer that nobody waits for. */
const NOBODY = { resolve() {}, reject() {} };

/** The classes that a diagram's module with the compiler offers to workers. */
// eslint-disable-next-line messages/no-bare-text -- These are the names of classes.
const COMPILING = ["Compiler", "Databases"];

const noWorker = () => tr("this page cannot start a Web Worker; open the run on its own page instead");

/** @import { Answer, Args, Lab, LanguageChoice, Methods } from "../../types/page.d.ts" */

/** @template {keyof Lab} K */
export class Job {
  /** @type {Worker | ReturnType<typeof onPageThread> | null} */
  worker = null;
  why = "";
  /** True if its owner has ended it, as opposed to a failure. */
  isCancelled = false;
  number = 0;
  /** True while the page's thread can take over, which is until the worker's first message. */
  #canFallBack;
  /** The language that was selected when the job was created. It is selected again for each answer. */
  #language = currentLanguage;

  /**
   * Starts a worker with an object of the class `kind` of the module `lab`, or of the module that is named with it.
   * @param {K | [K, string]} kind
   * @param {...(string | number | Uint8Array | undefined)} args
   */
  constructor(kind, ...args) {
    this.kind = Array.isArray(kind) ? kind[0] : kind;
    this.from = Array.isArray(kind) ? kind[1] : "lab";
    this.#canFallBack = (!Array.isArray(kind) || COMPILING.includes(this.kind)) && !isStandalone;
    /** @type {Map<number, { request: JobRequest, resolve: (answer: any) => void, reject: (error: Error) => void }>} */
    this.waiting = new Map();
    try {
      const worker = (this.worker = begin(asset("worker.js")));
      worker.addEventListener("message", ({ data }) => this.answered(data));
      worker.addEventListener("error", ({ message }) => worker === this.worker && this.#failed(message || noWorker()));
    } catch {
      this.#failed(noWorker());
    }
    this.open(...args);
  }

  /**
   * Moves the job to the page's thread if its worker could not start, and otherwise ends the job.
   * @param {string} reason
   */
  #failed(reason) {
    if (!this.#canFallBack) return this.end(reason);
    this.worker?.terminate();
    this.worker = onPageThread((reply) => this.answered(reply));
    for (const { request } of this.waiting.values()) this.worker.postMessage(request);
  }

  /** Has the worker make its object, in place of the one that it has. */
  open(...args) {
    // A worker's player computes only numbers.
    const language = this.kind === "Player" ? undefined : this.#language?.choice;
    this.started = this.send({ kind: this.kind, language, args });
    // What could not start is of no more use: who asks next makes another.
    this.started.catch((error) => this.end(error.message));
  }

  /**
   * Calls a method of the object; resolves to what it returns.
   * @template {Methods<Lab[K]>} M
   * @param {M} method
   * @param {Args<Lab[K], M>} args
   * @returns {Promise<Answer<Lab[K], M>>}
   */
  async ask(method, ...args) {
    await this.started;
    return this.send({ method, args });
  }

  /** Whether it has ended, so that there is nothing more to ask. */
  get ended() {
    return !this.worker;
  }

  send(message) {
    const { worker } = this;
    if (!worker) return Promise.reject(new Error(this.why));
    return new Promise((resolve, reject) => {
      const request = { number: ++this.number, from: this.from, ...message };
      this.waiting.set(request.number, { request, resolve, reject });
      worker.postMessage(request);
    });
  }

  /** @param {{ number: number, answer?: any, error?: string, field?: string, loaded?: string[], isModuleMissing?: boolean }} message */
  answered({ number, answer, error, field, loaded, isModuleMissing }) {
    this.#canFallBack = false;
    // pages/registration.js reads this mark, even if it starts later.
    if (loaded) return void performance.mark("bivalent:loaded", { detail: loaded });
    if (isModuleMissing) return void reportMissingModule();
    selectLanguage(this.#language);
    const { resolve, reject } = this.waiting.get(number) ?? NOBODY;
    this.waiting.delete(number);
    if (error == null) resolve(answer);
    // `field` is the id of the input that the error is about, if there is one.
    else reject(Object.assign(new Error(error), { field }));
  }

  /** Ends it at once, whatever it is at. */
  end(why) {
    this.isCancelled ||= why == null;
    why ??= tr("it was cancelled");
    this.worker?.terminate();
    this.worker = null;
    this.why = why;
    for (const { reject } of this.waiting.values()) reject(new Error(why));
    this.waiting.clear();
  }
}
