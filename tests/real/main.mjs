// Runs one real cluster for the program in crates/analyses/database-answers/examples/real/, which `cargo xtask test --real` starts.
//
// Each line of the standard input is a request in JSON, and gets one line in reply. The first request starts the cluster.
// The servers stop when the input closes, on a signal, and after any error.

import { createInterface } from "node:readline";
import { measure } from "./benchmark.mjs";
import { Cluster } from "./cluster.mjs";
import { doubleFailover } from "./double-failover.mjs";
import { perform } from "./interpreter.mjs";
import { trial } from "./trial.mjs";
import { within } from "./wait.mjs";

const REQUEST_LIMIT = 600_000;

/** @type {Cluster} */
let cluster;

const TASKS = {
  async start(request) {
    cluster = new Cluster((await import(`./${request.product}.mjs`)).default, request);
    return cluster.product.start();
  },
  perform: (request) => perform(cluster, request),
  trial: (request) => trial(cluster, request),
  doubleFailover: (request) => doubleFailover(cluster, request),
  measure: (request) => measure(cluster, request),
};

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

for await (const line of createInterface({ input: process.stdin }).on("close", () => process.exit())) {
  const request = JSON.parse(line);
  const reply = await within(REQUEST_LIMIT, TASKS[request.task](request));
  if (!reply) throw new Error(`the task "${request.task}" did not end within ${REQUEST_LIMIT / 1000} s`);
  console.log(JSON.stringify(reply));
}
