// PostgreSQL with Patroni and its default timers. Each machine also runs one member of etcd, which is Patroni's lock
// store. cluster.mjs describes the methods.
//
// A client chooses its server as libpq does for `target_session_attrs`: it takes the first server with the right role,
// and begins with its own machine.

import fs from "node:fs";
import { createRequire } from "node:module";
import { Connections, firstAnswer, Refusal } from "./connections.mjs";
import { Namespaces } from "./namespaces.mjs";
import { until as poll } from "./wait.mjs";

// The driver is in the tool cache, and only `require` follows NODE_PATH.
const require = createRequire(import.meta.url);
const { Client } = require("pg");

/** @typedef {import("./member.mjs").Member} Member */

const [SERVER_PORT, PATRONI_PORT, ETCD_PORT, ETCD_PEER_PORT] = [5432, 8008, 2379, 2380];
/** The SQLSTATE of a write at a standby. */
const READ_ONLY_TRANSACTION = "25006";
/** The milliseconds in which Patroni must make a member follow the primary, before the member gets a new copy. */
const REJOIN_LIMIT = 45_000;
/** The milliseconds in which a resumed Patroni takes a free lock, if it is going to. */
const TAKEOVER_LIMIT = 25_000;
/** Patroni is the only Python program on a member's machine. */
const PYTHON = `${process.env.REAL_PROGRAMS}/python3`;

/** @type {typeof poll} Patroni acts only every few seconds, and its interface is expensive to poll. */
const until = (goal, attempt, limit) => poll(goal, attempt, limit, 700);

const WRITE = "INSERT INTO registers VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET value = $2";
const READ = "SELECT pg_is_in_recovery() AS standby, coalesce((SELECT value FROM registers WHERE name = $1), 0) AS value";

/** @implements {import("./cluster.mjs").Product} */
export default class Postgres {
  static Network = Namespaces;
  static FAILOVER_MS = 35_000;

  /**
   * @param {Namespaces} network
   * @param {import("./cluster.mjs").Settings} settings
   */
  constructor(network, settings) {
    this.network = network;
    this.isSynchronous = settings.synchronous_mode === "on";
    this.isStrict = settings.synchronous_mode_strict === "true";
    // In its synchronous mode, Patroni overwrites the list.
    this.namesStandby = settings.synchronous_standby_names === "one" && !this.isSynchronous;
    this.admin = this.#connections("postgres", "local");
  }

  async start() {
    const { network } = this;
    await network.open([SERVER_PORT, PATRONI_PORT]);
    await network.withoutDelays(async () => {
      for (const member of network.members) {
        member.command = network.command(member, [this.#etcd(member), this.#patroni(member)]);
        member.start();
      }
      const primary = await this.#primary();
      await this.#query(primary, "CREATE TABLE registers (name text PRIMARY KEY, value integer)");
      await this.#query(primary, "CREATE USER client; GRANT SELECT, INSERT, UPDATE ON registers TO client");
      await until("the standbys", async () => (await this.#laggards(primary)).length === 0);
    });
    const [{ server_version: version }] = await this.#query(network.members[0], "SHOW server_version");
    const { patroni } = await (await this.#askPatroni(network.members[0], "patroni")).json();
    return { version, client: `node-postgres ${require("pg/package.json").version}; Patroni ${patroni.version} without a watchdog` };
  }

  /** @param {Member} member */
  #etcd(member) {
    const url = (other, port) => `http://${this.network.address(other)}:${port}`;
    return [
      `${process.env.REAL_PROGRAMS}/etcd`,
      `--name=${member.name}`,
      `--data-dir=${member.data}/etcd`,
      ...["listen", "initial-advertise"].map((kind) => `--${kind}-peer-urls=${url(member, ETCD_PEER_PORT)}`),
      ...["listen", "advertise"].map((kind) => `--${kind}-client-urls=${url(member, ETCD_PORT)}`),
      `--initial-cluster=${this.network.members.map((other) => `${other.name}=${url(other, ETCD_PEER_PORT)}`)}`,
      "--pre-vote=true",
    ];
  }

  /** @param {Member} member */
  #patroni(member) {
    const { network } = this;
    const listen = (port) => ({ listen: `0.0.0.0:${port}`, connect_address: `${network.address(member)}:${port}` });
    // The kernel removes System V memory with the machine, but POSIX memory would stay in /dev/shm.
    const parameters = { unix_socket_directories: "", dynamic_shared_memory_type: "sysv", shared_buffers: "16MB" };
    const configuration = {
      scope: "bivalent",
      name: member.name,
      restapi: listen(PATRONI_PORT),
      etcd3: { hosts: network.members.map((other) => `${network.address(other)}:${ETCD_PORT}`) },
      watchdog: { mode: "off" },
      bootstrap: {
        initdb: ["no-sync", { locale: "C" }, { encoding: "UTF8" }, { "wal-segsize": "1" }],
        dcs: {
          synchronous_mode: this.isSynchronous,
          synchronous_mode_strict: this.isStrict,
          // A commit that waits for a standby keeps its connection, even after its client has left.
          postgresql: { use_pg_rewind: true, parameters: { max_connections: 500 } },
        },
      },
      postgresql: {
        ...listen(SERVER_PORT),
        bin_dir: process.env.REAL_PROGRAMS,
        data_dir: `${member.data}/postgres`,
        pgpass: `${member.data}/pgpass`,
        authentication: { superuser: { username: "postgres" }, replication: { username: "replicator" } },
        pg_hba: ["host all all all trust", "host replication all all trust"],
        basebackup: ["no-sync", { checkpoint: "fast" }],
        parameters,
      },
    };
    // JSON is valid YAML.
    const file = `${member.data}/patroni.yml`;
    fs.writeFileSync(file, JSON.stringify(configuration));
    // Patroni exits if etcd answers but has no majority when it starts. A service manager would start it again.
    const supervisor = ["bash", "--norc", "-c", 'for attempt in {1..30}; do "$@"; done', "supervisor"];
    return [...supervisor, PYTHON, "-I", "-m", "patroni", file];
  }

  async acceptsWrites(member) {
    return !(await this.#isStandby(member)) && (await this.#askPatroni(member, "primary", { method: "HEAD" })).ok;
  }

  store(leader, key, value) {
    return this.#query(leader, WRITE, [key, value]);
  }

  async stored(member, key) {
    return (await this.#query(member, READ, [key]))[0].value;
  }

  /** Patroni rewinds a former primary by itself. A member that still does not follow gets a new copy of the data. */
  repair() {
    return this.network.withoutDelays(async () => {
      await this.#primary();
      if (await this.#allFollow(REJOIN_LIMIT).catch(() => false)) return;
      for (const member of await this.#laggards(await this.#primary())) {
        await member.crash();
        fs.rmSync(`${member.data}/postgres`, { recursive: true, force: true });
        member.start();
      }
      await this.#allFollow();
    });
  }

  /**
   * Only Patroni pauses on A, so etcd keeps its majority when B crashes. B crashes before it has recorded its new timeline
   * in etcd, which is the only thing that a running primary checks before it takes a free lock.
   * @type {(members: Member[], write: () => Promise<unknown>) => Promise<void>}
   */
  async failOverTwice([a, b, c], write) {
    a.signalProgram(PYTHON, "SIGSTOP");
    await poll("the promotion of B", async () => !(await this.#isStandby(b)));
    await write();
    await b.crash();
    await until("the lock of B to expire", async () => {
      const { members: records } = await (await this.#askPatroni(c, "cluster")).json();
      return !records.some(({ name, role }) => name === b.name && role === "leader");
    });
    a.signalProgram(PYTHON, "SIGCONT");
    await until("A to take the lock", () => this.acceptsWrites(a), TAKEOVER_LIMIT).catch(() => false);
    b.start();
    // Patroni alone must reunite the members, or else the repair could be the cause of a lost write.
    await this.network.withoutDelays(() => this.#allFollow());
  }

  /**
   * Makes B the synchronous standby, if the settings ask for one. If Patroni has chosen the standby, that member becomes B.
   * @param {Member[]} members
   */
  async prepare(members) {
    const [primary, ...standbys] = members;
    const synchronous = async () => (await this.#standbys(primary)).find(({ state }) => state === "sync")?.name;
    if (this.namesStandby) {
      // Without quotes, the name "first" would be a keyword.
      const body = JSON.stringify({ postgresql: { parameters: { synchronous_standby_names: `"${standbys[0].name}"` } } });
      await until("the new configuration", async () => (await this.#askPatroni(primary, "config", { method: "PATCH", body })).ok);
      await until("the named standby", async () => (await synchronous()) === standbys[0].name);
    }
    // Patroni promotes a member only if the lock store knows that it is running, and in synchronous mode, that it is the standby.
    const isRecorded = async () => {
      const { members: records } = await (await this.#askPatroni(primary, "cluster")).json();
      const chosen = records.find(({ role }) => role === "sync_standby")?.name;
      const isComplete = records.filter(({ state }) => state === "streaming").length === standbys.length;
      return isComplete && (!this.isSynchronous || (chosen && chosen === (await synchronous())));
    };
    await until("Patroni to record its standbys", isRecorded);
    const chosen = await synchronous();
    return [primary, ...standbys.sort((a, b) => Number(b.name === chosen) - Number(a.name === chosen))];
  }

  async connect(endpoint, settings) {
    const { network } = this;
    const connections = this.#connections("client", settings.synchronous_commit);
    const readsStandby = settings.target_session_attrs === "standby";
    const send = async (own, toStandby, text, values) => {
      const hasRole = async (member) => (await this.#isStandby(member)) === toStandby && member;
      const member = await firstAnswer(network.candidates(endpoint, own), hasRole);
      return network.exchange(endpoint, member, () => connections.use(member, (client) => client.query(text, values)));
    };
    return {
      write: (key, value, own) => send(own, false, WRITE, [key, value]),
      read: async (key, own) => {
        const [{ standby, value }] = (await send(own, readsStandby, READ, [key])).rows;
        if (standby !== readsStandby) throw new Refusal("the server has changed its role");
        return value;
      },
      close: () => connections.close(),
    };
  }

  isRefusal(error) {
    return error instanceof Refusal || error.code === READ_ONLY_TRANSACTION;
  }

  /** Waits for a primary that holds Patroni's lock. */
  #primary() {
    return until("a primary", () => firstAnswer(this.network.members, async (member) => (await this.acceptsWrites(member)) && member));
  }

  /** @param {number} [limit] Waits until both standbys replicate from the primary. */
  #allFollow(limit) {
    return until("the standbys", async () => (await this.#laggards(await this.#primary())).length === 0, limit);
  }

  /** @type {(primary: Member) => Promise<{ name: string, state: string }[]>} */
  #standbys(primary) {
    const follows = "state = 'streaming' AND replay_lsn <= pg_current_wal_lsn()";
    return this.#query(primary, `SELECT application_name AS name, sync_state AS state FROM pg_stat_replication WHERE ${follows}`);
  }

  /** @param {Member} primary Returns the members that do not replicate from the primary. */
  async #laggards(primary) {
    const names = (await this.#standbys(primary)).map(({ name }) => name);
    return this.network.members.filter((member) => member !== primary && !names.includes(member.name));
  }

  /** @type {(member: Member) => Promise<boolean>} */
  async #isStandby(member) {
    return (await this.#query(member, "SELECT pg_is_in_recovery() AS standby"))[0].standby;
  }

  /** @type {(member: Member, text: string, values?: unknown[]) => Promise<any[]>} */
  async #query(member, text, values) {
    return (await this.admin.use(member, (client) => client.query(text, values))).rows;
  }

  /** @type {(member: Member, path: string, options?: RequestInit) => Promise<Response>} */
  #askPatroni(member, path, options) {
    const { host, port } = this.network.forwarded(member, PATRONI_PORT);
    return fetch(`http://${host}:${port}/${path}`, { ...options, signal: AbortSignal.timeout(5000) });
  }

  /** @type {(user: string, synchronousCommit: string) => Connections<import("pg").Client>} */
  #connections(user, synchronousCommit) {
    const logIn = async (socket) => {
      // The driver calls `connect` on its socket, which is connected already.
      const stream = Object.assign(socket, { connect: () => process.nextTick(() => socket.emit("connect")) });
      const client = new Client({ stream, user, database: "postgres", ssl: false, options: `-c synchronous_commit=${synchronousCommit}` });
      // The request in progress receives the same error.
      client.on("error", () => socket.destroy());
      await client.connect();
      return client;
    };
    return new Connections((member) => this.network.forwarded(member, SERVER_PORT), logIn);
  }
}
