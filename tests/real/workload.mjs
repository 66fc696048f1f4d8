// The clients of one choice of settings in a random trial. They read and write throughout, and change servers.
//
// Most writes go to a new key, so that no later write can hide their loss.

import { setTimeout as sleep } from "node:timers/promises";
import { History } from "./history.mjs";
import { until, within } from "./wait.mjs";

/** @typedef {import("./member.mjs").Member} Member */
/** @typedef {{ process: number, endpoint: import("./network.mjs").Endpoint, client: import("./cluster.mjs").Client }} User */

/** The `line` of the reads after recovery. All other requests have line 0. */
export const FINAL_LINE = 1;
/** The number of keys that count as recent. */
const RECENT_KEYS = 4;
/** The milliseconds before a client repeats a failed read. */
const RETRY_PAUSE = 150;
const FINAL_READ_LIMIT = 30_000;

export class Workload {
  /** @type {User[]} */
  #users = [];
  /** @type {Promise<unknown>[]} */
  #activities = [];
  /** @type {number[]} The keys of the confirmed writes, in the order of their confirmations. */
  #confirmed = [];
  #keys = 0;
  #writes = 0;
  #isRunning = true;

  /**
   * @param {import("./cluster.mjs").Cluster} cluster
   * @param {import("./cluster.mjs").Settings} settings
   * @param {import("./random.mjs").Random} random
   */
  constructor(cluster, settings, random) {
    this.cluster = cluster;
    this.settings = settings;
    this.random = random;
    this.prefix = cluster.newKey();
    this.history = new History(cluster.product, Math.max(1500, cluster.failoverTime / 6));
  }

  /** Connects a client, as a running application would have done before any fault. */
  async addUser(/** @type {Member} */ home) {
    const endpoint = this.cluster.network.addClient(home);
    const client = await this.cluster.product.connect(endpoint, this.settings);
    const user = { process: this.#users.length, endpoint, client };
    this.#users.push(user);
    return user;
  }

  /** @type {(user: User, longestPause: number) => void} Keeps a client busy until `stop`. */
  run(user, longestPause) {
    const { random } = this;
    const work = async () => {
      while (this.#isRunning) {
        await sleep(random.between(0, longestPause));
        this.#mayMove(user);
        if (this.#keys > 0 && random.chance(0.5)) await this.#read(user, this.#recentKey());
        else {
          const key = this.#keys > 0 && random.chance(0.1) ? this.#recentKey() : this.#keys++;
          if (await this.#write(user, key)) await this.#readBack(user, key, 3);
        }
      }
    };
    this.#activities.push(work());
  }

  /**
   * Writes once at a member, and returns true if the write is confirmed. After `fault`, the client reads until it gets an answer.
   * @type {(user: User, member: Member, fault: Promise<unknown>) => Promise<boolean>}
   */
  writeBefore(user, member, fault) {
    this.#move(user, member);
    const key = this.#keys++;
    const write = this.#write(user, key);
    this.#activities.push(Promise.all([write, fault]).then(() => this.#readBack(user, key, Infinity)));
    return write;
  }

  /** @param {User} user Writes to a new key, and returns true if the write is confirmed. */
  writeOnce(user) {
    return this.#write(user, this.#keys++);
  }

  async stop() {
    this.#isRunning = false;
    await Promise.all(this.#activities);
    await within(5000, Promise.all(this.#users.map(({ client }) => client.close())));
  }

  /** @param {Member} leader Reads every key at the leader of the recovered cluster. */
  async readAll(leader) {
    for (let key = 0; key < this.#keys; key++) {
      const request = { f: "read", process: this.#users.length, key, value: null, line: FINAL_LINE, region: leader.region };
      const send = () => this.cluster.product.stored(leader, `${this.prefix}-${key}`);
      await until("a final read", () => this.history.record(request, send), FINAL_READ_LIMIT);
    }
  }

  /** Returns a key whose write was confirmed lately, or one whose write began lately and may still be waiting. */
  #recentKey() {
    const begun = Math.floor(this.random.between(Math.max(0, this.#keys - RECENT_KEYS), this.#keys));
    return this.random.chance(0.5) ? begun : (this.random.pick(this.#confirmed.slice(-RECENT_KEYS)) ?? begun);
  }

  /** @type {(user: User, key: number, attempts: number) => Promise<void>} */
  async #readBack(user, key, attempts) {
    for (let attempt = 0; attempt < attempts && this.#isRunning; attempt++) {
      this.#mayMove(user);
      if (await this.#read(user, key)) return;
      await sleep(RETRY_PAUSE);
    }
  }

  /** @param {User} user */
  #mayMove(user) {
    if (this.random.chance(0.4)) this.#move(user, this.random.pick(this.cluster.members));
  }

  /** @type {(user: User, member: Member) => void} */
  #move({ endpoint }, member) {
    this.cluster.network.setHome(endpoint, member);
    endpoint.region = member.region;
  }

  /** @type {(user: User, key: number) => Promise<boolean>} */
  #read({ process, endpoint: { home, region }, client }, key) {
    return this.history.record({ f: "read", process, key, value: null, line: 0, region }, () => client.read(`${this.prefix}-${key}`, home));
  }

  /** @type {(user: User, key: number) => Promise<boolean>} */
  async #write({ process, endpoint: { home, region }, client }, key) {
    const value = ++this.#writes;
    const send = () => client.write(`${this.prefix}-${key}`, value, home);
    const isConfirmed = await this.history.record({ f: "write", process, key, value, line: 0, region }, send);
    if (isConfirmed) this.#confirmed.push(key);
    return isConfirmed;
  }
}
