// Measures the parts that stay in view on a phone while the controls scroll. css/diagram-page.css pins them.

/** The height that must remain for the controls, in CSS pixels: two sliders. With less room, nothing is pinned. */
const CONTROLS_HEIGHT = 140;

/** The width below which a figure has a phone's layout, in CSS pixels. The style sheets have it too. */
const NARROW = 620;

/** @param {import("./figure.js").Figure} figure */
export function pinOnPhone({ root, stage, panel, until }) {
  const { el: headline, summary } = panel.headline;
  const parts = [stage.pin, stage.tabs.el, headline];
  const measure = () => {
    const [pin, views, result] = parts.map((el) => el.offsetHeight);
    root.classList.toggle("pinned", pin - views + result + CONTROLS_HEIGHT <= innerHeight);
    const lengths = { views, result, pinned: pin - views };
    for (const [name, length] of Object.entries(lengths)) root.style.setProperty(`--${name}`, `${length}px`);
  };
  // On a phone, the result's sentence follows the controls, which leaves the first screen to the picture and Play.
  const placeSummary = () => {
    const isNarrow = root.offsetWidth < NARROW;
    if (isNarrow !== stage.pin.contains(summary)) return;
    if (isNarrow) stage.deeds.before(summary);
    else stage.pin.append(summary);
  };
  placeSummary();
  const sizes = new ResizeObserver(measure);
  for (const el of parts) sizes.observe(el);
  for (const listener of [placeSummary, measure]) addEventListener("resize", listener, until);
  until.signal.addEventListener("abort", () => sizes.disconnect());
}
