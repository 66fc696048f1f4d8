// Finds the sliders that are worth offering to the readers of a scenario, by moving each to its ends in a worker.

import { hasSlider, isShown, writeRaw } from "../figure/parameters.js";
import { compilerModule } from "../figure/scenario-text.js";
import { Link } from "../link.js";
import { Job } from "../workers/job.js";
import { loadModule } from "./compiler-module.js";

/** @import { Parameter } from "../../types/page.d.ts" */

/** The settings that follow from a scenario's statements. */
const FROM_STATEMENTS = ["len", "clients"];

/** The sliders that suit most scenarios. They are offered first. */
const LATENCIES = ["lat", "scale"];

/** The number of events to compute in one call. */
const SLICE = 5000;

/**
 * Returns the parameters whose sliders a figure would show, with their raw values, and the index of the view `sequence`.
 * @param {string} run
 */
async function readSettings(run) {
  const player = new (await loadModule(new Link(run).diagram)).Player(run);
  const [{ specs, views }, values] = [player.schema(), player.values()];
  player.free();
  const texts = Object.fromEntries(specs.map(({ id }, at) => [id, values[at].text]));
  const sliders = specs
    .map((spec, at) => ({ spec, ...values[at] }))
    .filter(({ spec, idle }) => hasSlider(spec) && !idle && isShown(spec, texts) && !FROM_STATEMENTS.includes(spec.id))
    .sort((a, b) => Number(LATENCIES.includes(b.spec.id)) - Number(LATENCIES.includes(a.spec.id)));
  return { sliders, view: views.findIndex(({ id }) => id === "sequence") };
}

/**
 * Yields each parameter whose slider changes the times of the scenario's visible events. Without workers, it yields every
 * slider that the settings do not rule out.
 * @param {string} run a link. Unless it carries the scenario's text, it has no such sliders.
 * @param {AbortSignal} closed ends the search
 * @returns {AsyncGenerator<Parameter>}
 */
export async function* effectiveSliders(run, closed) {
  const link = new Link(run);
  if (!link.get("scenario")) return;
  const { sliders, view } = await readSettings(run);
  if (closed.aborted) return;
  const job = new Job(["Player", compilerModule(link.diagram)], run);
  closed.addEventListener("abort", () => job.end());
  /** @param {Parameter} spec @param {number} raw */
  const eventsAt = async (spec, raw) => {
    job.open(run);
    await job.ask("set", spec.id, writeRaw(spec, raw));
    while (await job.ask("work_on_run", SLICE));
    await job.ask("frame", 1, 1, 1, view);
    return String((await job.ask("cycle")).pace);
  };
  /** @param {Parameter} spec @param {number} raw */
  const hasEffect = async (spec, raw) => {
    const original = await eventsAt(spec, raw);
    for (const end of [spec.max, spec.min]) if (end !== raw && (await eventsAt(spec, end)) !== original) return true;
    return false;
  };
  for (const { spec, raw } of sliders) if (await hasEffect(spec, raw).catch(() => !closed.aborted)) yield spec;
  job.end();
}
