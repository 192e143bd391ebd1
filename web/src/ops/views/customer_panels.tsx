// What a customer holds, over all accounts and clusters.
import { parse } from "../../common/decimal.ts";
import type { Resource } from "../../common/resource.ts";
import { formatDateTime } from "../../common/time.ts";
import { operator } from "../admin/operator.ts";
import { type ClusterRows, ClustersState, isComplete, onCluster, useRead } from "../admin/reads.tsx";
import type { Venue } from "../admin/venue.ts";
import type { AccountOverview, User } from "./customer.ts";
import { tView } from "./texts.ts";
import {
  amount,
  calculatedPrice,
  clusterColumn,
  optionalPrice,
  Panel,
  signedAmount,
  Table,
} from "./view.tsx";

interface Props {
  venue: Venue;
  accounts: Resource<ClusterRows<AccountOverview>>;
}

function rowsOf<T>(accounts: Props["accounts"], select: (account: AccountOverview) => T[]) {
  return accounts.value?.rows.flatMap((account) =>
    select(account).map((row) => ({ ...row, accountId: account.accountId, cluster: account.cluster })),
  );
}

/** An overview does not name the futures wallet's asset, which is the quote asset of all contracts. */
function useMarginAsset({ venue, accounts }: Props): string {
  const cluster = accounts.value?.rows.find((row) => parse(row.futuresWallet) !== 0n)?.cluster ?? null;
  const load = () =>
    operator.read<{ symbol: string; quoteAsset: string }[]>(`${venue.api}/symbols`, onCluster(cluster ?? ""));
  return (
    useRead(cluster, load, 0).value?.find(({ symbol }) => symbol.endsWith(".P"))?.quoteAsset ??
    tView("marginAsset")
  );
}

export function WalletsPanel({ venue, accounts }: Props) {
  const marginAsset = useMarginAsset({ venue, accounts });
  const rows = rowsOf(accounts, ({ balances, futuresWallet }) => [
    ...balances.map(({ asset, free, locked }) => ({
      wallet: tView("spot"),
      asset,
      free: amount(free),
      locked: amount(locked),
      total: parse(free) + parse(locked),
    })),
    {
      wallet: tView("futures"),
      asset: marginAsset,
      free: "–",
      locked: "–",
      total: parse(futuresWallet),
    },
  ]);
  return (
    <Panel id="customer-wallets" title={tView("wallets")}>
      <ClustersState of={accounts} />
      <Table
        rows={rows?.filter(({ total }) => total !== 0n)}
        empty={isComplete(accounts) && tView("noBalances")}
        columns={[
          ["account", (row) => row.accountId],
          clusterColumn(venue),
          ["wallet", (row) => row.wallet],
          ["asset", (row) => <b>{row.asset}</b>],
          ["available", (row) => row.free, "figure"],
          ["inOrders", (row) => row.locked, "figure"],
          ["total", (row) => amount(row.total), "figure"],
        ]}
      />
    </Panel>
  );
}

export function PositionsPanel({ venue, accounts }: Props) {
  return (
    <Panel id="customer-positions" title={tView("positions")}>
      <ClustersState of={accounts} />
      <Table
        rows={rowsOf(accounts, (account) => account.positions)}
        empty={isComplete(accounts) && tView("noPositions")}
        columns={[
          ["account", (row) => row.accountId],
          clusterColumn(venue),
          ["symbol", (row) => <b>{`${row.symbol} ${row.leverage}×`}</b>],
          ["size", (row) => signedAmount(row.positionAmt), "figure"],
          ["entryPrice", (row) => calculatedPrice(row.entryPrice), "figure"],
          ["markPrice", (row) => calculatedPrice(row.markPrice), "figure"],
          ["liquidationPrice", (row) => calculatedPrice(row.liquidationPrice), "figure"],
          ["isolatedMargin", (row) => amount(row.isolatedMargin), "figure"],
          ["unrealisedPnl", (row) => signedAmount(row.unrealizedProfit), "figure"],
        ]}
      />
    </Panel>
  );
}

export function OrdersPanel({ venue, accounts }: Props) {
  return (
    <Panel id="customer-orders" title={tView("openOrders")}>
      <ClustersState of={accounts} />
      {accounts.value?.rows.some((account) => account.moreOpenOrders) && (
        <p class="caution">{tView("moreRows")}</p>
      )}
      <Table
        rows={rowsOf(accounts, (account) => account.orders)}
        empty={isComplete(accounts) && tView("noOrders")}
        columns={[
          ["account", (row) => row.accountId],
          clusterColumn(venue),
          ["symbol", (row) => <b>{row.symbol}</b>],
          ["time", (row) => formatDateTime(row.time)],
          ["id", (row) => row.orderId],
          ["type", (row) => row.type],
          ["side", (row) => <span class={row.side.toLowerCase()}>{tView(row.side)}</span>],
          ["price", (row) => optionalPrice(row.price), "figure"],
          ["trigger", (row) => optionalPrice(row.stopPrice), "figure"],
          [
            "amount",
            (row) => (parse(row.origQty) === 0n ? tView("wholePosition") : amount(row.origQty)),
            "figure",
          ],
          ["filled", (row) => amount(row.executedQty), "figure"],
        ]}
      />
    </Panel>
  );
}

export function KeysPanel({ user }: { user: User }) {
  // A customer chooses the expiry, which can lie beyond the range of a date.
  const expiry = (time: number) =>
    time > 0 && time < Date.UTC(10_000) ? formatDateTime(time) : tView("never");
  return (
    <Panel id="customer-keys" title={tView("apiKeys")}>
      <Table
        rows={user.keys}
        empty={tView("noKeys")}
        columns={[
          ["account", (row) => row.accountId],
          ["apiKey", (row) => <span title={row.apiKey}>{row.apiKey.slice(0, 8)}…</span>],
          ["expires", (row) => expiry(row.expiresAt)],
          ["label", (row) => row.label || "–", "long"],
          ["permissions", (row) => row.permissions.join(", "), "long"],
          ["allowlist", (row) => row.addresses.join(", ") || tView("unrestricted"), "long"],
        ]}
      />
    </Panel>
  );
}
