// A diagram's page inside another site's iframe: `?embed`. The figure fills the frame, reports its natural
// height, and obeys four messages from the parent page. It needs only sandbox="allow-scripts".

import "../element/bivalent.js";
import { Link } from "../link.js";

const THEMES = ["auto", "light", "dark"];

/** The keys that select parts of the figure, as the element's attributes do. */
const PARTS = ["verdicts", "params", "transport", "actions"];

const asked = new Link(location.search);

// `view` is also a key of links. On its own, it only chooses the view in which the whole figure opens.
const selectsView = [...PARTS, "against", "bare"].some((key) => asked.has(key));
const options = [
  "against",
  "alt",
  "autoplay",
  "bare",
  "compact",
  "controls",
  "goal",
  "language",
  "live-caption",
  "moment",
  "no-chart",
  "observer",
  "opening",
  "perform",
  "ranges",
  "repeat",
  "reveal",
  "titles",
  ...PARTS,
  ...(selectsView ? ["view"] : []),
];

const link = Link.of(document.body.dataset.page ?? "", asked.query).without("embed", "theme", ...options);

const figure = document.createElement("bivalent-figure");
const openRun = () => figure.setAttribute("src", `${link}${location.hash}`);
openRun();
addEventListener("hashchange", openRun);
const { language } = document.documentElement.dataset;
if (language) figure.setAttribute("language", language);
// As an attribute, the names also apply to the run of `against`.
for (const name of [...options, "names"]) if (asked.has(name)) figure.setAttribute(name, asked.get(name) ?? "");
setTheme(asked.get("theme"));
document.documentElement.style.setProperty("scrollbar-gutter", "auto");
document.body.replaceChildren(figure);

/** Applies a theme, and ignores any other value. */
function setTheme(theme) {
  if (!THEMES.includes(theme)) return;
  figure.setAttribute("theme", theme);
  if (theme === "auto") delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
}

const COMMANDS = {
  "bivalent:theme": ({ theme }) => setTheme(theme),
  "bivalent:play": () => figure.play(),
  "bivalent:pause": () => figure.pause(),
  "bivalent:seek": ({ seconds }) => Number.isFinite(seconds) && seconds >= 0 && figure.seek(seconds),
};

/** @param {string} selector */
const inside = (selector) => [...(figure.shadowRoot?.querySelectorAll(selector) ?? [])];

/** Fits the figure to the frame, and tells the parent page the height that the figure would otherwise have. */
function fit() {
  const [scroller] = inside(".running");
  const { scrollTop } = scroller;
  figure.style.removeProperty("--bivalent-height");
  const height = figure.offsetHeight;
  // A bare figure is no higher than its picture needs.
  if (!asked.has("bare") || height > innerHeight) figure.style.setProperty("--bivalent-height", "100vh");
  scroller.scrollTop = scrollTop;
  if (height) parent.postMessage({ type: "bivalent:height", height }, "*");
}

if (parent !== window) {
  addEventListener("message", ({ source, data }) => {
    if (source === parent && Object.hasOwn(COMMANDS, data?.type)) COMMANDS[data.type](data);
  });
  fit();
  // The figure keeps the frame's height, so a change of its content shows in the size of its picture.
  const sizes = new ResizeObserver(fit);
  const observe = () => {
    sizes.disconnect();
    for (const el of [figure, ...inside(".stand,.running>*,.area,.runs")]) sizes.observe(el);
  };
  observe();
  figure.addEventListener("ready", observe);
  addEventListener("resize", fit);
  // The height that a sketch needs is a property of the root.
  new MutationObserver(fit).observe(inside(".root")[0], { attributeFilter: ["style"] });
}
