// The script of a story's offline file: the element, with everything that it would load from the site.
// web/standalone.html is the file's template.

// The element asks for scripts as soon as it is defined, so it comes second.
import "./inlined.js";
import "../element/bivalent.js";
