// Replaces keys of a link. `Link::query_with` in crates/base/params/src/link.rs follows the same rule, and
// tests/links.json has the cases that both must pass.

/**
 * Decodes a part of a query as browsers do, so that an invalid escape is no error.
 * @param {string} text
 */
export const decoded = (text) => new URLSearchParams(`k=${text.replace(/&/g, "%26")}`).get("k") ?? "";

/**
 * Returns the key of a `key=value` pair, in the form in which keys are compared.
 * @param {string} pair
 */
export const keyIn = (pair) =>
  decoded(pair.split("=")[0])
    .replace(/^(?:amp;)+|\s/g, "")
    .toLowerCase();

/** @param {string} link */
export const queryOf = (link) => link.split(/\?(.*)/s)[1] ?? "";

/**
 * Returns the link in which the pairs of `overrides` replace those with the same keys.
 * @param {string} link
 * @param {string} overrides
 */
export function overridden(link, overrides) {
  const replaced = ["fp", ...overrides.split("&").map(keyIn)];
  // Other interventions are no longer those of the link's scenario and notes.
  if (replaced.includes("ev")) replaced.push("scenario", "notes");
  const kept = queryOf(link)
    .split("&")
    .filter((pair) => !replaced.includes(keyIn(pair)));
  return `${link.split("?")[0]}?${[...kept, overrides.replace(/^&+/, "")].filter(Boolean).join("&")}`;
}
