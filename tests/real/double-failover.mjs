// Performs a scenario that the models cannot perform, because its first fault affects a single process:
//
// 1. The leader's failover agent pauses, while its database keeps running.
// 2. The new leader confirms a write as soon as it is promoted, and then crashes.
// 3. The agent resumes after the new leader's lock has expired, and the crashed member restarts with its data.

import { Random } from "./random.mjs";
import { FINAL_LINE, Workload } from "./workload.mjs";

/**
 * Returns one history for each of the `settings`.
 * @param {import("./cluster.mjs").Cluster} cluster
 * @param {{ settings: import("./cluster.mjs").Settings[] }} request
 */
export async function doubleFailover(cluster, { settings }) {
  await cluster.reset();
  const workloads = settings.map((own, index) => new Workload(cluster, own, new Random(`clients ${index}`)));
  const users = await Promise.all(workloads.map((workload) => workload.addUser(cluster.members[1])));
  const write = () => Promise.all(workloads.map((workload, index) => workload.writeOnce(users[index])));
  await cluster.product.failOverTwice(cluster.members, write);
  await Promise.all(workloads.map((workload) => workload.stop()));

  await cluster.recover();
  const leader = await cluster.leaderAmong(cluster.members);
  await Promise.all(workloads.map((workload) => workload.readAll(leader)));
  return { histories: workloads.map(({ history }) => history.events), finalLine: FINAL_LINE };
}
