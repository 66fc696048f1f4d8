// One member of a cluster: a command, and all processes that it starts.

import { spawn } from "node:child_process";
import fs from "node:fs";
import { until } from "./wait.mjs";

export class Member {
  /** The member's region: 0 for A, 1 for B and 2 for C. The cluster assigns it before each scenario. */
  region = 0;
  /** The member on whose side of a partition this endpoint is. Clients have the same field. */
  home = this;
  /** @type {"down" | "running" | "paused"} */
  state = "down";
  /** @type {string[]} The program and its arguments. */
  command = [];
  /** @type {import("node:child_process").ChildProcess | undefined} */
  #child;

  /**
   * @param {string} name
   * @param {string} folder The cluster's folder, which receives the member's data and log.
   */
  constructor(name, folder) {
    this.name = name;
    this.data = `${folder}/${name}`;
    this.log = `${folder}/${name}.log`;
    fs.mkdirSync(this.data, { recursive: true, mode: 0o700 });
  }

  start() {
    const log = fs.openSync(this.log, "a");
    // The kernel kills the server when this process ends, even if this process is killed or the server is paused.
    // The environment is almost empty, because etcd would take settings and proxies from it.
    // On Arm, etcd 3.4 starts only if a variable names the architecture.
    const env = { PATH: process.env.PATH, ...(process.arch === "arm64" && { ETCD_UNSUPPORTED_ARCH: "arm64" }) };
    const options = { stdio: ["ignore", log, log], env, detached: true };
    const child = spawn("setpriv", ["--pdeathsig", "KILL", ...this.command], options);
    fs.closeSync(log);
    this.#child = child;
    this.state = "running";
    child.on("exit", (status, signal) => {
      if (child === this.#child) throw new Error(`a server ended unexpectedly with ${signal ?? status}; see ${this.log}`);
    });
  }

  /** Kills all processes at one instant, and waits until they have released their files and ports. */
  async crash() {
    if (this.state === "down") return;
    // No process may live to react to the end of another.
    this.pause();
    const killed = this.#signal("SIGKILL");
    this.#child = undefined;
    this.state = "down";
    await until("a server to end", async () => killed.every(hasEnded));
  }

  pause() {
    this.#signal("SIGSTOP");
    this.state = "paused";
  }

  resume() {
    this.#signal("SIGCONT");
    this.state = "running";
  }

  /** @type {(program: string, signal: NodeJS.Signals) => void} Signals only the processes of the program with this path. */
  signalProgram(program, signal) {
    this.#signal(signal, (id) => fs.readFileSync(`/proc/${id}/cmdline`, "utf8").startsWith(`${program}\0`));
  }

  /**
   * Signals the command and its descendants, and returns their ids. A process group would miss PostgreSQL's processes.
   * @param {NodeJS.Signals} signal
   * @param {(id: number) => boolean} isTarget
   */
  #signal(signal, isTarget = () => true) {
    const ids = this.#child?.exitCode === null && this.#child.signalCode === null ? [this.#child.pid] : [];
    for (const id of ids) {
      unlessGone(() => isTarget(id) && process.kill(id, signal));
      ids.push(...children(id));
    }
    return ids;
  }

  /** Deletes the data of a member that is down. */
  wipe() {
    fs.rmSync(this.data, { recursive: true });
    fs.mkdirSync(this.data, { mode: 0o700 });
  }

  /** Kills the server and deletes its data, without waiting for the event loop. The log remains. */
  remove() {
    void this.crash();
    fs.rmSync(this.data, { recursive: true, force: true, maxRetries: 5 });
  }

  /** @param {string} inode The inode of a socket. */
  ownsSocket(inode) {
    const folder = `/proc/${this.#child?.pid}/fd`;
    const descriptors = unlessGone(() => fs.readdirSync(folder)) ?? [];
    return descriptors.some((descriptor) => unlessGone(() => fs.readlinkSync(`${folder}/${descriptor}`)) === `socket:[${inode}]`);
  }
}

/** @type {(id: number) => string[]} */
const threads = (id) => (unlessGone(() => fs.readdirSync(`/proc/${id}/task`)) ?? []).map((thread) => `/proc/${id}/task/${thread}`);

/** @type {(id: number) => number[]} */
function children(id) {
  const lists = threads(id).map((thread) => unlessGone(() => fs.readFileSync(`${thread}/children`, "latin1")) ?? "");
  return (lists.join(" ").match(/\d+/g) ?? []).map(Number);
}

/** @param {number} id A zombie has ended, although its parent has not yet collected its status. */
function hasEnded(id) {
  return threads(id).every((thread) => unlessGone(() => /^State:\s+[ZX]/m.test(fs.readFileSync(`${thread}/status`, "latin1"))) ?? true);
}

/**
 * Reads from /proc, where a process or a descriptor can vanish at any time.
 * @template T
 * @param {() => T} read
 */
function unlessGone(read) {
  try {
    return read();
  } catch {
    return undefined;
  }
}
