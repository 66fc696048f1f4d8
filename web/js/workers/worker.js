// A worker: one object of a module, whose methods are called by message, in order.

import { jobModule } from "./job-module.js";
import { site } from "../site/addresses.js";
import { MODULE_MISSING } from "../site/missing.js";
import { isUnreachable, offlineReason } from "../site/release.js";
import { selectLanguage, tr } from "../i18n.js";

/** @type {any} */
let job;
/** @type {Promise<any> | undefined} the module's exports. All messages wait for this one promise, and so keep their order. */
let loading;

/** @param {Error} error */
async function missing(error) {
  const reason = (await isUnreachable(site)) ? offlineReason() : tr("its code could not be loaded ({reason})", { reason: error.message });
  throw new Error(reason, { cause: error });
}

// The page cannot see a worker's downloads, but needs them for offline use.
new PerformanceObserver((list) => postMessage({ loaded: list.getEntries().map(({ name }) => name) })).observe({ type: "resource" });
addEventListener(MODULE_MISSING, () => postMessage({ isModuleMissing: true }));

addEventListener("message", async ({ data: { number, from, language, kind, method, args } }) => {
  try {
    const classes = await (loading ??= jobModule(from, language, selectLanguage).catch(missing));
    if (kind) job?.free();
    const answer = kind ? void (job = new classes[kind](...args)) : job[method](...args);
    postMessage({ number, answer });
  } catch (error) {
    postMessage({ number, error: String(error.message ?? error), field: error.field });
  }
});
