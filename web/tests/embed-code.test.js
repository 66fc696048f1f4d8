import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { BEFORE_SCRIPT, bookBlock, elementCode } from "../js/write/embed-code.js";

const SCENARIO = { text: "store\nAlice writes 1 at A", run: "store?v=1&view=sequence" };

test("the editor and the mdBook preprocessor write the same styles", () => {
  const file = readFileSync(new URL("../../crates/mdbook/src/before-script.css", import.meta.url), "utf8");
  assert.equal(BEFORE_SCRIPT, file.split("*/").at(-1).replaceAll("\n", ""));
});

test("the element has both images with their sizes", () => {
  const posters = [640, 350].map((width) => ({ svg: `<svg>小明 ${width}</svg>`, width, height: width + 1, alt: 'A "run"' }));
  const code = elementCode(SCENARIO, posters, {});
  assert.match(code, /<source [^>]*width="350" height="351".*<img width="640" height="641"[^>]* alt="A &quot;run&quot;"/);
  const images = [...code.matchAll(/base64,([^"]+)/g)].map(([, data]) => Buffer.from(data, "base64").toString());
  assert.deepEqual(images, [posters[1].svg, posters[0].svg]);
});

test("a caption stays text", () => {
  const choices = { params: "lat", caption: '</div><b>"x" \\ &' };
  const code = elementCode(SCENARIO, [], choices);
  assert.match(code, / params="lat" /);
  assert.ok(code.includes('<div slot="caption">&lt;/div&gt;&lt;b&gt;&quot;x&quot; &#92; &amp;</div>'), code);
  assert.ok(bookBlock(SCENARIO.text, choices).includes(String.raw`caption = "</div><b>\"x\" \\ &"`));
});
