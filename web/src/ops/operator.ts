// Admin actions. Each one is a request from docs/admin.md or docs/operations.md, signed in the browser with the
// operator's key, as `lockstep admin` and `lockstep cluster` sign it. The exchange writes it to the audit log first.
import { markChanged } from "../common/changes.ts";
import { createSigner, type Key, type Parameters } from "../common/sign.ts";
import { nodes } from "./nodes.ts";
import { type Identity, type SignedResponse, sendSigned } from "./signed_request.ts";

export interface Action {
  /** The equivalent command line. */
  command: string;
  method: "DELETE" | "POST" | "PUT";
  path: string;
  parameters: Parameters;
  /** The operator must type this word before the page sends the action. */
  confirmation?: string;
  /** Called after the exchange has run the action. */
  onSuccess?: () => void;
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

const STORAGE_KEY = "operator"; // in sessionStorage
const REFRESH_MS = 2_000;

export const actions = {
  market: (symbol: string, status: "TRADING" | "CANCEL_ONLY" | "HALT"): Action => ({
    command: `lockstep admin ${{ TRADING: "resume", CANCEL_ONLY: "cancel-only", HALT: "halt" }[status]} --symbol ${symbol}`,
    method: "PUT",
    path: "/admin/v1/symbol/status",
    parameters: { symbol, status },
  }),
  haltAll: (): Action => ({
    command: "lockstep admin halt --all",
    method: "PUT",
    path: "/admin/v1/symbol/status",
    parameters: { all: true, status: "HALT" },
    confirmation: "HALT",
  }),
  resumeAll: (): Action => ({
    command: "lockstep admin resume --all",
    method: "PUT",
    path: "/admin/v1/symbol/status",
    parameters: { all: true, from: "HALT", status: "TRADING" },
  }),
  stepDown: (): Action => cluster("step-down"),
  snapshot: (): Action => cluster("snapshot"),
  migrate: (symbol: string, to: string): Action => ({
    command: `lockstep admin symbol move ${symbol} --to ${to}`,
    method: "POST",
    path: "/coordinator/v1/move",
    parameters: { symbol, to },
  }),
  cancelMigration: (symbol: string): Action => ({
    command: `lockstep admin symbol stay ${symbol}`,
    method: "DELETE",
    path: "/coordinator/v1/move",
    parameters: { symbol },
  }),
  /** Only nodes that run with --dev accept this action. */
  crash: (): Action => cluster("crash"),
};

function cluster(name: string): Action {
  return { command: `lockstep cluster ${name}`, method: "POST", path: `/cluster/v1/${name}`, parameters: {} };
}

class Operator {
  identity: Identity | null = null;
  rejection: string | null = null;
  /** A Coordinator serves the page: it handles all requests and has no markets. */
  isAtCoordinator = false;
  markets: MarketState[] = [];
  audit: AuditLine[] = [];
  private timer = 0;

  /** Stores the key for this tab if the exchange accepts it. */
  async logIn(key: Key): Promise<void> {
    this.identity = { apiKey: key.apiKey, sign: await createSigner(key) };
    const response = await this.request("GET", "/admin/v1/audit", { limit: 1 });
    if (!response.ok) {
      this.rejection = response.text;
      this.logOut();
      return;
    }
    this.rejection = null;
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(key));
    await this.refresh();
  }

  async restoreLogin(): Promise<void> {
    const stored = sessionStorage.getItem(STORAGE_KEY);
    if (stored) {
      await this.logIn(JSON.parse(stored) as Key);
    }
  }

  logOut(): void {
    window.clearTimeout(this.timer);
    sessionStorage.removeItem(STORAGE_KEY);
    this.identity = null;
    this.markets = [];
    this.audit = [];
    markChanged("operator");
  }

  /** Returns the reason for a rejection, or null on success. */
  async run(action: Action): Promise<string | null> {
    const response = await this.request(action.method, action.path, action.parameters);
    if (response.ok) {
      action.onSuccess?.();
    }
    await this.refresh();
    return response.ok ? null : response.text;
  }

  /** Sends a request to the Coordinator, or else to the leader, the only node that serves market queries. */
  private async request(method: string, path: string, parameters: Parameters): Promise<SignedResponse> {
    const node = this.isAtCoordinator
      ? { address: location.origin, clockOffsetMs: 0 }
      : (nodes.leader ?? nodes.all[0]);
    return this.identity && node
      ? sendSigned(node, this.identity, method, path, parameters)
      : { ok: false, text: "" };
  }

  private async refresh(): Promise<void> {
    window.clearTimeout(this.timer);
    const [markets, audit] = await Promise.all([
      this.isAtCoordinator ? null : this.request("GET", "/admin/v1/symbols", {}),
      this.request("GET", "/admin/v1/audit", { limit: 40 }),
    ]);
    if (markets?.ok) {
      this.markets = markets.body as MarketState[];
    }
    if (audit.ok) {
      this.audit = (audit.body as AuditLine[]).reverse();
    }
    markChanged("operator");
    if (this.identity) {
      this.timer = window.setTimeout(() => void this.refresh(), REFRESH_MS);
    }
  }
}

export const operator = new Operator();
