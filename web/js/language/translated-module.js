// A view of a WebAssembly module in one language. Figures in several languages can share a module, because its
// catalogue is selected only for the duration of a call.

import { records, withoutLineBreaks } from "./translation.js";

/** @import { Module, Translation } from "../../types/page.d.ts" */

/** The number that selects no catalogue. */
const ENGLISH = 0;

/**
 * Loads a translation into a module, and returns exports whose functions, classes and methods use it.
 * @param {Module} exports
 * @param {Translation} translation
 * @returns {Module}
 */
export function translatedModule(exports, translation) {
  const number = exports.load_catalogue(records(translation));
  /** @param {() => any} call */
  const translated = (call) => {
    exports.select_catalogue(number);
    try {
      return withoutLineBreaks(call());
    } catch (error) {
      if (error instanceof Error) error.message = withoutLineBreaks(error.message);
      throw error;
    } finally {
      exports.select_catalogue(ENGLISH);
    }
  };
  /** @type {ProxyHandler<any>} */
  const methods = {
    get: (object, name) => (typeof object[name] === "function" ? (...args) => translated(() => object[name](...args)) : object[name]),
  };
  /** @type {ProxyHandler<any>} */
  const callable = {
    apply: (target, _, args) => translated(() => target(...args)),
    construct: (Class, args) => {
      const object = translated(() => new Class(...args));
      return new Proxy(object, methods);
    },
  };
  return /** @type {Module} */ (Object.fromEntries(Object.entries(exports).map(([name, value]) => [name, new Proxy(value, callable)])));
}
