// Loads the element from a relative `base`. The preprocessor removes these comments and joins the lines.
//
// `base` starts at the book's root, which is `root` as seen from the chapter.
function load(base, root) {
  // mdBook also copies a chapter into print.html and index.html. Its theme defines `path_to_root` there.
  const url = new URL(`${typeof path_to_root === "string" ? path_to_root : root}${base}bivalent.js`, location).href;
  return import(url).catch((cause) => {
    throw new Error(`Cannot load ${url}. Check base in book.toml, which starts at the book's root.`, { cause });
  });
}
