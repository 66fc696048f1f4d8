// Opens the chapter's folds for links, search results and print. The mdBook and the site's pages run this script.
//
// Recent browsers open a fold by themselves for a link to its content, but not all supported ones do.

{
  /** The key of the folds that were open when the reader left this page. */
  const KEY = `bivalent-folds:${location.pathname}`;
  const folds = [...document.querySelectorAll("details")];

  /**
   * Opens the fold that an anchor lies in. Returns the anchor's element if that fold was closed.
   * @param {string} hash
   */
  const reveal = (hash) => {
    const target = document.getElementById(hash.slice(1));
    const fold = target?.closest("details");
    if (!fold || fold.open) return null;
    fold.open = true;
    return target;
  };
  const followAddress = () => reveal(location.hash)?.scrollIntoView();

  // A reload and the Back button restore the scroll position, which is right only if the same folds are open.
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const isReturn = ["reload", "back_forward"].includes(navigation?.type);
  let wereOpen = "";
  try {
    const storage = sessionStorage;
    if (isReturn) wereOpen = storage.getItem(KEY) ?? "";
    addEventListener("pagehide", () => storage.setItem(KEY, folds.map((fold) => Number(fold.open)).join("")));
  } catch {
    // The browser refuses storage, so the folds start closed.
  }
  // mdBook marks the words that the reader has searched for.
  folds.forEach((fold, index) => (fold.open ||= wereOpen[index] === "1" || Boolean(fold.querySelector("mark"))));
  if (!wereOpen) followAddress();

  addEventListener("hashchange", followAddress);
  // A link to the present address causes no `hashchange`.
  addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest("a") : null;
    if (link?.pathname === location.pathname) reveal(link.hash);
  });

  // While the browser fetches the images for print, a figure that came into view would start, and be printed half drawn.
  // The style sheets therefore keep the contents of a fold with this class off the screen.
  const PRINT_ONLY = "print-only";
  addEventListener("beforeprint", () => {
    for (const fold of folds) {
      if (!fold.open) fold.classList.add(PRINT_ONLY);
      fold.open = true;
    }
  });
  addEventListener("afterprint", () => {
    for (const fold of folds) {
      if (fold.classList.contains(PRINT_ONLY)) fold.open = false;
      fold.classList.remove(PRINT_ONLY);
    }
  });
}
