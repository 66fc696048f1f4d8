// The link key `scenario`, which holds the text of a scenario. Only a module with the compiler can perform that text.

import { Link } from "../link.js";

/**
 * Returns true if a link or a query shows the key. The links that a module writes always do.
 * @param {string} link
 */
export const showsText = (link) => [new Link(link), Link.of("", link)].some((it) => it.has("scenario"));

/**
 * Returns the name of the module that has a diagram and the compiler.
 * @param {string} diagram the id of a diagram that takes scenarios
 */
export const compilerModule = (diagram) => `${diagram}-scenario`;

/**
 * Returns a link that keeps its times. Only an edited link would be performed again, because of its checksum.
 * @param {import("./figure.js").Figure["Player"]} Player
 * @param {string} link
 */
export const withOwnTimes = (Player, link) => (Player.is_edited(link) ? String(new Link(link).without("fp")) : link);
