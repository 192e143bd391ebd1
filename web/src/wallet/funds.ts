// The account's spot and futures balances, which all views share.
import { useState } from "preact/hooks";
import { type Balance, type BalanceRow, parseBalances } from "../account/spot_balances.ts";
import { type Decimal, parse } from "../common/decimal.ts";
import { type Resource, useResource } from "../common/resource.ts";
import { POLL_MS, Refused, read, readResponse } from "./requests.ts";

const NO_FUTURES_CODE = -1020;

export interface SpotWallet {
  accountId: number;
  balances: Map<string, Balance>;
  /** The clusters behind this address. Empty without a Coordinator. */
  clusters: string[];
  /** The clusters whose balances an edge could not include. */
  missing: string[];
}

export interface FuturesWallet {
  asset: string;
  balance: Decimal;
  unrealisedPnl: Decimal;
  transferable: Decimal;
}

export interface Funds {
  spot: Resource<SpotWallet>;
  /** The value is null on an exchange without futures. */
  futures: Resource<FuturesWallet | null>;
  /** Counts the calls of `refresh`, so that the histories reload too. */
  revision: number;
  refresh: () => void;
}

export function useFunds(): Funds {
  const spot = useResource("spot", readSpot, POLL_MS);
  const futures = useResource("futures", readFutures, POLL_MS);
  const [revision, setRevision] = useState(0);
  const refresh = () => {
    spot.reload();
    futures.reload();
    setRevision((count) => count + 1);
  };
  return { spot, futures, revision, refresh };
}

/** Undefined until the balances have loaded. */
export function freeBalance({ spot }: Funds, asset: string): Decimal | undefined {
  return spot.value && (spot.value.balances.get(asset)?.free ?? 0n);
}

async function readSpot(): Promise<SpotWallet> {
  const response = await readResponse("/api/v3/account", { omitZeroBalances: true });
  const { uid, balances } = (await response.json()) as {
    uid: number;
    balances: BalanceRow[];
  };
  const names = (header: string) => response.headers.get(header)?.split(",");
  return {
    accountId: uid,
    balances: parseBalances(balances),
    clusters: names("X-Lockstep-Clusters") ?? names("X-Lockstep-Cluster") ?? [],
    missing: names("X-Lockstep-Missing") ?? [],
  };
}

async function readFutures(): Promise<FuturesWallet | null> {
  type Row = Record<"asset" | "walletBalance" | "unrealizedProfit" | "maxWithdrawAmount", string>;
  const response = await read<{ assets: Row[] }>("/fapi/v3/account").catch((error) => {
    if (error instanceof Refused && error.rejection.code === NO_FUTURES_CODE) {
      return null;
    }
    throw error;
  });
  const row = response?.assets[0];
  if (!row?.asset) {
    return null;
  }
  return {
    asset: row.asset,
    balance: parse(row.walletBalance),
    unrealisedPnl: parse(row.unrealizedProfit),
    transferable: parse(row.maxWithdrawAmount),
  };
}
