// Comes before the page's own scripts, and is no module, since it is about those.

// Puts their policy in force: not every host sends one. In a sandboxed frame WebKit does not take 'self' for
// the site, so its address goes with it.
if (location.protocol !== "file:")
  document.head.append(
    Object.assign(document.createElement("meta"), {
      httpEquiv: "Content-Security-Policy",
      content: document.currentScript?.dataset.policy?.replaceAll("'self'", `'self' ${location.origin}`),
    }),
  );

// Says why no figure comes where scripts cannot be loaded, or are damaged. Has the service worker check what it
// keeps: the next attempt has anew what was not as it should be.
addEventListener(
  "error",
  ({ target }) => {
    if (target !== window && !(target instanceof HTMLScriptElement)) return;
    try {
      navigator.serviceWorker?.controller?.postMessage("check");
    } catch {
      // A frame of no origin keeps nothing.
    }
    const why =
      location.protocol === "file:"
        ? "This page was opened as a file, and browsers do not load JavaScript modules from files. Serve the site's folder, for example by running `python3 -m http.server` in it, and open the address that the server prints."
        : "The scripts of this page could not be loaded. Try reloading the page.";
    const say = () => {
      const place = document.querySelector(".loading");
      if (place) place.textContent = why;
    };
    if (document.readyState === "loading") addEventListener("DOMContentLoaded", say);
    else say();
  },
  true,
);
