// A figure as an anywidget module, for Jupyter, marimo and MyST. Hosts copy this file elsewhere before
// they load it, so it imports nothing: the model's `src` is the whole address of a run, and names the site.

const ATTRIBUTES = [
  "src",
  "against",
  "theme",
  "autoplay",
  "controls",
  "reveal",
  "view",
  "verdicts",
  "params",
  "transport",
  "actions",
  "clock",
];

/** Shows the figure in `el` and follows the model; returns what ends it. */
function render({ model, el }) {
  const figure = document.createElement("bivalent-figure");
  const follow = (name) => {
    const put = () => (model.get(name) ? figure.setAttribute(name, model.get(name)) : figure.removeAttribute(name));
    put();
    model.on(`change:${name}`, put);
  };
  ATTRIBUTES.forEach(follow);
  el.append(figure);
  define(model.get("src")).catch((error) => (figure.textContent = `This figure could not be loaded: ${error.message}.`));
  return () => figure.remove();
}

async function define(address) {
  const [, site] = /^(https?:\/\/[^?#]+\/)[a-z0-9-]+\/?(?:[?#]|$)/.exec(address) ?? [];
  if (!site) throw new Error("src must be the full address of a run, as shown in the Share dialog");
  await import(`${site}bivalent.js`);
}

export default { render };
