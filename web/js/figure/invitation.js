// The line "Try: …" of a diagram's page. It does what it says, and its object in the picture has a ring.

import { choicesFor } from "./choices.js";
import { adjustParameter, button, h, onFirstClick, show, text } from "./shell.js";
import { Suggestions } from "./suggestions.js";
import { tr } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Hit, Invitation } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */
/** @import { Suggestion } from "./suggestions.js" */

/** An object gets a round ring if its sides differ by less than this factor, and if it is no wider than a node. */
const [ROUND_RATIO, NODE_WIDTH_MAX] = [1.25, 80];

export class InvitationLine {
  #figure;
  #suggestions;
  /** @type {Suggestion | undefined} */
  #offer;
  /** The run in which the offer was chosen. */
  #run = "";
  #button = button(
    "",
    onFirstClick(() => this.#accept()),
    null,
    "button.link",
  );
  #el = h("p.invitation", {}, h("span", {}, tr("Try:")), " ", this.#button);
  #ring = h("div.invitation-ring", { hidden: true });

  /** @param {Figure} figure @param {Invitation | undefined} first the lesson's invitation */
  constructor(figure, first) {
    const { stage, until } = figure;
    this.#figure = figure;
    this.#suggestions = new Suggestions(figure, first);
    stage.hits.before(this.#ring);
    // The stage repaints in its own observer, which is older and therefore runs first.
    const size = new ResizeObserver(() => this.#update());
    size.observe(stage.area);
    until.signal.addEventListener("abort", () => size.disconnect());
    figure.addEventListener("report", () => this.#update());
  }

  #update() {
    const figure = this.#figure;
    const { guide, controls, replay, playing, plain, moment, asked, stage } = figure;
    const [isResting, { isFramed, step }] = [!playing && !replay.isDue, guide];
    if (!figure.player) return;
    // The line stays the same while a run plays.
    if (isFramed) this.#offer = step?.invitation && { text: step.invitation.text, invitation: step.invitation };
    else if (isResting || plain !== this.#run) this.#offer = this.#suggestions.next();
    this.#run = isFramed ? "" : plain;
    const offer = this.#offer;
    // A step's line keeps its place until the step has played.
    const isOffered = Boolean(offer) && (!isFramed || (isResting && moment === step?.at));
    if (!isOffered && this.#button.matches(":focus")) guide.starter.focus({ preventScroll: true });
    const place = isFramed ? guide.caption.words.parentNode : controls.invitationSlot;
    if (this.#el.parentNode !== place) place.append(this.#el);
    text(this.#button, offer?.text ?? "");
    show(this.#el, Boolean(offer));
    this.#el.classList.toggle("reserved", !isOffered);
    this.#showRing(isOffered && isResting && !asked && (isFramed || stage.view === 0) ? this.#object : undefined);
  }

  /** @returns {Hit | undefined} the largest region of the first object whose target is the offer's, or starts with its fields */
  get #object() {
    const wanted = this.#offer?.invitation?.target;
    const hits = (wanted && this.#figure.call("objects")) || [];
    const first = hits.find(({ target }) => `${target}:`.startsWith(`${wanted}:`));
    return hits.filter(({ target }) => target === first?.target).sort((a, b) => b.w * b.h - a.w * a.h)[0];
  }

  /** @param {Hit | undefined} object */
  #showRing(object) {
    show(this.#ring, Boolean(object));
    this.#el.classList.toggle("ringed", Boolean(object));
    if (!object) return;
    const [{ x, y, w, h: tall }, { width, height }] = [object, this.#figure.stage];
    const shares = { left: x / width, top: y / height, width: w / width, height: tall / height };
    for (const [name, share] of Object.entries(shares)) this.#ring.style.setProperty(name, `${100 * share}%`);
    this.#ring.classList.toggle("round", Math.max(w, tall) < ROUND_RATIO * Math.min(w, tall) && w < Math.min(NODE_WIDTH_MAX, width / 6));
  }

  #accept() {
    const [figure, offer] = [this.#figure, this.#offer];
    if (!offer) return;
    const { invitation, settings, action } = offer;
    this.#suggestions.complete(offer);
    figure.replay.skip();
    if (invitation) this.#follow(invitation);
    else if (settings) setControls(figure, settings);
    else if (action) figure.act(action);
    else figure.notes?.tasks?.startNext();
    // A change of a slider would only offer its replay.
    if (figure.replay.isOffered && !figure.still) figure.replay.playToResult();
  }

  /** @param {Invitation} invitation */
  #follow({ does, target }) {
    const [figure, object] = [this.#figure, this.#object];
    const settings = does.includes("=") ? Link.of("", does).entries : [];
    const isControl = settings.length === 1 && figure.entry.specs.some(({ id }) => id === settings[0][0]);
    if (isControl) setControls(figure, settings);
    else if (settings.length) figure.act({ kind: "set", code: does });
    else if (does) intervene(figure, does);
    else if (choicesFor(figure, object?.target ?? target).some(({ direct }) => direct)) figure.stage.pick(object?.target ?? target);
    else if (object) figure.stage.open(figure.stage.inWindow(object));
  }
}

/**
 * Moves controls as one gesture, so that one Undo takes them all back.
 * @param {Figure} figure
 * @param {[string, string][]} settings
 */
function setControls(figure, settings) {
  for (const [id, value] of settings) adjustParameter(figure, id, value, settings);
}

/**
 * Adds interventions, and plays from the first one to the outcome. That is not before the moment which the reader was
 * looking at, so that the two pictures can be compared.
 * @param {Figure} figure
 * @param {string} interventions a list in link syntax, such as `xA@0.9`
 */
function intervene(figure, interventions) {
  const { plain, moment } = figure;
  const times = interventions.split(",").map((item) => Math.round(1e6 * Number(item.split("@")[1])));
  const all = [new Link(plain).get("ev"), interventions].filter(Boolean);
  figure.act({ kind: "set", code: new Link("").with({ ev: all.join(",") }).query });
  figure.pause();
  figure.seek(Math.min(...times));
  figure.narrator.playTo(() => Math.max(moment, figure.call("consequence", Math.max(...times))));
}
