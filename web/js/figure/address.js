// Links as addresses, and the address bar of a figure that has a page to itself.

import { dataIn, PAIR_MAX, panelIn, storyIn, storyKeys, withData } from "./fragment.js";
import { later } from "./modules.js";
import { placeKeys } from "./place.js";
import { currentAddress, pushAddress, replaceAddress } from "../site/basics.js";

/** @import { Figure } from "./figure.js" */

/** The query of a link, with its question mark and with every bare `%` encoded. */
export const search = (link) => (link.includes("?") ? link.slice(link.indexOf("?")).replace(/%(?![0-9a-f]{2})/gi, "%25") : "");

/**
 * The link to share. It has the run's fingerprint once the run is computed. With `here`, it also has
 * the moment, the view and the question that the reader sees.
 * @param {Figure} figure
 * @param {boolean} here
 * @returns {string}
 */
export function permalink(figure, here) {
  const link = figure.replay.linkToResult(figure.call("permalink", here));
  if (!here) return link;
  return link + figure.stage.viewKeys() + (figure.asked?.question ? `&why=${figure.asked.question}` : "");
}

/**
 * Whether two queries mean the same run of a diagram.
 * @param {Figure["entry"]} entry
 * @param {...URLSearchParams} queries
 */
export function same(entry, ...queries) {
  const usual = { v: "1", play: "" };
  for (const spec of entry.specs) usual[spec.id] = spec.default;
  const plain = (query) =>
    [...query]
      .filter(([key, value]) => !["t", "view", "tab", "curve", "zoom", "fp", "scenario"].includes(key) && usual[key] !== value)
      .sort()
      .join("&");
  return plain(queries[0]) === plain(queries[1]);
}

/**
 * Compresses the long settings of a link or an address into its fragment. The script for that loads only if the link
 * is long. If it cannot be loaded, the link stays as it is.
 * @param {string} link
 * @returns {Promise<string>}
 */
export async function packed(link) {
  const script = link.length > PAIR_MAX && (await later("compression").catch(() => null));
  return script ? script.packed(link) : link;
}

/** The part of the page's fragment that names a panel, without the `#`. */
export const currentPanel = () => panelIn(currentAddress().hash);

/**
 * A fragment with its `#`, or "" if it would be empty.
 * @param {string} panel
 * @param {string} [data] the compressed settings; by default those in the page's address
 * @param {ReturnType<typeof storyIn>} [story] by default the story in the page's address
 */
export function fragment(panel, data = dataIn(currentAddress().hash), story = storyIn(currentAddress().hash)) {
  const parts = [panel, story && storyKeys(story), data && `z=${data}`].filter(Boolean);
  return parts.length ? `#${parts.join("&")}` : "";
}

export class AddressBar {
  timer = 0;
  #link;

  /** @param {Figure} figure @param {string} link the link that the figure has opened */
  constructor(figure, link) {
    this.figure = figure;
    this.#link = link;
    /** The link that the page opens with if its address has no query. */
    const opening = `${figure.entry.id}?${document.body.dataset.first}`;
    const linked = () => (location.search ? withData(figure.entry.id + location.search, location.hash) : opening);
    addEventListener("popstate", () => figure.open((this.#link = linked())));
  }

  /** The link that the address stands for. */
  get link() {
    return this.#link;
  }

  /** Makes a link a new entry of the browser's history. */
  push(link) {
    this.#link = link;
    pushAddress(location.pathname + search(link));
  }

  /** Makes the address name the run, the view and the reader's place. It also names the moment of a paused figure, or the result of a replay. */
  follow() {
    const { figure } = this;
    if (this.timer || figure.playback.awaitsLinkedMoment) return;
    this.timer = setTimeout(async () => {
      this.timer = 0;
      if (!figure.player) return;
      const keys = figure.stage.viewKeys() + placeKeys(figure);
      // An untouched page keeps its short address.
      const isUntouched = (figure.playback.isPreview || !figure.examples.length) && !figure.touched && !keys;
      if (isUntouched && !currentAddress().search) return;
      const run = figure.link(!figure.playing || figure.replay.isPassing);
      if (run == null) return;
      const link = keys && !run.includes("?") ? `${run}?v=1${keys}` : run + keys;
      if (link === this.#link) return;
      this.#link = link;
      const [query, data] = (await packed(search(link))).split("#z=");
      // The reader may have opened another run while the link was compressed.
      if (this.#link === link) replaceAddress(location.pathname + query + fragment(currentPanel(), data ?? ""));
    }, 400);
  }
}
