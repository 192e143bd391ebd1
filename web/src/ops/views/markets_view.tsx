import { useState } from "preact/hooks";
import { ONE, parse } from "../../common/decimal.ts";
import { AllMarketsButtons, type Market, MarketButtons } from "../admin/market_buttons.tsx";
import { operator } from "../admin/operator.ts";
import { ClustersState, isComplete, onCluster, useClusterRows } from "../admin/reads.tsx";
import { tOps } from "../i18n.ts";
import { ListingForm } from "./listing_form.tsx";
import { tView } from "./texts.ts";
import { amount, clusterColumn, Panel, Table, type ViewProps } from "./view.tsx";

const percent = (rate: string) => `${amount(parse(rate) * 100n)}%`;

/** Without a filter, the increment is one unit of the scale. */
const increment = (filter: string, scale: number) => amount(parse(filter) || ONE / 10n ** BigInt(scale));

export function MarketsView({ venue, onAction }: ViewProps) {
  const { api } = venue;
  const [showsForm, setShowsForm] = useState(false);
  const markets = useClusterRows(venue, "symbols", (cluster) =>
    operator.read<Market[]>(`${api}/symbols`, onCluster(cluster)),
  );
  const owners = new Map(venue.placements.map(({ symbol, cluster }) => [symbol, cluster]));
  // A cluster still lists the symbols that have migrated away from it.
  const rows = markets.value?.rows.filter(
    ({ symbol, cluster }) => (owners.get(symbol) ?? cluster) === cluster,
  );
  const mayList = operator.may("ADMIN") && venue.scope !== "oneCluster";
  const status = ({ symbol, status }: Market) =>
    venue.scope === "allClusters" && !owners.has(symbol) ? (
      <span class="warn">{tView("notPlaced")}</span>
    ) : (
      <span class={status === "TRADING" ? "buy" : "warn"}>{tOps(status)}</span>
    );
  const controls = (
    <>
      <AllMarketsButtons api={api} markets={rows ?? []} onAction={onAction} />
      {mayList && !showsForm && (
        <button type="button" class="main-action" id="list-market" onClick={() => setShowsForm(true)}>
          {tView("listMarket")}
        </button>
      )}
    </>
  );
  return (
    <>
      {mayList && showsForm && (
        <ListingForm
          venue={venue}
          markets={markets.value}
          onAction={onAction}
          onClose={() => setShowsForm(false)}
        />
      )}
      <Panel id="all-markets" title={tOps("markets")} controls={controls}>
        <ClustersState of={markets} />
        <Table
          rows={rows}
          rowKey={(row) => `${row.cluster}/${row.symbol}`}
          empty={isComplete(markets) && tOps("noMarket")}
          columns={[
            ["symbol", (row) => <b>{row.symbol}</b>],
            clusterColumn(venue),
            ["status", status],
            ["tickSize", (row) => increment(row.tickSize, row.priceScale), "figure"],
            ["stepSize", (row) => increment(row.stepSize, row.quantityScale), "figure"],
            ["minNotional", (row) => amount(row.minNotional), "figure"],
            ["fees", (row) => `${percent(row.makerFee)} / ${percent(row.takerFee)}`, "figure"],
            operator.may("RISK") && [
              "action",
              (row) => <MarketButtons api={api} market={row} onAction={onAction} />,
              "buttons",
            ],
          ]}
        />
      </Panel>
    </>
  );
}
