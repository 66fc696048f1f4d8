// The page's side of tests/examples/bench_pages.rs. It runs before the page's own scripts.
{
  /** The time at which a picture was first painted, and the time of the latest painting. */
  const painted = { first: 0, last: 0 };
  const { fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillText = function (...args) {
    if (this.canvas.matches(".area > canvas")) {
      painted.last = performance.now();
      painted.first ||= painted.last;
    }
    return fillText.apply(this, args);
  };

  /** The script time of each frame, by the frame's timestamp. */
  const frames = new Map();
  const request = requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) =>
    request((time) => {
      const start = performance.now();
      callback(time);
      frames.set(time, (frames.get(time) ?? 0) + performance.now() - start);
    });

  const sleep = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

  /** Waits until the page has painted its picture and has had no frame for a while. */
  const settled = async () => {
    for (let count = -1; !painted.first || count !== frames.size; await sleep(400)) count = frames.size;
  };

  const loadTimes = async () => {
    const firstPaint = () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime;
    while (!painted.first || !firstPaint()) await sleep(100);
    const poster = performance.getEntriesByType("resource").find(({ name }) => /poster(-narrow)?\.svg/.test(name));
    const picture = Math.min(poster?.responseEnd ?? Infinity, painted.first);
    return { "first picture": Math.max(firstPaint(), picture), live: painted.first };
  };

  const frameTimes = async () => {
    await settled();
    frames.clear();
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: " ", bubbles: true }));
    await Promise.race([sleep(3000), settled()]);
    return [...frames.values()];
  };

  const visible = (css) => [...document.querySelectorAll(`.side > .controls .row:not([hidden]) ${css}`)];

  /** Drags each visible slider to ten positions in its range, and then returns it to where it was. */
  const sliderTimes = async () => {
    await settled();
    const times = [];
    for (const slider of visible("[type=range]")) {
      const before = slider.value;
      for (let position = 0.05; position < 1; position += 0.1) {
        // By now, the workers are computing the curves of the previous position.
        await sleep(150);
        slider.value = Number(slider.min) + position * (slider.max - slider.min);
        // The page applies the value in the next frame. A painting before that shows the old run.
        const nextFrame = new Promise((done) => request(() => done(performance.now())));
        const start = performance.now();
        slider.dispatchEvent(new Event("input", { bubbles: true }));
        const applied = await nextFrame;
        do await sleep(0);
        while (painted.last <= applied);
        times.push(painted.last - start);
      }
      slider.value = before;
      slider.dispatchEvent(new Event("input", { bubbles: true }));
    }
    return times;
  };

  /** Moves the last slider to two fifths of its range, and returns the times to its coarse and to its final chart. */
  const curveTimes = async () => {
    await settled();
    const until = async (test) => {
      while (!test([...document.querySelectorAll(".runs-chart")].map((curve) => curve.dataset.progress))) await sleep(10);
      return performance.now();
    };
    const slider = visible("[type=range]").at(-1);
    slider.value = Number(slider.min) + 0.4 * (slider.max - slider.min);
    const start = performance.now();
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    await until((all) => all.includes("pending"));
    const coarse = await until((all) => !all.includes("pending"));
    const final = await until((all) => all.every((progress) => progress === "final"));
    return { "coarse curves": coarse - start, "final curves": final - start };
  };

  window.bench = { loadTimes, frameTimes, sliderTimes, curveTimes };
}
