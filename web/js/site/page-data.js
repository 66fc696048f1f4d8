// Fetches the data files that are translated with the page.

import { asset } from "./addresses.js";

/**
 * Fetches a file in the language of the page, or else in English.
 * @param {string} path
 * @returns {Promise<Response>}
 */
export async function fetchPageData(path) {
  const { language } = document.documentElement.dataset;
  const response = language ? await fetch(asset(`${language}/${path}`)).catch(() => null) : null;
  return response?.ok ? response : fetch(asset(path));
}
