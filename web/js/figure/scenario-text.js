// The link key `scenario`, which holds the text of a scenario. Only a module with the compiler can perform that text.

const KEY = /(?:^|[?&]|&amp;)scenario=/i;

/**
 * Returns true if a link shows the key. The links that a module writes always do.
 * @param {string} link
 */
export const showsText = (link) => KEY.test(link);

/**
 * Returns the name of the module that has a diagram and the compiler.
 * @param {string} diagram the id of a diagram that takes scenarios
 */
export const compilerModule = (diagram) => `${diagram}-scenario`;
