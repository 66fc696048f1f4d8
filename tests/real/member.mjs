// One server process of a cluster.

import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";

export class Member {
  /** The member's region: 0 for A, 1 for B and 2 for C. The cluster assigns it before each scenario. */
  region = 0;
  /** The member on whose side of a partition this endpoint is. Clients have the same field. */
  home = this;
  /** @type {"down" | "running" | "paused"} */
  state = "down";
  /** @type {string[]} The program and its arguments. */
  command = [];
  /** @type {import("node:child_process").ChildProcess} */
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
    this.#child = spawn("setpriv", ["--pdeathsig", "KILL", ...this.command], options);
    fs.closeSync(log);
    this.state = "running";
    this.#child.on("exit", (status, signal) => {
      if (this.state !== "down") throw new Error(`a server ended unexpectedly with ${signal ?? status}; see ${this.log}`);
    });
  }

  async crash() {
    if (this.state === "down") return;
    this.state = "down";
    if (this.#child.kill("SIGKILL")) await once(this.#child, "exit");
  }

  pause() {
    this.#child.kill("SIGSTOP");
    this.state = "paused";
  }

  resume() {
    this.#child.kill("SIGCONT");
    this.state = "running";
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
