// Loads the element from a relative `base`. The preprocessor removes these comments and joins the lines.
//
// `base` starts at the book's root, which is `root` as seen from the chapter. If no site is there, `base`
// starts at the chapter, as in version 0.1.0. The chapter's links to the site are then corrected.
async function load(base, root) {
  // mdBook also copies a chapter into print.html and index.html. Its theme defines `path_to_root` there.
  const fromRoot = new URL((typeof path_to_root === "string" ? path_to_root : root) + base, location).href;
  const fromChapter = new URL(base, location).href;
  try {
    await import(`${fromRoot}bivalent.js`);
  } catch {
    await import(`${fromChapter}bivalent.js`);
    for (const link of document.querySelectorAll("a[href]")) {
      if (link.href.startsWith?.(fromRoot)) link.href = fromChapter + link.href.slice(fromRoot.length);
    }
  }
}
