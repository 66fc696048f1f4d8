// A figure as an anywidget module, for Jupyter, marimo and MyST. Hosts copy this file before they load it,
// so its bundle has no static imports. The model's `src` is the full address of a run, which also locates the site.

import { Link } from "../link.js";
import { tr } from "../i18n.js";

/** The same list as in attributes.js. */
const ATTRIBUTES =
  "src against observer titles names ranges goal theme reveal steps clock moment alt language view verdicts params transport actions autoplay controls compact opening bare repeat live-caption no-chart perform".split(
    " ",
  );

const MATHML = "http://www.w3.org/1998/Math/MathML";

/** The attributes of MathML that carry meaning or layout. The mdBook preprocessor keeps the same. */
const MATH_ATTRIBUTES = /^(accent|close|display|linethickness|mathvariant|notation|open|separators|stretchy|width)$/;

/** Shows the figure in `el`, and keeps it in step with the model. Returns a function that removes it. */
function render({ model, el }) {
  const figure = document.createElement("bivalent-figure");
  // JupyterLab captures its shortcuts before they reach the figure, except under this attribute.
  figure.setAttribute("data-lm-suppress-shortcuts", "true");
  // Linked words in MyST name the figure by this id.
  if (model.get("anchor")) figure.setAttribute("id", model.get("anchor"));
  /** The address that the figure last sent to the model. The figure already shows that run. */
  let sent = "";
  const listeners = ATTRIBUTES.map((name) => {
    const update = () => {
      const value = model.get(name);
      if (name === "src") {
        if (value === sent) return;
        // After a change by the reader, the original address must open its run again.
        if (sent && value === figure.getAttribute(name)) figure.removeAttribute(name);
        sent = "";
      }
      // Only `perform` is on by default.
      if (value || (name === "perform" && value === false)) figure.setAttribute(name, value);
      else figure.removeAttribute(name);
    };
    update();
    model.on(`change:${name}`, update);
    return () => model.off?.(`change:${name}`, update);
  });
  const showStory = () => figure.replaceChildren(...parseSteps(model.get("story") ?? ""));
  showStory();
  model.on("change:story", showStory);
  listeners.push(() => model.off?.("change:story", showStory));
  figure.addEventListener("change", ({ detail }) => {
    const address = model.get("src");
    const story = /#story=[^&]*/.exec(address)?.[0] ?? "";
    const { diagram, query } = new Link(detail.link);
    sent = `${siteOf(address)}${Link.of(`${diagram}/`, query)}${story}`;
    save(model, sent);
  });
  el.append(figure);
  define(model.get("src")).catch((error) =>
    el.replaceChildren(tr("This figure could not be loaded: {reason}.", { reason: error.message })),
  );
  return () => {
    figure.remove();
    try {
      for (const remove of listeners) remove();
    } catch {
      // MyST's web theme has a method `off` that always throws.
    }
  };
}

/**
 * Returns the lists of steps in an HTML text. Only their structure, text, emphasis, links, formulas and data attributes are kept.
 * @param {string} html
 */
function parseSteps(html) {
  if (!html) return [];
  const copy = (node) => {
    if (!(node instanceof Element)) return node instanceof Text ? node.data : "";
    if (node.matches("script,style")) return "";
    const isMath = node.namespaceURI === MATHML && /^[a-z-]+$/.test(node.localName);
    const tag = isMath || node.matches("ol,ul,li,p,div,em,i,strong,b,code,a,sup,sub") ? node.localName : "span";
    const el = isMath ? document.createElementNS(MATHML, tag) : document.createElement(tag);
    for (const { name, value } of node.attributes)
      if ((isMath ? MATH_ATTRIBUTES : /^data-[a-z]+$/).test(name)) el.setAttribute(name, value);
    if (node instanceof HTMLAnchorElement && /^(https?|mailto):$/.test(node.protocol)) el.setAttribute("href", node.href);
    el.append(node.matches("br") ? " " : "", ...[...node.childNodes].map(copy));
    return el;
  };
  const lists = new DOMParser().parseFromString(html, "text/html").querySelectorAll("body>ol");
  return [...lists].map((list) => Object.assign(copy(list), { slot: "steps" }));
}

function save(model, address) {
  try {
    model.set("src", address);
    model.save_changes();
  } catch {
    // The model of a static book has no kernel to save to.
  }
}

/** @param {string} address */
const siteOf = (address) => /^(https?:\/\/[^?#]+\/)[a-z0-9-]+\/?(?:[?#]|$)/.exec(address)?.[1] ?? "";

/** @param {string} address */
async function define(address) {
  const site = siteOf(address);
  if (!site) throw new Error(tr("src must be the full address of a run, as shown in the Share dialog"));
  // The address of a translated page has the language's folder after the site's.
  const [, parent] = /^(https?:\/\/.+\/)[a-z]{2,3}(?:-[A-Za-z\d]+)*\/$/.exec(site) ?? [];
  await import(`${site}bivalent.js`).catch((error) => (parent ? import(`${parent}bivalent.js`) : Promise.reject(error)));
}

export default { render };
