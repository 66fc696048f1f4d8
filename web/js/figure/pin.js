// Measures the parts that stay in view on a phone while the controls scroll. css/figure.css pins them.

/** The height that must remain for the controls, in CSS pixels. With less room, nothing is pinned. */
const CONTROLS_HEIGHT = 180;

/** @param {import("./figure.js").Figure} figure */
export function pinOnPhone({ root, stage, panel, until }) {
  const parts = [stage.pin, stage.tabs.el, panel.headline.el];
  const measure = () => {
    const [pin, views, result] = parts.map((el) => el.offsetHeight);
    root.classList.toggle("pinned", pin - views + result + CONTROLS_HEIGHT <= innerHeight);
    const lengths = { views, result, pinned: pin - views };
    for (const [name, length] of Object.entries(lengths)) root.style.setProperty(`--${name}`, `${length}px`);
  };
  const sizes = new ResizeObserver(measure);
  for (const el of parts) sizes.observe(el);
  until.signal.addEventListener("abort", () => sizes.disconnect());
}
