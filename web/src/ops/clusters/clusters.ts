// The partition map and the symbol migrations, from the Coordinator that serves this page. Requests for the map and the
// nodes are long polls: the Coordinator holds them until something changes.
import { markChanged } from "../../common/changes.ts";
import type { LoadState } from "../../common/resource.ts";
import { type Action, actions } from "../admin/actions.ts";
import { runAction } from "../admin/run_action.ts";

interface Member {
  node: number;
  rest: string;
}

interface Report {
  cluster: string;
  node: number;
  role: string;
}

export interface Migration {
  symbol: string;
  from: string;
  to: string;
  phase: "MOVING" | "NAMED" | "SETTLED";
  calledOff: boolean;
  reason: string;
  /** What blocks the migration. */
  waitsFor: string;
}

interface PartitionMap {
  epoch: number;
  clusters: { cluster: string; nodes: Member[] }[];
  symbols: { symbol: string; cluster: string }[];
}

type Feed = "map" | "nodes" | "moves";

const TIMEOUT_MS = 15_000;
const RETRY_MS = 1_000; // after a failed request
const LONG_POLL_MS = 2_000; // how long the Coordinator holds a long poll
const MIGRATIONS_POLL_MS = 500;

class Clusters {
  map: PartitionMap | null = null;
  migrations: Migration[] = [];
  states: Record<Feed, LoadState> = { map: "loading", nodes: "loading", moves: "loading" };
  private reports: Report[] = [];
  /** A drain in progress: all markets of a cluster migrate, one at a time. */
  private draining: { from: string; to: string; requested: Set<string> } | null = null;

  start(): void {
    void this.longPoll("map", "epoch", (body) => {
      this.map = body as PartitionMap;
    });
    void this.longPoll("nodes", "version", (body) => {
      this.reports = (body as { nodes: Report[] }).nodes;
    });
    void this.pollMigrations();
  }

  listMarkets(cluster: string): string[] {
    return (this.map?.symbols ?? []).filter((item) => item.cluster === cluster).map(({ symbol }) => symbol);
  }

  findRole(cluster: string, node: number): string | null {
    return this.reports.find((item) => item.cluster === cluster && item.node === node)?.role ?? null;
  }

  /** Returns the market's unfinished migration, if any. */
  findMigration(symbol: string): Migration | undefined {
    return this.migrations.find((migration) => migration.symbol === symbol && migration.phase !== "SETTLED");
  }

  /** Returns an action that migrates the first market. The others follow while this page stays open. */
  drain(from: string, to: string): Action | null {
    const [first] = this.listMarkets(from);
    return first === undefined
      ? null
      : {
          ...actions.migrate(first, to),
          command: `lockstep admin cluster drain ${from} --to ${to}`,
          onSuccess: () => {
            this.draining = { from, to, requested: new Set([first]) };
          },
        };
  }

  private setState(feed: Feed, hasResponded: boolean): void {
    const hasValue = ["ready", "stale"].includes(this.states[feed]);
    this.states[feed] = hasResponded ? "ready" : hasValue ? "stale" : "failed";
    markChanged("clusters");
  }

  private async continueDrain(): Promise<void> {
    const { draining } = this;
    if (!draining || this.migrations.some(({ phase }) => phase !== "SETTLED")) {
      return;
    }
    const next = this.listMarkets(draining.from).find((symbol) => !draining.requested.has(symbol));
    if (next === undefined) {
      this.draining = null;
      return;
    }
    draining.requested.add(next);
    if ((await runAction(actions.migrate(next, draining.to))).length > 0) {
      this.draining = null; // the audit log says why
    }
  }

  private async pollMigrations(): Promise<void> {
    const body = await poll("moves", "");
    this.setState("moves", body !== null);
    if (body) {
      this.migrations = (body as { moves: Migration[] }).moves;
      await this.continueDrain();
    }
    window.setTimeout(() => void this.pollMigrations(), MIGRATIONS_POLL_MS);
  }

  private async longPoll(resource: Feed, version: string, onBody: (body: unknown) => void): Promise<void> {
    let known = "";
    for (;;) {
      const body = await poll(resource, known);
      this.setState(resource, body !== null);
      if (body) {
        known = `?${version}=${(body as Record<string, number>)[version]}&waitMs=${LONG_POLL_MS}`;
        onBody(body);
      }
      if (body === null) {
        await new Promise((onSuccess) => setTimeout(onSuccess, RETRY_MS));
      }
    }
  }
}

/** Returns undefined if nothing has changed, and null if the request failed. */
async function poll(resource: string, query: string): Promise<unknown> {
  try {
    const response = await fetch(`/coordinator/v1/${resource}${query}`, {
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (response.status === 304) {
      return undefined;
    }
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}

export const clusters = new Clusters();
