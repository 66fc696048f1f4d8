import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { BEFORE_SCRIPT, bookBlock, elementCode } from "../js/write/embed-code.js";

const SITE = new URL("https://example.org/bivalent/");
const SCENARIO = { text: "store\nAlice writes 1 at A", run: "store?v=1&view=sequence" };

test("the editor and the mdBook preprocessor write the same styles", () => {
  const file = readFileSync(new URL("../../crates/mdbook/src/before-script.css", import.meta.url), "utf8");
  assert.equal(BEFORE_SCRIPT, file.split("*/").at(-1).replaceAll("\n", ""));
});

test("the element has both images with their sizes", () => {
  const posters = [640, 350].map((width) => ({ svg: `<svg>小明 ${width}</svg>`, width, height: width + 1, alt: 'A "run"' }));
  const code = elementCode(SITE, SCENARIO, posters, {});
  assert.match(code, /<source [^>]*width="350" height="351".*<img width="640" height="641"[^>]* alt="A &quot;run&quot;"/);
  const images = [...code.matchAll(/base64,([^"]+)/g)].map(([, data]) => Buffer.from(data, "base64").toString());
  assert.deepEqual(images, [posters[1].svg, posters[0].svg]);
});

test("a caption stays text", () => {
  const choices = { params: "lat", caption: '</div><b>"x" \\ &' };
  const code = elementCode(SITE, SCENARIO, [], choices);
  assert.match(code, / params="lat" /);
  assert.ok(code.includes('<div slot="caption">&lt;/div&gt;&lt;b&gt;&quot;x&quot; &#92; &amp;</div>'), code);
  assert.ok(bookBlock(SCENARIO.text, choices).includes(String.raw`caption = "</div><b>\"x\" \\ &"`));
});

test("the element is inside one block that Markdown leaves alone", () => {
  const code = elementCode(SITE, { ...SCENARIO, text: "store\n\nAlice writes 1 at A" }, [], { caption: "One\n\ntwo" });
  const [comment, block] = code.split("-->\n");
  assert.equal(comment, "<!--\nstore\n\nAlice writes 1 at A\n");
  assert.deepEqual(block.split("\n"), [
    "<div>",
    '<script type="module" src="https://example.org/bivalent/bivalent.js"></script>',
    '<bivalent-figure bare live-caption src="store?v=1&amp;view=sequence">',
    '<div slot="caption">One two</div>',
    "</bivalent-figure>",
    "</div>",
  ]);
});
