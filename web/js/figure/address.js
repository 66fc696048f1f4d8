// Links as addresses, and the address bar of a figure that has a page to itself.

import { dataIn, PAIR_MAX, panelIn, storyIn, storyKeys, withData } from "./fragment.js";
import { later } from "./modules.js";
import { placeKeys } from "./place.js";
import { currentAddress, pushAddress, replaceAddress } from "../site/basics.js";
import { Link } from "../link.js";

/** @import { Figure } from "./figure.js" */

/**
 * Returns the link that the page's address stands for.
 * @param {string} diagram
 */
export const addressedLink = (diagram) => withData(Link.of(diagram, location.search), location.hash);

/**
 * The link to share. It has the run's fingerprint once the run is computed. With `here`, it also has
 * the moment, the view and the question that the reader sees.
 * @param {Figure} figure
 * @param {boolean} here
 * @returns {string}
 */
export function permalink(figure, here) {
  const link = figure.replay.linkToResult(figure.call("permalink", here));
  return link && here ? String(new Link(link).with({ ...figure.stage.viewKeys(), why: figure.asked?.question || null })) : link;
}

/**
 * Compresses the long settings of a link or an address into its fragment. The script for that loads only if the link
 * is long. If it cannot be loaded, the link stays as it is.
 * @param {string | Link} link
 * @returns {Promise<string>}
 */
export async function packed(link) {
  const script = String(link).length > PAIR_MAX && (await later("compression").catch(() => null));
  return script ? script.packed(link) : String(link);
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
    addEventListener("popstate", () => figure.open((this.#link = addressedLink(figure.entry.id))));
  }

  /** The link that the address stands for. */
  get link() {
    return this.#link;
  }

  /** Makes a link a new entry of the browser's history. */
  push(link) {
    this.#link = link;
    pushAddress(location.pathname + new Link(link).search);
  }

  /** Makes the address name the run, the view and the reader's place. It also names the moment of a paused figure, or the result of a replay. */
  follow() {
    const { figure } = this;
    if (this.timer || figure.playback.awaitsLinkedMoment) return;
    this.timer = setTimeout(async () => {
      this.timer = 0;
      if (!figure.player) return;
      const keys = { ...figure.stage.viewKeys(), ...placeKeys(figure) };
      // An untouched page keeps its bare address, which also stands for the view of its start.
      const isUsual = Object.entries(keys).every(([key, value]) => value === figure.opened.get(key));
      const isUntouched = (figure.playback.isPreview || !figure.examples.length) && !figure.touched && isUsual;
      if (isUntouched && !currentAddress().search) return;
      const run = figure.link(!figure.playing || figure.replay.isPassing);
      if (run == null) return;
      const link = String(new Link(run).with(keys));
      if (link === this.#link) return;
      this.#link = link;
      const address = new Link(await packed(link));
      // The reader may have opened another run while the link was compressed.
      if (this.#link === link) replaceAddress(location.pathname + address.search + fragment(currentPanel(), dataIn(address.fragment)));
    }, 400);
  }
}
