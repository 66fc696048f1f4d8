import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { readSteps } from "../../static/myst.mjs";

const { cases } = JSON.parse(readFileSync(new URL("../../tests/steps.json", import.meta.url), "utf8"));

/** MyST itself decodes these entities for the plugin. The host tests check that. */
const lookup = (entity) => ({ "&mdash;": "—", "&eacute;": "é" })[entity] ?? entity;

/** The plugin passes a time to the command as text. */
const microseconds = (time) => parseFloat(time) * { s: 1e6, ms: 1e3, us: 1, min: 60e6 }[/[a-z]+$/.exec(time)[0]];

for (const { name, html, steps, error } of cases)
  test(`the MyST plugin reads the steps: ${name}`, () => {
    if (error) return assert.throws(() => readSteps(html, lookup), { message: new RegExp(error) });
    const found = readSteps(html, lookup).map(({ time, ...step }) => ({ ...step, at: microseconds(time), imageAlt: undefined }));
    assert.deepEqual(JSON.parse(JSON.stringify(found)), steps);
  });
