// Admin actions as data: the requests of docs/operate/admin.md and docs/operate/operations.md, and what the operator confirms.
import type { Parameters } from "../../common/sign.ts";
import { COORDINATOR_API } from "./operator.ts";
import type { Reply } from "./signed_request.ts";

export type Fact = [name: string, value: string];

export interface Step {
  /** Names the step in a report, if the action has several. */
  label?: string;
  method: "DELETE" | "POST" | "PUT";
  path: string;
  parameters: Parameters;
  /** The endpoint ignores nonces, so the page must not retry it. */
  isUnrepeatable?: boolean;
  /** Reads the response. The dialog then stays open, and shows the result. */
  result?: (reply: Reply) => Fact[];
}

export interface Action {
  title?: string;
  /** What the operator should check before confirming. */
  facts?: Fact[];
  warning?: string;
  /** The equivalent command lines. */
  command: string;
  steps: Step[];
  /** Each step runs even if an earlier one has failed. */
  hasIndependentSteps?: boolean;
  /** The operator must type this word before the page sends the action. */
  confirmation?: string;
  /** Called after all steps have succeeded. */
  onSuccess?: () => void;
}

/** Asks the operator to confirm the action, and runs it. */
export type OnAction = (action: Action | null) => void;

const STATUS_COMMANDS = { TRADING: "resume", CANCEL_ONLY: "cancel-only", HALT: "halt" };

export const actions = {
  market: (api: string, symbol: string, status: keyof typeof STATUS_COMMANDS): Action =>
    setStatus(api, `${STATUS_COMMANDS[status]} --symbol ${symbol}`, { symbol, status }),
  haltAll: (api: string): Action => ({
    ...setStatus(api, "halt --all", { all: true, status: "HALT" }),
    confirmation: "HALT",
  }),
  resumeAll: (api: string): Action =>
    setStatus(api, "resume --all", { all: true, from: "HALT", status: "TRADING" }),
  stepDown: (): Action => cluster("step-down"),
  snapshot: (): Action => cluster("snapshot"),
  migrate: (symbol: string, to: string): Action =>
    migration(`move ${symbol} --to ${to}`, "POST", { symbol, to }),
  cancelMigration: (symbol: string): Action => migration(`stay ${symbol}`, "DELETE", { symbol }),
};

function setStatus(api: string, command: string, parameters: Parameters): Action {
  return {
    command: `lockstep admin ${command}`,
    steps: [{ method: "PUT", path: `${api}/symbol/status`, parameters }],
  };
}

function cluster(name: string): Action {
  return {
    command: `lockstep cluster ${name}`,
    steps: [{ method: "POST", path: `/cluster/v1/${name}`, parameters: {}, isUnrepeatable: true }],
  };
}

function migration(command: string, method: Step["method"], parameters: Parameters): Action {
  return {
    command: `lockstep admin symbol ${command}`,
    steps: [{ method, path: `${COORDINATOR_API}/move`, parameters, isUnrepeatable: true }],
  };
}
