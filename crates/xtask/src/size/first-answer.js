// Stops a page's scripts from making requests after its first answer. It runs before those scripts.
//
// The cut-off is an event in the page, so it does not depend on the machine's speed. A mutation observer sees
// the answer before the next task starts, and adds a content security policy that forbids further requests.
// Earlier requests complete, and a worker that has already started loads its whole module.
//
// A page without an answer has no cut-off, because its imports race with the event `load`.
{
  /** @type {Set<Worker>} the workers that have not yet answered, failed or been terminated */
  const startingWorkers = new Set();
  let isCutOff = false;
  let isLoaded = false;

  /** @param {string} selector @returns {boolean} */
  const has = (selector) => document.querySelector(selector) !== null;

  /** @returns {boolean | null} true if the page shows its first answer, or null if it has none to show */
  const hasAnswer = () => {
    // A diagram's page or the front page
    if (has("body[data-live]")) return has("#figure canvas");
    // `databases/` or `write/`. Neither shows a picture after an error, although it is then no longer busy.
    if (has("#picture[aria-busy]")) return has("#picture canvas[width]") && !has("[aria-busy=true]");
    // `check/` opens with an example.
    if (location.pathname === "/check/") return has("#headline:not([data-tone=waiting])");
    const figures = [...document.querySelectorAll("bivalent-figure")];
    if (figures.length === 0) return null;
    const awaited = figures.filter((figure, index) => index === 0 || figure.getBoundingClientRect().top < innerHeight);
    return awaited.every((figure) => figure.shadowRoot?.querySelector("canvas"));
  };

  /** @returns {void} */
  const cutOffAtAnswer = () => {
    if (isCutOff || !hasAnswer()) return;
    isCutOff = true;
    const policy = document.createElement("meta");
    policy.httpEquiv = "Content-Security-Policy";
    // The policy must allow workers, because it also applies to the imports of one that is still starting.
    policy.content = "script-src 'wasm-unsafe-eval'; connect-src 'none'; worker-src *";
    document.head.append(policy);
  };

  const observer = new MutationObserver(cutOffAtAnswer);
  const changes = { subtree: true, childList: true, attributes: true };
  observer.observe(document, changes);
  const { attachShadow } = Element.prototype;
  /** @param {ShadowRootInit} options @returns {ShadowRoot} */
  Element.prototype.attachShadow = function (options) {
    const root = attachShadow.call(this, options);
    observer.observe(root, changes);
    return root;
  };
  addEventListener("load", () => {
    isLoaded = true;
    // A figure far below the window would wait for the reader to scroll.
    document.querySelector("bivalent-figure")?.start();
  });

  window.Worker = class extends Worker {
    /** @param {ConstructorParameters<typeof Worker>} args */
    constructor(...args) {
      if (isCutOff) throw new Error("no worker may start after the first answer");
      super(...args);
      startingWorkers.add(this);
      // A message with `loaded` only reports progress.
      this.addEventListener("message", ({ data }) => data?.loaded || startingWorkers.delete(this));
      this.addEventListener("error", () => startingWorkers.delete(this));
    }

    /** @returns {void} */
    terminate() {
      startingWorkers.delete(this);
      super.terminate();
    }
  };

  /** @returns {string | null} the event that the measurement must still wait for */
  window.pendingWork = () => {
    if (!isCutOff && hasAnswer() !== null) return "the first answer";
    if (!isLoaded) return "the page to load";
    return startingWorkers.size > 0 ? "a worker's first answer" : null;
  };
}
