// Has the service worker registered, which stores pages for offline use. Every page loads this script.

/** The time between two checks whether the page's figure has loaded, in milliseconds. */
const POLL_INTERVAL = 250;

// An embedded figure must not store anything.
if (!new URLSearchParams(location.search).has("embed")) {
  if (document.readyState === "complete") registerWhenLive();
  else addEventListener("load", registerWhenLive);
}

/** Waits for the page's figure, so that the worker's downloads do not delay it. */
function registerWhenLive() {
  if (document.querySelector(".loading")) setTimeout(registerWhenLive, POLL_INTERVAL);
  // Without a service worker, the site still works online.
  else import("./registration.js").then(({ register }) => register()).catch(() => {});
}
