// Sends a signed request to one server, as docs/trade/api.md describes: the signature covers the query string.
// Outside the trading API, that string also names the method and the path.
import type { Parameters } from "../../common/sign.ts";
import { tAdmin } from "./texts.ts";

export interface Identity {
  apiKey: string;
  sign: (text: string) => Promise<string>;
}

export interface Server {
  address: string;
  /** A lower bound of the server's clock minus this computer's, because a server rejects timestamps from the future. */
  minClockOffsetMs: number;
}

export class RequestError extends Error {
  constructor(
    message: string,
    /** The HTTP status; 0 if no response arrived. */
    readonly status = 0,
    readonly code = 0,
  ) {
    super(code === 0 ? message : `${message} (${code})`);
  }
}

/** The code with which a Coordinator reports a cluster that is down. Its message advises a retry, which is automatic here. */
export const CLUSTER_DOWN = -1001;

/** Whether the server has definitely not executed the request. */
export const isRejection = (error: unknown): error is RequestError =>
  error instanceof RequestError && error.status >= 400 && error.status < 500;

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export const sleep = (milliseconds: number) => new Promise((done) => window.setTimeout(done, milliseconds));

const TIMEOUT_MS = 25_000; // a Coordinator waits up to 20 s for a page of the ledger
const RECV_WINDOW_MS = 30_000;

export interface Reply {
  text: string;
  headers: Headers;
}

/** Parses a response. IDs become strings, because a number would round those above 2^53. */
export const parseReply = <T>({ text }: Reply): T =>
  JSON.parse(text.replace(/"(id|accountId|orderId|reference)":(\d+)/g, '"$1":"$2"'));

/** Throws a RequestError unless the request succeeds. */
export async function send(url: string, options: RequestInit = {}): Promise<Reply> {
  const noResponse = () => Promise.reject(new RequestError(tAdmin("noResponse")));
  const response = await fetch(url, { ...options, signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(
    noResponse,
  );
  if (!response.ok) {
    const body: { code?: number; msg?: string } = await response.json().catch(() => ({}));
    throw new RequestError(body.msg ?? `HTTP ${response.status}`, response.status, body.code);
  }
  return { text: await response.text().catch(noResponse), headers: response.headers };
}

export async function sendSigned(
  server: Server,
  { apiKey, sign }: Identity,
  method: string,
  path: string,
  parameters: Parameters,
): Promise<Reply> {
  const timestamp = Math.floor(Date.now() + server.minClockOffsetMs);
  const route = path.startsWith("/api/") ? {} : { signedRoute: `${method} ${path}` };
  const all = Object.entries({ ...parameters, ...route, recvWindow: RECV_WINDOW_MS, timestamp });
  const query = new URLSearchParams(all.map(([name, value]) => [name, String(value)])).toString();
  return send(`${server.address}${path}?${query}&signature=${await sign(query)}`, {
    method,
    headers: { "X-MBX-APIKEY": apiKey },
  });
}
