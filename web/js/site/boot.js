// The first script of every page. It is a classic script in old syntax, so that it also runs where the
// page's modules cannot.
//
// A cached page of an earlier release may load this release's copy. The script must therefore keep
// its name, and keep reading the attributes `data-policy` and `data-build`.

import { closeMenuAfterUse, keepPlaceAcrossLanguages } from "./header.js";
import { dropCanonicalAddress, replaceAddress } from "./history.js";
import { loadImagesForPrint, offerDarkImages } from "./images.js";
import { MODULE_MISSING } from "./missing.js";
import { isOutdated, isUnreachable } from "./release.js";
import { isSupportedBrowser, supportedBrowsers } from "./support.js";
import { guardSliders } from "../figure/drags.js";
import { selectLanguage, tr } from "../i18n.js";

const script = /** @type {HTMLScriptElement} */ (document.currentScript);
const isFile = location.protocol === "file:";

/** The page's message about its scripts. */
const failure = document.createElement("p");
failure.className = "failed";

const openedAsFile = () =>
  tr(
    "This page was opened as a file, and browsers do not load JavaScript modules from files. Serve the site's folder, for example by running `bivalent serve .` or `python3 -m http.server` in it, and open the address that the server prints.",
  );

if (!isFile) {
  applyPolicy();
  reloadIfOutdated();
}
whenParsed(dropCanonicalAddress);
addEventListener("hashchange", dropCanonicalAddress);
loadImagesForPrint(document);
offerDarkImages(document);
if (isSupportedBrowser()) {
  addEventListener("error", reportFailure, true);
  addEventListener(MODULE_MISSING, async () => (await isDisconnected()) && askForConnection());
  closeMenuAfterUse();
  keepPlaceAcrossLanguages();
  guardSliders(document);
  // The page's poster shows the diagram's own example, which a story's reader has not asked for.
  if (/[#&]story(=|%3D)/i.test(location.hash)) document.documentElement.classList.add("story-link");
} else whenParsed(explainOldBrowser);

/** Applies the content security policy, because not every host sends one. */
function applyPolicy() {
  const meta = document.createElement("meta");
  meta.httpEquiv = "Content-Security-Policy";
  // In a sandboxed frame, WebKit does not match 'self' with the site, so the policy also names its origin.
  meta.content = (script.dataset.policy ?? "").replace(/'self'/g, `'self' ${location.origin}`);
  document.head.append(meta);
}

/** Reloads a page that came from a cache after the host has got another release. */
async function reloadIfOutdated() {
  // The outdated page removes the keys that it does not know from its address.
  const address = location.href;
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  // A reload has already asked the host for the page, so another one could repeat forever.
  if (visit?.type === "reload" || !(await isOutdated(new URL(".", script.src), script.dataset.build ?? ""))) return;
  if (location.href !== address) replaceAddress(address);
  location.reload();
}

/**
 * Explains why the page does not start, and has the service worker discard damaged files.
 * @param {Event} event
 */
async function reportFailure({ target }) {
  // A host or an extension may add scripts of its own.
  const isScriptMissing = target instanceof HTMLScriptElement && target.src.includes(`/${script.dataset.build}/`);
  if (target !== window && !isScriptMissing) return;
  try {
    navigator.serviceWorker?.controller?.postMessage("check");
  } catch {
    // A sandboxed frame has no service worker.
  }
  if (isScriptMissing && (await isDisconnected())) {
    document.documentElement.classList.add("script-missing");
    return askForConnection();
  }
  const format = isFile ? openedAsFile : () => tr("The scripts of this page could not be loaded. Try reloading the page.");
  whenParsed(() => {
    const status = document.querySelector(".loading p");
    if (status) showText(status, format);
    // Any other error may come from a page that works.
    else if (isScriptMissing) showFailure(format);
  });
}

/** Returns true if the page has a host, and that host does not answer. */
const isDisconnected = async () => !isFile && isUnreachable(new URL(".", script.src));

/** Shows the message that every page holds, because its translation could not be downloaded now. */
function askForConnection() {
  whenParsed(() => document.querySelector(".disconnected")?.removeAttribute("hidden"));
}

function explainOldBrowser() {
  showFailure(() =>
    tr("This browser is too old for the interactive figures, so the page shows static pictures. The figures need {browsers}.", {
      browsers: supportedBrowsers(),
    }),
  );
}

/** @param {() => string} format */
function showFailure(format) {
  showText(failure, format);
  const status = document.querySelector(".loading p");
  if (status) status.replaceWith(failure);
  else document.querySelector("main")?.prepend(failure);
}

/**
 * Shows a message at once, and on a translated page again when its messages have arrived.
 * @param {Element} el
 * @param {() => string} format returns a message that has no plural forms
 */
async function showText(el, format) {
  el.textContent = format();
  const preload = document.querySelector("link[data-messages]");
  if (!(preload instanceof HTMLLinkElement)) return;
  try {
    const { messages } = await (await fetch(preload.href)).json();
    selectLanguage(/** @type {any} */ ({ find: (key) => messages[key] }));
    el.textContent = format();
  } catch {
    // The message stays English.
  }
}

/** @param {() => void} action */
function whenParsed(action) {
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", action);
  else action();
}
