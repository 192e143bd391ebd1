// Starts a real exchange or cluster on free ports, in a temporary directory, and stops its processes by PID.
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { createHmac } from "node:crypto";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";

export const LOCKSTEP = process.env.LOCKSTEP ?? resolve(import.meta.dirname, "../../build/release/lockstep");

interface DevKey {
  apiKey: string;
  apiSecret: string;
}

type KeyName = "maker" | "taker" | "admin";

const readKey = (directory: string, name: KeyName): DevKey =>
  JSON.parse(readFileSync(join(directory, "dev-keys.json"), "utf8"))[name];

/** Starts a process and waits for the `ready` line that gives its address. */
export async function startProcess(...options: string[]): Promise<{ address: string; child: ChildProcess }> {
  const child = spawn(LOCKSTEP, options, { stdio: ["ignore", "pipe", "inherit"] });
  for await (const line of createInterface({ input: child.stdout })) {
    const found = /^ready http=(\S+)/.exec(line)?.[1];
    if (found) {
      child.stdout.resume();
      return { address: `http://${found}`, child };
    }
  }
  throw new Error(`${options[0]} exited before it was ready`);
}

export class Exchange {
  readonly address: string;
  readonly directory: string;
  readonly children: ChildProcess[];

  private constructor(address: string, child: ChildProcess, directory: string) {
    this.address = address;
    this.children = [child];
    this.directory = directory;
  }

  static async start(...extraOptions: string[]): Promise<Exchange> {
    const directory = mkdtempSync(join(tmpdir(), "lockstep-web-"));
    return Exchange.startAt("127.0.0.1:0", directory, ...extraOptions);
  }

  /** Like `start`, but with the demo's generated trades of the last `days`. */
  static async startWithPast(days: number): Promise<Exchange> {
    const directory = mkdtempSync(join(tmpdir(), "lockstep-web-"));
    execFileSync(LOCKSTEP, ["demo", "history", "--data", directory, "--days", String(days)]);
    return Exchange.startAt("127.0.0.1:0", directory, "--dev-feeds");
  }

  /** Like `start`, but on IPv6 and with a self-signed certificate. */
  static async startSecure(): Promise<Exchange> {
    const directory = mkdtempSync(join(tmpdir(), "lockstep-web-"));
    const [key, certificate] = [join(directory, "key.pem"), join(directory, "certificate.pem")];
    const request = [
      "req",
      "-x509",
      "-newkey",
      "ec",
      "-pkeyopt",
      "ec_paramgen_curve:P-256",
      "-nodes",
      "-days",
      "2",
      "-subj",
      "/CN=localhost",
    ];
    execFileSync("openssl", [...request, "-keyout", key, "-out", certificate], { stdio: "ignore" });
    return Exchange.startAt("[::1]:0", join(directory, "data"), "--tls-cert", certificate, "--tls-key", key);
  }

  private static async startAt(
    listen: string,
    directory: string,
    ...extraOptions: string[]
  ): Promise<Exchange> {
    const options = ["--dev", "--auth", "--data", directory, "--listen", listen, "--sbe", "127.0.0.1:0"];
    const { address, child } = await startProcess("exchange", ...options, ...extraOptions);
    return new Exchange(
      extraOptions.includes("--tls-cert") ? address.replace("http:", "https:") : address,
      child,
      directory,
    );
  }

  /** Returns the address of an edge in front of this exchange, which must have a Coordinator. */
  async startEdge(): Promise<string> {
    const coordinator = new URL(this.address).host;
    const { address, child } = await startProcess(
      "edge",
      "--coordinator",
      coordinator,
      "--listen",
      "127.0.0.1:0",
    );
    this.children.push(child);
    return address;
  }

  /** Starts the bots, which trade BTCUSDT on the maker and taker accounts until `stop`. */
  startBots(): void {
    const options = ["--http", new URL(this.address).host, "--keys", join(this.directory, "dev-keys.json")];
    this.children.push(spawn(LOCKSTEP, ["bots", ...options], { stdio: "ignore" }));
  }

  /** Runs `lockstep admin`. The command is split at spaces, so an argument cannot contain one. */
  admin(command: string): void {
    const options = ["--http", new URL(this.address).host, "--keys", join(this.directory, "dev-keys.json")];
    execFileSync(LOCKSTEP, ["admin", ...options, ...command.split(" ")]);
  }

  /** Lists BTCUSDT.P with an index price of 60,000. Requires --dev-feeds. */
  openContract(): void {
    const http = ["--http", new URL(this.address).host];
    this.admin(
      "symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3 --taker-fee 0.0005",
    );
    this.admin("contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:50:0.004");
    const prices = join(this.directory, "prices.csv");
    writeFileSync(prices, "time,price\n1777636800,60000\n1777736800,60000\n");
    const feeds = [901, 902, 903].flatMap((account) => [
      "--feed",
      join(this.directory, `feed-${account}.json`),
      `file:${prices}`,
    ]);
    this.children.push(
      spawn(LOCKSTEP, ["feeder", ...http, "--symbol", "BTCUSDT.P", ...feeds], { stdio: "ignore" }),
    );
  }

  async stop(): Promise<void> {
    for (const child of this.children.reverse()) {
      await stopProcess(child, "SIGTERM");
    }
    rmSync(this.directory, { recursive: true, force: true });
  }

  key(name: KeyName): DevKey {
    return readKey(this.directory, name);
  }

  /** Sends a signed REST request as another trader or as the operator. */
  as(name: KeyName, method: string, path: string, parameters: Record<string, string>) {
    return signedRequest(this.address, this.key(name), method, path, parameters);
  }
}

export async function signedRequest(
  address: string,
  key: DevKey,
  method: string,
  path: string,
  parameters: Record<string, string>,
) {
  const text = new URLSearchParams({ ...parameters, timestamp: String(Date.now()), recvWindow: "60000" });
  const signature = createHmac("sha256", key.apiSecret).update(text.toString()).digest("hex");
  const response = await fetch(`${address}${path}?${text}&signature=${signature}`, {
    method,
    headers: { "X-MBX-APIKEY": key.apiKey },
  });
  if (!response.ok) {
    throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
  }
  return response.json();
}

const MARKETS = { A: "BTCUSDT", B: "ETHUSDT" };

/** Two exchanges, which are the clusters A and B, and their Coordinator. */
export class Clusters {
  readonly address: string; // the Coordinator's address
  readonly directory = mkdtempSync(join(tmpdir(), "lockstep-web-clusters-"));
  readonly children: ChildProcess[] = [];

  private constructor(port: number) {
    this.address = `http://127.0.0.1:${port}`;
  }

  static async start(extraSettings = ""): Promise<Clusters> {
    const port = await freePorts(5);
    const clusters = new Clusters(port);
    try {
      await clusters.startAll(port, extraSettings);
    } catch (error) {
      await clusters.stop();
      throw error;
    }
    return clusters;
  }

  private async startAll(port: number, extraSettings: string): Promise<void> {
    const keys = join(this.directory, "keys");
    const coordinator = `127.0.0.1:${port}`;
    const nodes: string[] = [];
    for (const [index, [name, symbol]] of Object.entries(MARKETS).entries()) {
      const http = `127.0.0.1:${port + 1 + 2 * index}`;
      const sbe = `127.0.0.1:${port + 2 + 2 * index}`;
      const path = join(this.directory, `${name}.toml`);
      writeFileSync(
        path,
        `[exchange]\nlisten = "${http}"\nsbe = "${sbe}"\ndata = "${this.directory}/${name}"\nkeys = "${keys}"\n` +
          `[coordinator]\nservice = "${coordinator}"\ncluster = "${name}"\n${extraSettings}`,
      );
      await this.run("exchange", "--dev", "--dev-symbols", symbol, "--config", path);
      nodes.push(`${http}/${sbe}`);
    }
    const data = join(this.directory, "coordinator");
    await this.run("coordinator", "--data", data, "--keys", keys, "--listen", coordinator);
    const admin = ["admin", "--http", coordinator, "--keys", join(keys, "dev-keys.json")];
    for (const [index, [name, symbol]] of Object.entries(MARKETS).entries()) {
      execFileSync(LOCKSTEP, [...admin, "cluster", "set", name, nodes[index] as string]);
      execFileSync(LOCKSTEP, [
        ...admin,
        "symbol",
        "place",
        symbol,
        "--id",
        String(index + 1),
        "--cluster",
        name,
      ]);
    }
  }

  private async run(...options: string[]): Promise<void> {
    this.children.push((await startProcess(...options)).child);
  }

  key(name: KeyName): DevKey {
    return readKey(join(this.directory, "keys"), name);
  }

  async stop(): Promise<void> {
    for (const child of this.children.reverse()) {
      await stopProcess(child, "SIGTERM");
    }
    rmSync(this.directory, { recursive: true, force: true });
  }
}

const PORTS_PER_NODE = 10;

/** A three-node cluster. A node that exits by itself restarts, as under systemd; one stopped by `kill` does not. */
export class Cluster {
  readonly addresses: string[] = [];
  private readonly nodes: ChildProcess[] = [];
  private readonly killed = new Set<number>();
  readonly directory = mkdtempSync(join(tmpdir(), "lockstep-web-cluster-"));
  private readonly drivers: string[] = [];

  static async start(extraSettings = ""): Promise<Cluster> {
    const cluster = new Cluster();
    const first = await freePorts(3 * PORTS_PER_NODE);
    const ports = [0, 1, 2].map((id) => first + id * PORTS_PER_NODE);
    const members = ports
      .map(
        (port, id) =>
          `\n[[cluster.members]]\nid = ${id}\nhost = "127.0.0.1"\nport = ${port + 2}\n` +
          `rest = "127.0.0.1:${port}"\nsbe = "127.0.0.1:${port + 1}"\n`,
      )
      .join("");
    ports.forEach((port, id) => {
      const driver = `/dev/shm/lockstep-web-${port}`;
      const settings =
        `[exchange]\nlisten = "127.0.0.1:${port}"\nsbe = "127.0.0.1:${port + 1}"\n` +
        `data = "${cluster.directory}/node${id}"\nkeys = "${cluster.directory}/keys"\n\n` +
        `[cluster]\nmember = ${id}\ndriver_directory = "${driver}"\n${members}\n${extraSettings}`;
      const path = join(cluster.directory, `node${id}.toml`);
      writeFileSync(path, settings);
      cluster.run(id, path);
      cluster.addresses.push(`http://127.0.0.1:${port}`);
      cluster.drivers.push(driver);
    });
    try {
      await cluster.awaitLeader();
      await cluster.awaitRules();
    } catch (cause) {
      const output = cluster.output();
      await cluster.stop();
      throw new Error(`the cluster did not start\n${output}`, { cause });
    }
    return cluster;
  }

  private output(): string {
    return this.addresses
      .map((address, node) => `${address}:\n${readFileSync(join(this.directory, `node${node}.log`), "utf8")}`)
      .join("\n");
  }

  private run(node: number, settings: string): void {
    const log = openSync(join(this.directory, `node${node}.log`), "a");
    const child = spawn(LOCKSTEP, ["node", "--dev", "--dev-feeds", "--config", settings], {
      stdio: ["ignore", log, log],
    });
    closeSync(log);
    child.once("exit", () => this.killed.has(node) || this.run(node, settings));
    this.nodes[node] = child;
  }

  /** A new cluster refuses all features newer than rules 0 until its leader has seen every member. */
  private async awaitRules(): Promise<void> {
    for (const address of this.addresses) {
      await until(async () => {
        const response = await fetch(`${address}/cluster/v1/status`).catch(() => null);
        return response?.ok === true && (await response.json()).rules > 0;
      });
    }
  }

  /** Returns the leader's index, or null. */
  async leader(): Promise<number | null> {
    for (const [node, address] of this.addresses.entries()) {
      const response = await fetch(`${address}/leaderz`).catch(() => null);
      if (response?.ok) {
        return node;
      }
    }
    return null;
  }

  /** Waits for a leader. Even without an election, a stalled leader can briefly lose its lease. */
  async awaitLeader(): Promise<number> {
    let found = -1;
    await until(async () => {
      found = (await this.leader()) ?? -1;
      return found >= 0;
    });
    return found;
  }

  async kill(node: number): Promise<void> {
    this.killed.add(node);
    await stopProcess(this.nodes[node] as ChildProcess, "SIGKILL");
  }

  key(name: KeyName): DevKey {
    return readKey(join(this.directory, "keys"), name);
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((_, node) => this.kill(node)));
    for (const directory of [this.directory, ...this.drivers]) {
      rmSync(directory, { recursive: true, force: true });
    }
  }
}

export function stopProcess(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  return new Promise((done) => {
    if (child.exitCode !== null || child.signalCode !== null) {
      done();
      return;
    }
    child.once("exit", () => done());
    child.kill(signal);
  });
}

/**
 * Returns the first of `count` consecutive free ports. They stay reserved until this process exits.
 * testing/launch/local_port.h explains the range and the reservation.
 */
export async function freePorts(count: number): Promise<number> {
  for (;;) {
    const first = 10_100 + 10 * Math.floor(Math.random() * 2_000);
    const ports = Array.from({ length: count }, (_, index) => first + index);
    const blocks = ports.filter((port) => port % 10 === 0);
    // Probing a port of another test would keep its server from binding.
    if ((await holdsForAll(blocks, reserve)) && (await holdsForAll(ports, isFree))) {
      return first;
    }
  }
}

async function holdsForAll(ports: number[], check: (port: number) => Promise<boolean>): Promise<boolean> {
  return (await Promise.all(ports.map(check))).every(Boolean);
}

function reserve(port: number): Promise<boolean> {
  return new Promise((done) => {
    const server = createServer().unref();
    server.once("error", () => done(false));
    server.listen(`\0lockstep-ports-${port / 10}`.padEnd(108, "-"), () => done(true));
  });
}

function isFree(port: number): Promise<boolean> {
  return new Promise((done) => {
    const server = createServer();
    server.once("error", () => done(false));
    server.listen(port, "127.0.0.1", () => server.close(() => done(true)));
  });
}

export const TIMEOUT_MS = Number(process.env.WAIT_MS ?? 300_000); // the machine may be busy

/** Waits for a change that another process causes. */
export async function until(condition: () => Promise<boolean>): Promise<void> {
  const end = Date.now() + TIMEOUT_MS;
  while (!(await condition())) {
    if (Date.now() > end) {
      throw new Error("timed out waiting for the condition");
    }
    await new Promise((done) => setTimeout(done, 50));
  }
}
