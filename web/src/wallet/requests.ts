// The wallet's signed REST requests.
import { account } from "../account/account.ts";
import type { Rejection } from "../account/session.ts";
import { type Parameters, randomId } from "../common/sign.ts";
import { explain } from "./errors.ts";

export const CAPITAL = "/sapi/v1/capital";
/** The interval for balances and histories. */
export const POLL_MS = 5_000;
/** The interval for prices, terms and the address book. */
export const SLOW_POLL_MS = 20_000;

/** The exchange responded with an error. */
export class Refused extends Error {
  constructor(
    readonly status: number,
    readonly rejection: Rejection,
  ) {
    super(explain(rejection));
  }
}

/** The end of the last Retry-After. The exchange bans a client that ignores it. */
let pausedUntil = 0;

export const sleep = (ms: number): Promise<void> => new Promise((done) => window.setTimeout(done, ms));

/** Returns a successful response, or throws. */
export async function readResponse(path: string, parameters: Parameters = {}): Promise<Response> {
  if (performance.now() < pausedUntil) {
    throw new Refused(429, { code: -1003, text: "" });
  }
  const response = await account.fetch("GET", path, parameters);
  if (response.status === 429 || response.status === 418) {
    pausedUntil = performance.now() + 1_000 * (Number(response.headers.get("Retry-After")) || 10);
  }
  if (!response.ok) {
    const { code, msg } = await response.json();
    throw new Refused(response.status, { code, text: msg });
  }
  return response;
}

export async function read<T>(path: string, parameters: Parameters = {}): Promise<T> {
  return (await readResponse(path, parameters)).json();
}

export interface Change {
  method: "POST" | "DELETE";
  path: string;
  parameters: Parameters;
}

/** Runs a change at most once, whatever happens to the connection or the leader. Returns null on success. */
export async function submit(
  { method, path, parameters }: Change,
  token?: string,
): Promise<Rejection | null> {
  const request = { ...parameters, nonce: randomId() };
  const { error } = await account.withRetry(() => account.call(method, path, request, token));
  return error ? { code: error.code, text: error.msg } : null;
}
