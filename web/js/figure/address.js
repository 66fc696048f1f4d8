// Links as addresses, and the address bar of a figure that has a page to itself.

import { dataIn, PAIR_MAX, panelIn, storyIn, storyKeys, withData } from "./fragment.js";
import { later } from "./modules.js";
import { placeKeys } from "./place.js";
import { inSession } from "../drafts/session.js";
import { build } from "../site/addresses.js";
import { currentAddress, currentState, pushAddress, replaceAddress } from "../site/basics.js";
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

/** The key in the tab's session storage for the last changes of a page that the reader has left. */
const LEFT_KEY = "bivalent-left-page";

/** The time by which the address follows the figure, in milliseconds. */
const DELAY = 400;

/** Gives the address the last changes before a reload. A page that is being unloaded can no longer change its address. */
export function recoverAddress() {
  const left = inSession((session) => JSON.parse(session.getItem(LEFT_KEY) ?? "null"));
  inSession((session) => session.removeItem(LEFT_KEY));
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  // Another release may understand keys that the last one has removed.
  if (left?.from === location.href && left.build === build && visit?.type !== "navigate") replaceAddress(left.to, left.state);
}

/** Keeps the figure's link in the address, and the rest of the reader's visit in the state of the history's entry. */
export class AddressBar {
  timer = 0;
  #link;
  /** The link and the state that the present entry was last given. */
  #written = "";

  /** @param {Figure} figure @param {string} link the link that the figure has opened */
  constructor(figure, link) {
    this.figure = figure;
    this.#link = link;
    addEventListener("popstate", () => {
      this.#written = "";
      figure.open((this.#link = addressedLink(figure.entry.id)));
      this.resume();
    });
    addEventListener("pagehide", () => {
      const left = { from: location.href, to: this.#addressFor(this.#wantedLink), state: this.#state, build };
      inSession((session) => session.setItem(LEFT_KEY, JSON.stringify(left)));
    });
  }

  /** The link that the address stands for. */
  get link() {
    return this.#link;
  }

  /** The entry keeps its state until the texts have arrived, because only then can the figure resume it. */
  get #state() {
    const { notes } = this.figure;
    return notes?.tasks ? notes.edits.visit : currentState();
  }

  /**
   * The link with the run, the view and the reader's place, or null if the address must stay. It also names the moment of
   * a paused figure, or the result of a replay.
   */
  get #wantedLink() {
    const { figure } = this;
    if (!figure.player || figure.playback.awaitsLinkedMoment) return null;
    const keys = { ...figure.stage.viewKeys(), ...placeKeys(figure) };
    // An untouched page keeps its bare address, which also stands for the view of its start.
    const isUsual = Object.entries(keys).every(([key, value]) => value === figure.opened.get(key));
    const isUntouched = (figure.playback.isPreview || !figure.examples.length) && !figure.touched && isUsual;
    if (isUntouched && !currentAddress().search) return null;
    const run = figure.link(!figure.playing || figure.replay.isPassing);
    return run && String(new Link(run).with(keys));
  }

  /** @param {string | null} link a link whose address is needed at once, and so cannot be compressed */
  #addressFor(link) {
    return link && link !== this.#link ? location.pathname + new Link(link).search + fragment(currentPanel(), "") : currentAddress().href;
  }

  /** Continues the visit that the present entry has recorded, after a reload or a move through the history. */
  resume() {
    const [{ notes, player }, visit] = [this.figure, currentState()];
    if (visit && player && notes?.tasks) notes.edits.resume(visit);
  }

  /**
   * Brings the present entry of the browser's history up to date, and adds a new one.
   * @param {string} [link] the new entry's link. Without one, the entry starts as a copy.
   */
  push(link) {
    const present = this.#wantedLink;
    replaceAddress(this.#addressFor(present), this.#state);
    if (link) pushAddress(location.pathname + new Link(link).search);
    else pushAddress(currentAddress().href, this.#state);
    [this.#link, this.#written] = [link ?? present ?? this.#link, ""];
  }

  /** Makes the present entry follow the figure. */
  follow() {
    if (this.timer || this.figure.playback.awaitsLinkedMoment) return;
    this.timer = setTimeout(async () => {
      this.timer = 0;
      const [link, state] = [this.#wantedLink, this.#state];
      const written = JSON.stringify([link, state]);
      if (!link || written === this.#written) return;
      this.#written = written;
      const address = new Link(await packed(link));
      // The reader may have opened another run while the link was compressed.
      if (this.#written !== written) return;
      this.#link = link;
      replaceAddress(location.pathname + address.search + fragment(currentPanel(), dataIn(address.fragment)), state);
    }, DELAY);
  }
}
