// Sends a signed request to one node, as docs/api.md describes: the signature covers the query string.
import type { Parameters } from "../common/sign.ts";
import type { ClusterNode } from "./nodes.ts";

export interface Identity {
  apiKey: string;
  sign: (text: string) => Promise<string>;
}

export type SignedResponse = { ok: true; body: unknown } | { ok: false; text: string };

const TIMEOUT_MS = 10_000;

export async function sendSigned(
  node: Pick<ClusterNode, "address" | "clockOffsetMs">,
  { apiKey, sign }: Identity,
  method: string,
  path: string,
  parameters: Parameters,
): Promise<SignedResponse> {
  const texts = Object.entries(parameters).map(([name, value]) => [name, String(value)]);
  const timestamp = String(Math.round(Date.now() + node.clockOffsetMs));
  const query = new URLSearchParams([...texts, ["timestamp", timestamp]]).toString();
  const signature = await sign(query);
  try {
    const response = await fetch(`${node.address}${path}?${query}&signature=${signature}`, {
      method,
      headers: { "X-MBX-APIKEY": apiKey },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const body = (await response.json()) as { code?: number; msg?: string };
    return response.ok ? { ok: true, body } : { ok: false, text: `${body.msg} (${body.code})` };
  } catch (error) {
    return { ok: false, text: String(error) };
  }
}
