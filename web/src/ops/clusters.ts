// Which cluster trades which market, and the moves between them, as the Coordinator that serves this page says. Each
// question waits there until there is something new.
import { change } from "../common/changes.ts";
import { type Act, acts, operator } from "./operator.ts";

interface Member {
  node: number;
  rest: string;
}

interface Report {
  cluster: string;
  node: number;
  role: string;
}

export interface Move {
  symbol: string;
  from: string;
  to: string;
  phase: "MOVING" | "NAMED" | "SETTLED";
  calledOff: boolean;
  reason: string;
  /** Why it does not go on. */
  waitsFor: string;
}

interface PartitionMap {
  epoch: number;
  clusters: { cluster: string; nodes: Member[] }[];
  symbols: { symbol: string; cluster: string }[];
}

const PATIENCE_MS = 10_000;
const PAUSE_MS = 1_000; // after a question that was not answered
const WAIT_MS = 2_000; // of the Coordinator, for something new
const MOVES_MS = 500;

class Clusters {
  map: PartitionMap | null = null;
  moves: Move[] = [];
  isAway = false;
  private reports: Report[] = [];
  /** All markets of a cluster move, one after the other. */
  private drained: { from: string; to: string; asked: Set<string> } | null = null;

  start(): void {
    void this.follow("map", "epoch", (body) => {
      this.map = body as PartitionMap;
    });
    void this.follow("nodes", "version", (body) => {
      this.reports = (body as { nodes: Report[] }).nodes;
    });
    void this.lookAtMoves();
  }

  marketsOf(cluster: string): string[] {
    return (this.map?.symbols ?? []).filter((one) => one.cluster === cluster).map(({ symbol }) => symbol);
  }

  roleOf(cluster: string, node: number): string | null {
    return this.reports.find((one) => one.cluster === cluster && one.node === node)?.role ?? null;
  }

  /** The move of a market that is not over yet. */
  moveOf(symbol: string): Move | undefined {
    return this.moves.find((move) => move.symbol === symbol && move.phase !== "SETTLED");
  }

  /** Moves the first market now, and the others while this page is open. */
  drain(from: string, to: string): Act | null {
    const [first] = this.marketsOf(from);
    return first === undefined
      ? null
      : {
          ...acts.move(first, to),
          command: `lockstep admin cluster drain ${from} --to ${to}`,
          done: () => {
            this.drained = { from, to, asked: new Set([first]) };
          },
        };
  }

  private async goOnDraining(): Promise<void> {
    const { drained } = this;
    if (!drained || this.moves.some(({ phase }) => phase !== "SETTLED")) {
      return;
    }
    const next = this.marketsOf(drained.from).find((symbol) => !drained.asked.has(symbol));
    if (next === undefined) {
      this.drained = null;
      return;
    }
    drained.asked.add(next);
    if ((await operator.run(acts.move(next, drained.to))) !== null) {
      this.drained = null; // the audit log says why
    }
  }

  private async lookAtMoves(): Promise<void> {
    const body = await ask("moves", "");
    if (body) {
      this.moves = (body as { moves: Move[] }).moves;
      change("clusters");
      await this.goOnDraining();
    }
    window.setTimeout(() => void this.lookAtMoves(), MOVES_MS);
  }

  private async follow(what: string, version: string, take: (body: unknown) => void): Promise<void> {
    let known = "";
    for (;;) {
      const body = await ask(what, known);
      this.isAway = body === null;
      if (body) {
        known = `?${version}=${(body as Record<string, number>)[version]}&waitMs=${WAIT_MS}`;
        take(body);
      }
      change("clusters");
      if (body === null) {
        await new Promise((done) => setTimeout(done, PAUSE_MS));
      }
    }
  }
}

/** Undefined: nothing is new. Null: no answer. */
async function ask(what: string, query: string): Promise<unknown> {
  try {
    const answer = await fetch(`/coordinator/v1/${what}${query}`, {
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
    if (answer.status === 304) {
      return undefined;
    }
    return answer.ok ? await answer.json() : null;
  } catch {
    return null;
  }
}

export const clusters = new Clusters();
