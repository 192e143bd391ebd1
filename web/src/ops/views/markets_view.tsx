import { useState } from "preact/hooks";
import { ONE, parse } from "../../common/decimal.ts";
import { formatDateTime } from "../../common/time.ts";
import { AllMarketsButtons, isDelisted, type Market, MarketButtons } from "../admin/market_buttons.tsx";
import { operator } from "../admin/operator.ts";
import { ClustersState, isComplete, onCluster, useClusterRows } from "../admin/reads.tsx";
import { tOps } from "../i18n.ts";
import { DelistingForm, RenamingForm, relist } from "./listing_changes.tsx";
import { ListingForm } from "./listing_form.tsx";
import { tView } from "./texts.ts";
import { amount, clusterColumn, Panel, Table, type ViewProps } from "./view.tsx";

const percent = (rate: string) => `${amount(parse(rate) * 100n)}%`;

/** Without a filter, the increment is one unit of the scale. */
const increment = (filter: string, scale: number) => amount(parse(filter) || ONE / 10n ** BigInt(scale));

export function MarketsView({ venue, onAction }: ViewProps) {
  const { api } = venue;
  const [showsForm, setShowsForm] = useState(false);
  const [showsRenaming, setShowsRenaming] = useState(false);
  const [toDelist, setToDelist] = useState("");
  const markets = useClusterRows(venue, "symbols", (cluster) =>
    operator.read<Market[]>(`${api}/symbols`, onCluster(cluster)),
  );
  const owners = new Map(venue.placements.map(({ symbol, cluster }) => [symbol, cluster]));
  // A cluster still lists the symbols that have migrated away from it.
  const rows = markets.value?.rows.filter(
    ({ symbol, cluster }) => (owners.get(symbol) ?? cluster) === cluster,
  );
  const mayList = operator.may("ADMIN") && venue.scope !== "oneCluster";
  const status = (row: Market) =>
    venue.scope === "allClusters" && !owners.has(row.symbol) ? (
      <span class="warn">{tView("notPlaced")}</span>
    ) : isDelisted(row) ? (
      <span class="soft">{tView("delisted")}</span>
    ) : (
      <>
        <span class={row.status === "TRADING" ? "buy" : "warn"}>{tOps(row.status)}</span>
        {row.delistTime && (
          <span class="warn">{` ${tView("delisting")} ${formatDateTime(row.delistTime)} UTC`}</span>
        )}
      </>
    );
  const delistingButton = (row: Market) =>
    operator.may("ADMIN") &&
    !row.symbol.endsWith(".P") && (
      <button
        type="button"
        class="small"
        onClick={() => (row.delistTime ? onAction(relist(api, row)) : setToDelist(row.symbol))}
      >
        {tView(row.delistTime ? "relist" : "delist")}
      </button>
    );
  const controls = (
    <>
      <AllMarketsButtons api={api} markets={rows ?? []} onAction={onAction} />
      {mayList && !showsRenaming && (
        <button type="button" class="small" id="rename-asset" onClick={() => setShowsRenaming(true)}>
          {tView("renameAsset")}
        </button>
      )}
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
      {mayList && showsRenaming && (
        <RenamingForm venue={venue} onAction={onAction} onClose={() => setShowsRenaming(false)} />
      )}
      {toDelist && operator.may("ADMIN") && (
        <DelistingForm
          key={toDelist}
          venue={venue}
          symbol={toDelist}
          onAction={onAction}
          onClose={() => setToDelist("")}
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
              (row) => (
                <>
                  <MarketButtons api={api} market={row} onAction={onAction} />
                  {delistingButton(row)}
                </>
              ),
              "buttons",
            ],
          ]}
        />
      </Panel>
    </>
  );
}
