// Access to the parts of the page's template, crates/site/templates/check.html.

import { h } from "../figure/shell.js";

/**
 * @param {string} id
 * @returns {any} the element with that id
 */
export const part = (id) => document.getElementById(id);

/** @param {number} number */
export const count = (number) => number.toLocaleString("en");

/** @param {number} bytes */
export const megabytes = (bytes) => `${(bytes / 1e6).toFixed(1)} MB`;

/**
 * Builds a table.
 * @param {import("../../types/page.d.ts").TextAlternative} table
 * @returns {HTMLTableElement}
 */
export function tableOf({ caption, head, rows }) {
  const header = h("tr", {}, ...head.map((name) => h("th", { scope: "col" }, name)));
  const body = rows.map((cells) => h("tr", {}, ...cells.map((cell) => h("td", {}, cell))));
  return h("table", {}, caption ? h("caption", {}, caption) : null, h("thead", {}, header), h("tbody", {}, ...body));
}
