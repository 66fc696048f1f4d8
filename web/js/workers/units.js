// What a figure measures beside its run, made in workers unit by unit. Whoever runs a unit, its result is the same: the
// page's own thread goes on meanwhile, and alone where no worker can start. Workers load the figure's module, which the browser has.

import { Job } from "./job.js";
import { clamp } from "../figure/shell.js";

/** Workers at most, and how long a batch of units is to take, in milliseconds. */
const WORKERS = 4;
const BATCH = 100;

const NOTHING = new Float32Array();

/** Has workers run what is left of a figure's units. Resolves to false if no worker could start. */
export async function units(figure) {
  const workers = clamp(navigator.hardwareConcurrency ?? 1, 1, WORKERS);
  const link = figure.plain;
  const jobs = Array.from({ length: workers }, () => new Job(["Player", figure.module], link));
  const ended = await Promise.allSettled(jobs.map((job) => help(figure, job, link)));
  for (const job of jobs) job.end();
  return ended.some(({ status }) => status === "fulfilled");
}

/** One worker's part; its player has opened `link`. */
async function help(figure, job, link) {
  let results = NOTHING;
  for (let count = 1; ;) {
    const units = figure.call("share", results, count);
    if (!units?.length) return;
    if (figure.plain !== link) job.open((link = figure.plain));
    const began = performance.now();
    results = await job.ask("run_units", units);
    // The reader may have changed the figure meanwhile: those units have their turn again.
    if (figure.plain !== link) results = NOTHING;
    count = clamp(Math.round((count * BATCH) / (performance.now() - began || 1)), 1, 2 * count);
  }
}
