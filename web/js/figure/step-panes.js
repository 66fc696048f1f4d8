// Reads and replaces the key `panes` of a link, which a guide's step may set for itself.

const PANES = /[?&]panes=([^&]*)/;

/** @param {string} link @returns {string} the value of the link's key `panes`, or "" */
export const panesOf = (link) => decodeURIComponent(link.match(PANES)?.[1] ?? "");

/**
 * Returns a link with other panes. Its keys may be in another order than a figure writes them.
 * @param {string} link
 * @param {string} panes the new value, or "" for the default panes
 */
export function withPanes(link, panes) {
  const [diagram, query = ""] = link.split("?");
  const pairs = [...query.split("&").filter((pair) => pair && !pair.startsWith("panes=")), ...(panes ? [`panes=${panes}`] : [])];
  return pairs.length ? `${diagram}?${pairs.join("&")}` : diagram;
}
