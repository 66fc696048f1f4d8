// Provides the scripts and the module that the element of an offline file would otherwise load from the site.

import * as narration from "../element/narration.js";
import * as language from "../language/language.js";
import { compilerModule } from "../figure/scenario-text.js";
import * as shell from "../figure/shell.js";
import { asset, inlinedScripts } from "../site/addresses.js";

/** The template's first script is the loader of the diagram's module, and leaves its exports here. */
const { diagram, start, ...exports } = /** @type {any} */ (globalThis).bivalentModule;

async function startModule() {
  await start({ module_or_path: await (await fetch(asset("module.wasm"))).arrayBuffer() });
}

inlinedScripts.set("shell.js", shell).set("narration.js", narration).set("language.js", language);
// The element prefers the module `all` if the page has figures of many diagrams, which this page does not.
for (const name of [diagram, compilerModule(diagram)]) inlinedScripts.set(`modules/${name}.js`, { ...exports, default: startModule });
