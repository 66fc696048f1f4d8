// Opens every fold of the chapter, and scrolls to each figure in turn until it is live.
// It runs before the page's scripts.
{
  /** @type {string | null} */
  let pending = "the page to load";

  addEventListener("load", async () => {
    for (const fold of document.querySelectorAll("main details")) fold.open = true;
    for (const element of document.querySelectorAll("bivalent-figure")) {
      if (!element.checkVisibility()) continue;
      pending = `the figure ${element.getAttribute("src")}`;
      do {
        element.scrollIntoView();
        await new Promise(requestAnimationFrame);
      } while (!element.figure?.player || element.figure.working || element.shadowRoot.querySelector(".held"));
    }
    pending = null;
  });

  /** @returns {string | null} the event that the measurement must still wait for */
  window.pendingWork = () => pending;
}
