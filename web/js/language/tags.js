// Matches language tags.

/** Returns a tag's language with its likely script, as CLDR gives it: "zh-Hans" for "zh-CN". @param {string} tag */
function writtenForm(tag) {
  try {
    const { language, script } = new Intl.Locale(tag).maximize();
    return `${language}-${script}`;
  } catch {
    return tag.toLowerCase();
  }
}

/**
 * Returns the tag among `known` that equals `tag`, or else the first with the same language and script, or else "".
 * @param {string} tag
 * @param {string[]} known
 */
export const matchingTag = (tag, known) =>
  known.find((one) => one.toLowerCase() === tag.toLowerCase()) ?? known.find((one) => writtenForm(one) === writtenForm(tag)) ?? "";
