// The keyboard's route to the objects of a picture that have a menu but no tab stop, such as messages in flight.

import { windowRect } from "./dom.js";
import { menu } from "./menu.js";
import { tr } from "../i18n.js";

/** The most objects in one menu. A last entry leads to the next ones. */
const PAGE_LENGTH = 8;

/** @import { Hit } from "../../types/page.d.ts" */
/** @import { Figure } from "./figure.js" */

/** @param {string} target */
const isMessage = (target) => target.startsWith("m:");

/**
 * Lists those objects in a menu.
 * @param {Figure} figure
 */
export function objects(figure) {
  const found = objectsWithMenus(figure);
  if (found.length) openList(figure, found);
  else figure.status(tr("No message or other object has a menu at this moment."));
}

/**
 * Returns the objects, starting with those on which the reader can intervene.
 * @param {Figure} figure
 * @returns {Hit[]}
 */
function objectsWithMenus(figure) {
  /** @type {[Hit[], Hit[], Hit[]]} */
  const [messages, changeable, others] = [[], [], []];
  for (const { hit, choices } of figure.stage.menus.withoutTabStop()) {
    if (choices.some(({ action }) => action.kind === "intervene")) (isMessage(hit.target) ? messages : changeable).push(hit);
    else others.push(hit);
  }
  return [...messages, ...changeable, ...others];
}

/**
 * @param {Figure} figure
 * @param {Hit[]} objects
 */
function openList(figure, objects) {
  const { stage } = figure;
  const choices = objects.slice(0, PAGE_LENGTH).map((hit) => ({
    // A message's own label does not name its sender and receiver.
    label: (isMessage(hit.target) && figure.call("describe", hit.target)) || hit.label,
    point: () => figure.highlights.set("point", [hit.target]),
    pick: () => stage.open(stage.inWindow(hit)),
  }));
  const rest = objects.slice(PAGE_LENGTH);
  const more = rest.length
    ? [{ label: tr("Show more objects ({number})", { number: rest.length }), pick: () => openList(figure, rest) }]
    : [];
  const closed = () => figure.highlights.set("point", []);
  // The list opens beside the picture if there is room, so that the highlighted object stays visible.
  const { right, top } = windowRect(stage.area);
  menu(figure, { rect: new DOMRect(right, top), title: tr("Objects in the picture"), choices: [...choices, ...more], closed });
}
