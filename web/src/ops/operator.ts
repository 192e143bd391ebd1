// What operators do. Each act is a request of docs/admin.md or docs/operations.md, signed in the browser with the
// operator's key, as `lockstep admin` and `lockstep cluster` do. The exchange writes it to its audit log first.
import { change } from "../common/changes.ts";
import { type Key, type Parameters, signerOf } from "../common/sign.ts";
import { nodes } from "./nodes.ts";
import { type Identity, type Reply, sendSigned } from "./signed_request.ts";

export interface Act {
  /** The same on the command line. */
  command: string;
  method: "DELETE" | "POST" | "PUT";
  path: string;
  parameters: Parameters;
  /** The user must type this word before the act is sent. */
  typed?: string;
  /** Called when the exchange has done it. */
  done?: () => void;
}

export interface AuditLine {
  number: number;
  time: string;
  kind: string;
  act?: string;
  parameters?: Record<string, string>;
  account?: number;
  intent?: number;
  code?: number;
  reason?: string;
}

export interface MarketState {
  symbol: string;
  status: string;
}

const PLACE = "operator"; // in sessionStorage
const REFRESH_MS = 2_000;

export const acts = {
  market: (symbol: string, status: "TRADING" | "CANCEL_ONLY" | "HALT"): Act => ({
    command: `lockstep admin ${{ TRADING: "resume", CANCEL_ONLY: "cancel-only", HALT: "halt" }[status]} --symbol ${symbol}`,
    method: "PUT",
    path: "/admin/v1/symbol/status",
    parameters: { symbol, status },
  }),
  haltAll: (): Act => ({
    command: "lockstep admin halt --all",
    method: "PUT",
    path: "/admin/v1/symbol/status",
    parameters: { all: true, status: "HALT" },
    typed: "HALT",
  }),
  resumeAll: (): Act => ({
    command: "lockstep admin resume --all",
    method: "PUT",
    path: "/admin/v1/symbol/status",
    parameters: { all: true, from: "HALT", status: "TRADING" },
  }),
  stepDown: (): Act => cluster("step-down"),
  snapshot: (): Act => cluster("snapshot"),
  move: (symbol: string, to: string): Act => ({
    command: `lockstep admin symbol move ${symbol} --to ${to}`,
    method: "POST",
    path: "/coordinator/v1/move",
    parameters: { symbol, to },
  }),
  stay: (symbol: string): Act => ({
    command: `lockstep admin symbol stay ${symbol}`,
    method: "DELETE",
    path: "/coordinator/v1/move",
    parameters: { symbol },
  }),
  /** Only nodes that run with --dev take it. */
  crash: (): Act => cluster("crash"),
};

function cluster(name: string): Act {
  return { command: `lockstep cluster ${name}`, method: "POST", path: `/cluster/v1/${name}`, parameters: {} };
}

class Operator {
  identity: Identity | null = null;
  refusal: string | null = null;
  /** The page's own server answers, and has no markets. */
  isAtCoordinator = false;
  markets: MarketState[] = [];
  audit: AuditLine[] = [];
  private timer = 0;

  /** Keeps the key for this tab if the exchange takes it. */
  async logIn(key: Key): Promise<void> {
    this.identity = { apiKey: key.apiKey, sign: await signerOf(key) };
    const reply = await this.ask("GET", "/admin/v1/audit", { limit: 1 });
    if (!reply.ok) {
      this.refusal = reply.text;
      this.logOut();
      return;
    }
    this.refusal = null;
    sessionStorage.setItem(PLACE, JSON.stringify(key));
    await this.refresh();
  }

  async logInAgain(): Promise<void> {
    const kept = sessionStorage.getItem(PLACE);
    if (kept) {
      await this.logIn(JSON.parse(kept) as Key);
    }
  }

  logOut(): void {
    window.clearTimeout(this.timer);
    sessionStorage.removeItem(PLACE);
    this.identity = null;
    this.markets = [];
    this.audit = [];
    change("operator");
  }

  /** Returns why it was refused, or null. */
  async run(act: Act): Promise<string | null> {
    const reply = await this.ask(act.method, act.path, act.parameters);
    if (reply.ok) {
      act.done?.();
    }
    await this.refresh();
    return reply.ok ? null : reply.text;
  }

  /** Asks the Coordinator; or the node that takes orders, which alone answers questions about the market. */
  private async ask(method: string, path: string, parameters: Parameters): Promise<Reply> {
    const node = this.isAtCoordinator
      ? { address: location.origin, clockMs: 0 }
      : (nodes.leader ?? nodes.all[0]);
    return this.identity && node
      ? sendSigned(node, this.identity, method, path, parameters)
      : { ok: false, text: "" };
  }

  private async refresh(): Promise<void> {
    window.clearTimeout(this.timer);
    const [markets, audit] = await Promise.all([
      this.isAtCoordinator ? null : this.ask("GET", "/admin/v1/symbols", {}),
      this.ask("GET", "/admin/v1/audit", { limit: 40 }),
    ]);
    if (markets?.ok) {
      this.markets = markets.body as MarketState[];
    }
    if (audit.ok) {
      this.audit = (audit.body as AuditLine[]).reverse();
    }
    change("operator");
    if (this.identity) {
      this.timer = window.setTimeout(() => void this.refresh(), REFRESH_MS);
    }
  }
}

export const operator = new Operator();
