// The page's side of guide.rs. It runs before the page's own scripts.
{
  /** The time for which nothing must have happened before a screenshot, in milliseconds. */
  const REST = 700;
  /** The space between two screenshots, in pixels. */
  const GAP = 8;

  const find = (css) => document.querySelector(`#figure ${css}`);
  let lastBusy = 0;

  /** Returns true if the guide is ready, and the picture has been still for a while. */
  window.guideIsAtRest = () => {
    const isReady = find(".guide-me:not(.reserved)") && find(".play").ariaLabel !== "Pause";
    if (!isReady || find(":is(.poster, .fading, .computing:not([hidden]))")) lastBusy = performance.now();
    return performance.now() - lastBusy > REST;
  };

  /** Goes to the next step, and chooses the first answer to a question. Returns false after the last step. */
  window.continueGuide = () => {
    if (find(".step-row li:last-child [aria-current=step]")) return false;
    (find(".answers:not([hidden]) button") ?? find(".guide-me")).click();
    lastBusy = performance.now();
    return true;
  };

  /** Returns a PNG with the screenshots in rows, each at the size of the window. All pictures are in base64. */
  window.drawGuideSheet = async (screenshots) => {
    const decode = (data) => createImageBitmap(new Blob([Uint8Array.from(atob(data), (it) => it.charCodeAt(0))]));
    const pictures = await Promise.all(screenshots.map(decode));
    const [width, height] = [innerWidth, Math.round((innerWidth * pictures[0].height) / pictures[0].width)];
    const columns = Math.min(pictures.length, width > height ? 2 : 4);
    const sheet = document.createElement("canvas");
    sheet.width = columns * (width + GAP) - GAP;
    sheet.height = Math.ceil(pictures.length / columns) * (height + GAP) - GAP;
    const context = Object.assign(sheet.getContext("2d"), { fillStyle: "gray", imageSmoothingQuality: "high" });
    context.fillRect(0, 0, sheet.width, sheet.height);
    pictures.forEach((picture, at) => {
      context.drawImage(picture, (at % columns) * (width + GAP), Math.floor(at / columns) * (height + GAP), width, height);
    });
    return sheet.toDataURL("image/png").split(",")[1];
  };
}
