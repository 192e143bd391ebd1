// The exchange's exposure and its own money, over all clusters.
import { formatFixed, multiply, parse } from "../../common/decimal.ts";
import type { Resource } from "../../common/resource.ts";
import { operator } from "../admin/operator.ts";
import { type ClusterRows, ClustersState, isComplete, onCluster, useClusterRows } from "../admin/reads.tsx";
import type { Venue } from "../admin/venue.ts";
import { tView } from "./texts.ts";
import {
  amount,
  calculatedPrice,
  clusterColumn,
  customerLink,
  Panel,
  Table,
  type ViewProps,
} from "./view.tsx";

interface Fund {
  book: "SPOT_FEES" | "FUTURES_FEES" | "INSURANCE";
  asset: string;
  symbol?: string;
  balance: string;
  collectable: string;
}

interface Risk {
  accounts: {
    accountId: string;
    symbol?: string;
    marginType: "cross" | "isolated";
    marginBalance: string;
    maintMargin: string;
    marginRatio: string;
    notional: string;
  }[];
  contracts: { symbol: string; openInterest: string; markPrice: string }[];
}

interface Props<T> {
  venue: Venue;
  read: Resource<ClusterRows<T>>;
}

const RISK_REFRESH_MS = 10_000; // the engine scans positions for this read
const WARNING_RATIO = parse("0.5");
const DANGER_RATIO = parse("0.8");

export function RiskView({ venue }: ViewProps) {
  const loadRisk = async (cluster: string) => [
    await operator.read<Risk>(`${venue.api}/risk`, onCluster(cluster)),
  ];
  const loadFunds = async (cluster: string) =>
    (await operator.read<{ funds: Fund[] }>(`${venue.api}/funds`, onCluster(cluster))).funds;
  const risk = useClusterRows(venue, "risk", loadRisk, RISK_REFRESH_MS);
  const funds = useClusterRows(venue, "funds", loadFunds);
  return (
    <>
      <LiquidationPanel venue={venue} read={risk} />
      <div class="side-by-side">
        <OpenInterestPanel venue={venue} read={risk} />
        <InsurancePanel venue={venue} read={funds} />
      </div>
      <FeesPanel venue={venue} read={funds} />
    </>
  );
}

function marginRatio(text: string) {
  const ratio = parse(text);
  const level = ratio >= DANGER_RATIO ? "bad" : ratio >= WARNING_RATIO ? "warn" : "buy";
  return <b class={level}>{formatFixed(ratio * 100n, 2)}%</b>;
}

function LiquidationPanel({ venue, read }: Props<Risk>) {
  const rows = read.value?.rows
    .flatMap(({ cluster, accounts }) => accounts.map((account) => ({ ...account, cluster })))
    .sort((a, b) => Number(parse(b.marginRatio) - parse(a.marginRatio)));
  const help = <span class="soft">{tView("ratioHelp")}</span>;
  return (
    <Panel id="near-liquidation" title={tView("nearLiquidation")} controls={help}>
      <ClustersState of={read} />
      <Table
        rows={rows}
        empty={isComplete(read) && tView("noPositions")}
        columns={[
          ["account", customerLink],
          clusterColumn(venue),
          ["marginMode", (row) => `${tView(row.marginType)} ${row.symbol ?? ""}`],
          ["notional", (row) => formatFixed(parse(row.notional), 2), "figure"],
          ["marginBalance", (row) => formatFixed(parse(row.marginBalance), 2), "figure"],
          ["maintMargin", (row) => formatFixed(parse(row.maintMargin), 2), "figure"],
          ["marginRatio", (row) => marginRatio(row.marginRatio), "figure"],
        ]}
      />
    </Panel>
  );
}

function OpenInterestPanel({ venue, read }: Props<Risk>) {
  const rows = read.value?.rows.flatMap(({ cluster, contracts }) =>
    contracts.map((row) => ({ ...row, cluster })),
  );
  return (
    <Panel id="open-interest" title={tView("openInterest")}>
      <ClustersState of={read} />
      <Table
        rows={rows}
        empty={isComplete(read) && tView("noContracts")}
        columns={[
          ["symbol", (row) => <b>{row.symbol}</b>],
          clusterColumn(venue),
          ["size", (row) => amount(row.openInterest), "figure"],
          ["markPrice", (row) => calculatedPrice(row.markPrice), "figure"],
          [
            "notional",
            (row) => formatFixed(multiply(parse(row.openInterest), parse(row.markPrice)), 2),
            "figure",
          ],
        ]}
      />
    </Panel>
  );
}

function InsurancePanel({ venue, read }: Props<Fund>) {
  return (
    <Panel id="insurance" title={tView("INSURANCE")}>
      <ClustersState of={read} />
      <Table
        rows={read.value?.rows.filter(({ book }) => book === "INSURANCE")}
        empty={isComplete(read) && tView("noContracts")}
        columns={[
          ["symbol", (row) => <b>{row.symbol}</b>],
          clusterColumn(venue),
          ["asset", (row) => row.asset],
          ["balance", (row) => amount(row.balance), "figure"],
          ["collectable", (row) => amount(row.collectable), "figure"],
        ]}
      />
    </Panel>
  );
}

function FeesPanel({ venue, read }: Props<Fund>) {
  const fees =
    read.value?.rows.filter(({ book, balance }) => book !== "INSURANCE" && parse(balance) !== 0n) ?? [];
  const missing = read.value?.missing.map(({ cluster }) => cluster) ?? [];
  const sum = (asset: string, includes: (fund: (typeof fees)[number]) => boolean) =>
    amount(
      fees
        .filter((fund) => fund.asset === asset && includes(fund))
        .reduce((total, fund) => total + parse(fund.balance), 0n),
    );
  const byCluster = (asset: string) =>
    venue.clusters
      .map(
        (name) => `${name}: ${missing.includes(name) ? "?" : sum(asset, ({ cluster }) => cluster === name)}`,
      )
      .join(" · ");
  const total = (asset: string) => (
    <>
      <b>{sum(asset, () => true)}</b>
      {missing.length > 0 && <span class="warn">{` (${tView("without")} ${missing.join(", ")})`}</span>}
    </>
  );
  return (
    <Panel id="fees" title={tView("uncollectedFees")}>
      <ClustersState of={read} />
      <Table
        rows={[...new Set(fees.map(({ asset }) => asset))].sort()}
        rowKey={(asset) => asset}
        empty={isComplete(read) && tView("noFees")}
        columns={[
          ["asset", (asset) => <b>{asset}</b>],
          venue.scope === "allClusters" && ["byCluster", byCluster, "long"],
          ["SPOT_FEES", (asset) => sum(asset, ({ book }) => book === "SPOT_FEES"), "figure"],
          ["futures", (asset) => sum(asset, ({ book }) => book === "FUTURES_FEES"), "figure"],
          ["total", total, "figure"],
        ]}
      />
    </Panel>
  );
}
