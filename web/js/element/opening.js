// The attribute `opening`, which shows the run, the moment and the view that the diagram's page opens with.

/** The keys that mark a link as a complete run: the format's version, and compressed settings. */
const COMPLETE_RUN_KEYS = ["v", "z"];

/** @param {string} link */
const pairsOf = (link) => (link.split(/\?(.*)/s)[1] ?? "").split("&").filter(Boolean);

/** @param {string} pair */
const keyIn = (pair) => pair.split("=")[0].toLowerCase();

/**
 * Completes a link with those keys of the opening that it does not set. crates/lessons/src/opening.rs follows the
 * same rule. A complete run leaves out the keys that have their default values, so it stays unchanged.
 * @param {string} link
 * @param {string | undefined} opening the link to the opening of the same diagram
 * @param {boolean} autoplay true if the figure plays by itself, and so starts at the beginning of the run
 */
export function withOpening(link, opening, autoplay) {
  const own = pairsOf(link);
  const keys = own.map(keyIn);
  if (!opening || COMPLETE_RUN_KEYS.some((key) => keys.includes(key))) return link;
  if (autoplay || keys.includes("play")) keys.push("t");
  const added = pairsOf(opening).filter((pair) => !keys.includes(keyIn(pair)));
  return `${link.split("?")[0]}?${[...added, ...own].join("&")}`;
}
