// Runs `./dev demo` on free ports, in a temporary directory.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { LOCKSTEP } from "./exchange.ts";

export interface Demo {
  address: string;
  stop(): Promise<void>;
}

/** Returns when the demo has printed its address. */
export async function startDemo(): Promise<Demo> {
  const directory = mkdtempSync(join(tmpdir(), "lockstep-demo-"));
  const settings = {
    DEMO_DATA: directory,
    DEMO_HTTP_PORT: "0",
    DEMO_SBE_PORT: "0",
    DEMO_FIX_ORDER_PORT: "0",
    DEMO_FIX_MARKET_PORT: "0",
    DEMO_SECONDS: "",
  };
  const child = spawn(resolve(import.meta.dirname, "../../dev"), ["demo"], {
    env: { ...process.env, ...settings, LOCKSTEP },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const stop = async () => {
    child.kill();
    await exited;
    rmSync(directory, { recursive: true, force: true });
  };
  for await (const line of createInterface({ input: child.stdout })) {
    const address = /trade in your browser +(\S+)/.exec(line)?.[1];
    if (address) {
      child.stdout.resume();
      return { address, stop };
    }
  }
  await stop();
  throw new Error("the demo exited before it was ready");
}
