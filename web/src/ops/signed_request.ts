// A signed request to one node, as api.md describes it: the signature covers the text of the query.
import type { Parameters } from "../common/sign.ts";
import type { ClusterNode } from "./nodes.ts";

export interface Identity {
  apiKey: string;
  sign: (text: string) => Promise<string>;
}

export type Reply = { ok: true; body: unknown } | { ok: false; text: string };

const PATIENCE_MS = 10_000;

export async function sendSigned(
  node: Pick<ClusterNode, "address" | "clockMs">,
  { apiKey, sign }: Identity,
  method: string,
  path: string,
  parameters: Parameters,
): Promise<Reply> {
  const texts = Object.entries(parameters).map(([name, value]) => [name, String(value)]);
  const timestamp = String(Math.round(Date.now() + node.clockMs));
  const query = new URLSearchParams([...texts, ["timestamp", timestamp]]).toString();
  const signature = await sign(query);
  try {
    const answer = await fetch(`${node.address}${path}?${query}&signature=${signature}`, {
      method,
      headers: { "X-MBX-APIKEY": apiKey },
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
    const body = (await answer.json()) as { code?: number; msg?: string };
    return answer.ok ? { ok: true, body } : { ok: false, text: `${body.msg} (${body.code})` };
  } catch (error) {
    return { ok: false, text: String(error) };
  }
}
