// A network of *machines*, for servers that tell each other their own addresses and so would bypass a proxy.
//
// Each member has its own network namespace. This module routes the IP packets between them: it delays each packet, and
// silently drops those on a cut link. The namespaces have no names and no route to the host's network, and they vanish
// with this process. They need no root, but the user must be allowed to create user namespaces and to open /dev/net/tun.
//
// Clients and administrators reach a server through a forwarded port on loopback, which has neither delays nor faults.
// A client adds both to each request and its reply, with `exchange`.

import { spawn, spawnSync } from "node:child_process";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Refusal } from "./connections.mjs";
import { HOST, Network } from "./network.mjs";

/** @typedef {import("./member.mjs").Member} Member */
/** @typedef {import("./network.mjs").Endpoint} Endpoint */

const HELPER = `${import.meta.dirname}/namespaces.py`;
const IP_HEADER_BYTES = 20;
/** A client retransmits a message on a cut link at this interval, and gives up after this many attempts. */
const [RETRANSMISSION_MS, TRANSMISSIONS] = [200, 25];
/** The user and group `nobody`. PostgreSQL and MySQL refuse to run as root. On the host, this is still the calling user. */
const NOBODY = 65534;
const REQUIREMENTS =
  "these servers run in network namespaces, which need bash, util-linux 2.35 or later (nsenter, setpriv and unshare), " +
  "access to /dev/net/tun, and the right to create user namespaces; on Ubuntu, run as root or set " +
  "kernel.apparmor_restrict_unprivileged_userns=0, and in a container, use --privileged";

export class Namespaces extends Network {
  /** @type {import("node:child_process").ChildProcess} */
  #helper;
  /** @type {Map<Member, { namespace: string, ports: Record<number, number> }>} */
  #machines = new Map();
  /** @type {Map<string, { due: number, packet: Buffer }[]>} The packets in flight on each link, oldest first. */
  #queues = new Map();
  #hasDelays = true;

  /** @param {number[]} ports Creates the machines, and forwards these ports of each. */
  async open(ports) {
    const addresses = this.members.map((member) => this.address(member));
    const command = [`${process.env.REAL_PROGRAMS}/python3`, "-I", HELPER, JSON.stringify({ addresses, ports })];
    this.#helper = spawn("setpriv", ["--pdeathsig", "KILL", ...command], { stdio: ["pipe", "pipe", "inherit", "pipe"], detached: true });
    const report = await text(this.#helper.stdio[3]);
    if (!report) throw new Error(REQUIREMENTS);
    this.#machines = new Map(JSON.parse(report).map((machine, index) => [this.members[index], machine]));
    const [program, ...rest] = this.command(this.members[0], [["true"]]);
    const { status, stderr, error } = spawnSync(program, rest, { encoding: "utf8", timeout: 30_000 });
    if (status !== 0) throw new Error(REQUIREMENTS, { cause: error ?? stderr });
    this.#helper.on("exit", (status, signal) => {
      throw new Error(`the owner of the network namespaces ended unexpectedly with ${signal ?? status}`);
    });
    this.#readPackets();
  }

  /** @param {Member} member Returns the address at which the other machines reach this one. */
  address(member) {
    return `10.0.0.${this.members.indexOf(member) + 1}`;
  }

  /** @type {(member: Member, port: number) => { host: string, port: number }} Returns the forwarded port on loopback. */
  forwarded(member, port) {
    return { host: HOST, port: this.#machines.get(member).ports[port] };
  }

  /**
   * Returns a command that runs programs on a member's machine, until the first of them ends. They have their own
   * namespaces for processes and shared memory, so the kernel removes all that they leave behind.
   * @param {Member} member
   * @param {string[][]} programs
   */
  command(member, programs) {
    const quote = (word) => `'${word.replaceAll("'", "'\\''")}'`;
    const script = `${programs.map((words) => `${words.map(quote).join(" ")} &`).join(" ")} wait -n`;
    return [
      ["nsenter", "--preserve-credentials", `--user=/proc/${this.#helper.pid}/ns/user`, `--net=${this.#machines.get(member).namespace}`],
      ["unshare", `--map-user=${NOBODY}`, `--map-group=${NOBODY}`, "--ipc", "--pid", "--mount-proc", "--kill-child"],
      ["bash", "--norc", "-c", script],
    ].flat();
  }

  /**
   * Returns the members that a client tries in turn: its own, and then the nearest that would pass a health check.
   * @type {(client: Endpoint, own: Member) => Member[]}
   */
  candidates(client, own) {
    const delays = this.delays[own.region];
    const others = this.members.filter((member) => member !== own && member.state === "running" && !this.isCut(client, member));
    return [own, ...others.sort((a, b) => delays[a.region] - delays[b.region])];
  }

  /**
   * Performs a client's request at a member, between the trips of the request and of its reply.
   * @template T
   * @param {Endpoint} client
   * @param {Member} member
   * @param {() => Promise<T>} request
   */
  async exchange(client, member, request) {
    if (!(await this.#travel(client, member))) throw new Refusal("the request did not reach the server");
    const outcome = request();
    await Promise.allSettled([outcome]);
    if (!(await this.#travel(member, client))) throw new Error("the reply did not reach the client");
    return outcome;
  }

  /** @param {() => Promise<unknown>} task Runs a task outside the experiments, such as a repair, on a fast network. */
  async withoutDelays(task) {
    this.#hasDelays = false;
    await task().finally(() => (this.#hasDelays = true));
  }

  /** @type {(from: Endpoint, to: Endpoint) => number} */
  #delay(from, to) {
    return this.#hasDelays ? this.delays[from.region][to.region] : 0;
  }

  /** @type {(from: Endpoint, to: Endpoint) => Promise<boolean>} */
  async #travel(from, to) {
    for (let attempt = 0; attempt < TRANSMISSIONS; attempt++) {
      const [wasCut, delay] = [this.isCut(from, to), this.#delay(from, to)];
      if (delay > 0) await sleep(Math.ceil(delay));
      if (!wasCut && !this.isCut(from, to)) return true;
      await sleep(RETRANSMISSION_MS);
    }
    return false;
  }

  /** An IPv4 header has the packet's length at byte 2, its source at byte 12, and its destination at byte 16. */
  #readPackets() {
    const members = new Map(this.members.map((member) => [this.address(member), member]));
    let bytes = Buffer.alloc(0);
    this.#helper.stdout.on("data", (chunk) => {
      bytes = Buffer.concat([bytes, chunk]);
      while (bytes.length >= IP_HEADER_BYTES && bytes.length >= bytes.readUInt16BE(2)) {
        const packet = bytes.subarray(0, bytes.readUInt16BE(2));
        bytes = bytes.subarray(packet.length);
        const [from, to] = [12, 16].map((start) => members.get(packet.subarray(start, start + 4).join(".")));
        if (from && to && !this.isCut(from, to)) this.#send(from, to, packet);
      }
    });
  }

  /** @type {(from: Member, to: Member, packet: Buffer) => void} */
  #send(from, to, packet) {
    const link = `${from.name} ${to.name}`;
    if (!this.#queues.has(link)) this.#queues.set(link, []);
    const queue = this.#queues.get(link);
    const deliver = () => {
      while (queue.length > 0) {
        const remaining = queue[0].due - performance.now();
        if (remaining > 0) return void setTimeout(deliver, Math.ceil(remaining));
        const { packet } = queue.shift();
        if (!this.isCut(from, to)) this.#helper.stdin.write(packet);
      }
    };
    if (queue.push({ due: performance.now() + this.#delay(from, to), packet }) === 1) deliver();
  }
}
