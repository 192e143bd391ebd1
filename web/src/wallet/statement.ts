// Collects all pages of the account's statement (docs/operate/ledger.md) into one CSV file.
import { retryDelayMs } from "../common/resource.ts";
import type { Parameters } from "../common/sign.ts";
import { Refused, read, readResponse, sleep } from "./requests.ts";

const PATH = "/sapi/v1/account/statement";
/** The retries last over a minute, which outlasts a failover or a rate limit. */
const MAX_FAILURES = 13;

export interface Statement {
  parts: string[];
  rows: number;
  /** False if a node reports that its history has gaps. */
  isComplete: boolean;
}

/** Returns the statements of all `clusters` under one header, or throws: a partial file would look like a whole one. */
export async function collectStatement(
  period: { startTime: number; endTime: number },
  clusters: string[],
  signal: AbortSignal,
  onProgress: (rows: number, isRetrying: boolean) => void,
): Promise<Statement> {
  const statement: Statement = { parts: [], rows: 0, isComplete: true };
  const retried = async <T>(load: () => Promise<T>): Promise<T> => {
    for (let failures = 1; ; failures++) {
      signal.throwIfAborted();
      onProgress(statement.rows, failures > 1);
      try {
        return await load();
      } catch (error) {
        if (failures === MAX_FAILURES || isPermanent(error)) {
          throw error;
        }
        await sleep(retryDelayMs(failures));
      }
    }
  };
  for (const cluster of clusters.length > 0 ? clusters : [""]) {
    const query = { ...period, ...(cluster && { cluster }) };
    let after = "";
    do {
      const { text, next } = await retried(() => readPage({ ...query, ...(after && { after }) }));
      const headerLength = after ? 0 : text.indexOf("\n") + 1;
      const rows = text.slice(headerLength);
      statement.parts.push(statement.parts.length === 0 ? text : rows);
      statement.rows += rows.split("\n").length - 1;
      after = next;
    } while (after);
    // Only the JSON form has this flag.
    const { complete } = await retried(() => read<{ complete: boolean }>(PATH, { ...query, limit: 1 }));
    statement.isComplete &&= complete;
  }
  signal.throwIfAborted();
  return statement;
}

async function readPage(query: Parameters): Promise<{ text: string; next: string }> {
  const response = await readResponse(PATH, { ...query, format: "csv" });
  return { text: await response.text(), next: response.headers.get("X-Lockstep-Next") ?? "" };
}

/** A rate limit passes, and so does the delay that made a timestamp too old (-1021). */
function isPermanent(error: unknown): boolean {
  return (
    error instanceof Refused && error.status < 500 && error.status !== 429 && error.rejection.code !== -1021
  );
}
