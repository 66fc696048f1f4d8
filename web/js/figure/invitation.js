// The button in a page's picture that invites the reader to act, such as "Click to read". It does what it says.

import { choicesFor } from "./choices.js";
import { attribute, button, show, text } from "./shell.js";
import { byPointer } from "../i18n.js";
import { Link } from "../link.js";

/** @import { Hit, Invitation } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** The distance beyond the tip of the button's arrow at which its object is looked for, in pixels of the scene. */
const DEPTH = 3;

export class InvitationButton {
  #figure;
  /** @type {Invitation | undefined} the lesson's invitation, until the reader first clicks in the picture */
  #first;
  /** @type {Hit | null | undefined} the object that the arrow points at */
  #object = null;
  /** @type {HTMLButtonElement} */
  #el = button("", () => this.#accept(), null, "button.invitation");

  /** @param {Figure} figure @param {Invitation | undefined} first the lesson's invitation */
  constructor(figure, first) {
    const { stage, until } = figure;
    this.#figure = figure;
    this.#first = first;
    this.#el.hidden = true;
    // The picture would start a drag, and capture the pointer.
    this.#el.addEventListener("pointerdown", (event) => event.stopPropagation());
    stage.tip.before(this.#el);
    // The stage repaints in its own observer, which is older and therefore runs first.
    const size = new ResizeObserver(() => this.#update());
    size.observe(stage.area);
    until.signal.addEventListener("abort", () => size.disconnect());
    figure.addEventListener("report", () => this.#update());
    stage.area.addEventListener("click", () => {
      if (!figure.guide.isFramed) this.#first = undefined;
      this.#update();
    });
  }

  /**
   * The invitation of a step that has played, or the lesson's in the first example's opening picture. In another run or
   * at another moment, the action may not be possible.
   */
  get #invitation() {
    const { guide, stage, replay, playing, asked, plain, moment, examples } = this.#figure;
    if (playing || replay.isDue || asked || guide.el.hidden) return undefined;
    if (guide.isFramed) return moment === guide.step?.at ? guide.step.invitation : undefined;
    const [{ link, at }] = examples[0].steps;
    return plain === link && moment === at && !guide.guiding && stage.view === 0 ? this.#first : undefined;
  }

  #update() {
    const [figure, el, invitation] = [this.#figure, this.#el, this.#invitation];
    if (!invitation) return show(el, false);
    const label = byPointer(invitation.text, invitation.touch || invitation.text);
    const place = figure.call("invitation", invitation.target, label) ?? [];
    // A step's caption may ask for the action, so its button appears even if its object has no room for it.
    show(el, place.length > 0 || Boolean(figure.guide.isFramed && invitation.does));
    text(el, label);
    el.classList.toggle("unplaced", !place.length);
    if (!place.length) return el.removeAttribute("style");
    const [x, y, width, arrowX, arrowY, tipX, tipY] = place;
    const [dx, dy] = [tipX - arrowX, tipY - arrowY];
    const reach = Math.hypot(dx, dy);
    el.style.setProperty("--angle", `${Math.atan2(dy, dx)}rad`);
    const lengths = { left: x, top: y, width, "--arrow-x": arrowX - x, "--arrow-y": arrowY - y, "--reach": reach };
    for (const [name, length] of Object.entries(lengths)) el.style.setProperty(name, `${length}px`);
    this.#object = figure.call("hit", tipX + (DEPTH * dx) / reach, tipY + (DEPTH * dy) / reach, true);
    attribute(el, "aria-description", this.#object?.label ?? "");
  }

  #accept() {
    const [figure, invitation] = [this.#figure, this.#invitation];
    if (!invitation) return;
    const { does, target } = invitation;
    // The button is about to disappear.
    (figure.transport.el.hidden ? figure.guide.starter : figure.transport.play).focus({ preventScroll: true });
    if (does && !does.includes("=")) return intervene(figure, does);
    if (does) figure.act({ kind: "set", code: does });
    else if (choicesFor(figure, target).some(({ direct }) => direct)) figure.stage.pick(target);
    else if (this.#object) figure.stage.open(figure.stage.inWindow(this.#object));
    // A change of a slider would only offer its replay.
    if (figure.replay.isOffered && !figure.still) figure.replay.playToResult();
  }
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
