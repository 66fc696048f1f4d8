// The static image that a reader sees until the figure is live, and the button that starts the figure.

import { hasOnlyKeys, hasTwoFigures, isBare, isObserved, isOn, linkIn, sourceOf, viewOf } from "./attributes.js";
import { picture } from "./loading.js";
import { ENGLISH, make } from "./markup.js";
import { hasMoment } from "./static-images.js";
import { hasStory, stepElements, storyFragment } from "./story-source.js";
import { hasWholeSite, isInlined, site } from "../site/addresses.js";
import { selectLanguage, tr } from "../i18n.js";

/** @import { Figure } from "../figure/figure.js" */
/** @import { Link } from "../link.js" */
/** @import { Language } from "../language/language.js" */

export class Placeholder {
  #host;
  #image = make("img", { part: "poster", decoding: "async", onerror: () => (this.#image.hidden = true) });
  #blank = make("div", { className: "blank", part: "poster", hidden: true });
  #label = make("span", {});
  #loading = make("span", { className: "loading", hidden: true });
  /** The addresses of the runs. Only print shows them, because it cannot wait for the figure to load. */
  #addresses = make("div", { className: "addresses" });
  #button;
  /** @type {Language | undefined} */
  #language;
  /** Counts the updates, so that a slow one does not overwrite a later one. */
  #updates = 0;
  /** @type {Link | undefined} the link that our image shows, if it has the host's run and moment */
  #shown;
  el = make("div", { className: "stand", ...ENGLISH }, make("slot", { name: "poster" }, this.#image, this.#blank), this.#addresses);

  /**
   * @param {HTMLElement} host
   * @param {() => void} onclick called when the reader presses the button
   */
  constructor(host, onclick) {
    this.#host = host;
    this.#button = make("button", { className: "start", part: "start", type: "button", onclick }, this.#label);
    this.el.append(this.#loading);
    this.setLanguage(undefined);
  }

  /** @param {Language | undefined} language the language of the texts, and of the image after the next update */
  setLanguage(language) {
    selectLanguage((this.#language = language));
    this.el.lang = language?.textTag ?? "en";
    this.#blank.textContent = tr("Interactive figure");
    this.#label.textContent = tr("Run this figure");
    this.#loading.textContent = tr("Loading…");
  }

  /** @param {boolean} on true while the figure's code is being downloaded */
  showLoading(on) {
    this.#loading.hidden = !on;
  }

  /** True if the page has its own image. */
  get isSupplied() {
    return Boolean(this.#host.querySelector(":scope>[slot=poster]"));
  }

  /** True if an image of the page or of the site shows the run. */
  get hasPicture() {
    return this.isSupplied || Boolean(stepElements(this.#host)[0]?.querySelector("img") ?? (this.#shown && !this.#image.hidden));
  }

  /**
   * Returns true if the image shows the run, the moment and the view of the live picture.
   * @param {Figure} figure
   */
  isExact({ stage }) {
    const host = this.#host;
    if (this.isSupplied) return true;
    const isSame = this.#shown != null && (stage.tabs.indexOf(this.#shown.get("view")) ?? 0) === stage.view;
    return !this.#image.hidden && (hasStory(host) || (isSame && !host.hasAttribute("against")));
  }

  /** @param {boolean} on true to show the button */
  offerStart(on) {
    if (on) this.el.append(this.#button);
    else this.#button.remove();
  }

  hideImage() {
    this.#updates++;
    this.#image.hidden = this.#blank.hidden = true;
  }

  /** Shows the image that fits the host's link or story. */
  async update() {
    const host = this.#host;
    // If the page has its own image, ours is not even fetched.
    if (this.el.classList.toggle("supplied", this.isSupplied)) return;
    if (isInlined) return this.hideImage();
    // The site's images show main pictures, which a sketch or a sequence does not resemble.
    if (hasStory(host) || isBare(host) || isObserved(host) || viewOf(host) === "sequence") {
      // The diagram's title is not the subject of an author's story.
      const first = stepElements(host)[0]?.querySelector("img");
      this.hideImage();
      if (first) this.#show(first.src, first.alt);
      else this.#blank.hidden = false;
      return this.#showAddresses();
    }
    const [update, link] = [++this.#updates, sourceOf(host)];
    selectLanguage(this.#language);
    const alt = (this.#image.alt = host.getAttribute("alt") || tr("A static image of the diagram {id}.", { id: link.diagram }));
    // The site has no image of an author's script on top of the start.
    const listed = this.#isOnStart(link) ? link.with({ opening: true }) : link;
    const { src, shown } = await picture(listed, this.#language?.folder ?? "");
    if (update !== this.#updates || this.el.hidden) return;
    this.#shown = shown && hasMoment(shown, link) ? shown : undefined;
    this.#show(src, alt);
    this.#showAddresses();
  }

  /**
   * Returns true if the attribute `opening` changes the meaning of a link.
   * @param {Link} link
   */
  #isOnStart(link) {
    return isOn(this.#host, "opening") && !hasStory(this.#host) && link.has("ev") && !link.has("v");
  }

  /**
   * Shows the image again, and returns the options with which it covers live figures until they can draw.
   * @param {Figure[]} figures
   * @param {Promise<unknown>} narrated resolves once the story or the attribute `moment` has taken effect
   */
  asPoster(figures, narrated) {
    // An example's link without a time opens at the example's moment, which is among the diagram's texts.
    const awaitsTexts = figures.filter((figure) => !figure.playing && figure.playback.isDefaultMoment);
    const opened = Promise.allSettled([narrated, ...awaitsTexts.map(({ texts }) => texts)]);
    const isExact = this.isExact(figures[0]);
    this.offerStart(false);
    this.el.hidden = false;
    return { content: this.el, isExact, opened };
  }

  #showAddresses() {
    if (!hasWholeSite) return;
    const host = this.#host;
    const [first, against] = [sourceOf(host), hasTwoFigures(host) ? (host.getAttribute("against") ?? "") : ""];
    // Only an embedded figure can apply `opening`, or change some keys of the first run and keep its times.
    const links = hasOnlyKeys(against) ? [first.with({ against })] : [first, ...(against ? [linkIn(against)] : [])];
    const addresses = links.map((link) => {
      const opening = this.#isOnStart(link);
      const { search } = link.with({ view: viewOf(host) ?? link.get("view"), opening, embed: opening || link.has("against") });
      return `${site}${this.#language?.folder ?? ""}${link.diagram}/${search}${storyFragment(host)}`;
    });
    this.#addresses.replaceChildren(...addresses.map((href) => make("a", { href }, href)));
  }

  /** @param {string} src @param {string} alt */
  #show(src, alt) {
    Object.assign(this.#image, { src, alt, hidden: false });
    this.#blank.hidden = true;
  }
}
