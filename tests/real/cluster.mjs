// Three members of one product on an emulated network.

import fs from "node:fs";
import path from "node:path";
import { Member } from "./member.mjs";
import { Network } from "./network.mjs";
import { until, within } from "./wait.mjs";

/** @typedef {Record<string, string>} Settings The value of each setting, both in the vendor's words. */

/**
 * A client never repeats a request. It may get a new request while an abandoned one still waits.
 * @typedef {object} Client
 * @property {(key: string, value: number, member: Member) => Promise<unknown>} write `member` is the client's present server.
 * @property {(key: string, member: Member) => Promise<number>} read Returns 0 for a key without a value.
 * @property {() => unknown} close
 */

/**
 * The code that depends on the product. Only `connect` uses the emulated network; the other methods reach a member directly.
 * @typedef {object} Product
 * @property {() => Promise<{ version: string, client: string }>} start Starts the members, and forms the cluster.
 * @property {(member: Member) => Promise<boolean>} acceptsWrites Returns true for a leader that is ready.
 * @property {(leader: Member, key: string, value: number) => Promise<unknown>} store Writes a value durably.
 * @property {(member: Member, key: string) => Promise<number>} stored Returns a member's own value.
 * @property {() => Promise<unknown>} [repair] Acts as an operator for members that do not rejoin after the faults have ended.
 * @property {(members: Member[]) => Promise<Member[] | void>} [prepare] Gives A, B and C their roles in the model. It may return another order.
 * @property {(members: Member[], write: () => Promise<unknown>) => Promise<void>} [failOverTwice] Makes the faults of double-failover.mjs.
 * @property {(endpoint: import("./network.mjs").ClientEndpoint, settings: Settings) => Promise<Client>} connect
 * @property {(error: Error) => boolean} isRefusal Returns true if a request has certainly had no effect.
 */

/**
 * The default export of a product's file. `FAILOVER_MS` is the typical time from a fault to a new leader, and `Network`
 * replaces the proxy. The settings of the servers stay the same while the cluster exists.
 * @typedef {(new (network: Network, settings: Settings) => Product) & { FAILOVER_MS?: number, Network?: typeof Network }} Driver
 */

/** Polling costs processor time, so a slow failover is polled less often. */
const POLLS_PER_FAILOVER = 150;

export class Cluster {
  #keys = 0;

  /**
   * @param {Driver} Driver
   * @param {{ folder: string, delays: number[][], settings: Settings }} options The folder receives the members' data and logs.
   */
  constructor(Driver, { folder, delays, settings }) {
    fs.rmSync(folder, { recursive: true, force: true });
    /** The members in the order of their regions. */
    this.members = ["first", "second", "third"].map((name) => new Member(name, path.resolve(folder)));
    this.network = new (Driver.Network ?? Network)([...this.members], delays);
    this.product = new Driver(this.network, settings);
    this.failoverTime = Driver.FAILOVER_MS ?? 12_000;
    process.on("exit", () => this.members.forEach((member) => member.remove()));
  }

  /** Returns a key that has never been used. */
  newKey() {
    return `key-${this.#keys++}`;
  }

  /** @param {Member[]} candidates Returns the first of these members that leads and accepts writes, if there is one. */
  async presentLeader(candidates) {
    const leads = (member) => member.state === "running" && within(1000, this.product.acceptsWrites(member)).catch(() => false);
    return candidates[(await Promise.all(candidates.map(leads))).indexOf(true)];
  }

  /** @type {(candidates: Member[], limit?: number) => Promise<Member>} Waits until one of these members leads and accepts writes. */
  leaderAmong(candidates, limit) {
    return until("a leader", () => this.presentLeader(candidates), limit, this.failoverTime / POLLS_PER_FAILOVER);
  }

  /** @param {string} key Writes 1 to this key, and waits until every member has applied the write and all earlier ones. */
  storeEverywhere(key) {
    return until("a write to reach all members", async () => {
      await this.product.store(await this.leaderAmong(this.members), key, 1);
      return until("replication", async () => (await this.values(key)).every((value) => value === 1), 5000);
    });
  }

  /** @param {string} key */
  values(key) {
    return Promise.all(this.members.map((member) => this.product.stored(member, key)));
  }

  /** Ends all faults, and waits until the members agree. */
  async recover() {
    this.network.heal();
    for (const member of this.members) {
      if (member.state === "paused") member.resume();
      if (member.state === "down") member.start();
    }
    await this.product.repair?.();
    await this.storeEverywhere(this.newKey());
  }

  /** Restores the model's initial state. Regions exist only in the network, so the present leader simply becomes A. */
  async reset() {
    await this.recover();
    const leader = await this.leaderAmong(this.members);
    this.#assignRegions([leader, ...this.members.filter((member) => member !== leader)]);
    this.#assignRegions((await this.product.prepare?.(this.members)) ?? this.members);
  }

  /** @param {Member[]} members */
  #assignRegions(members) {
    this.members = members;
    for (const [region, member] of members.entries()) member.region = region;
  }
}
