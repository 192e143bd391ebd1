import { type Decimal, formatFixed, parse } from "../common/decimal.ts";
import { PanelState } from "../common/panel_state.tsx";
import { useResource } from "../common/resource.ts";
import { market } from "../market/market.ts";
import { formatAmount } from "./amount.tsx";
import type { Funds, FuturesWallet } from "./funds.ts";
import { Facts, Panel, Table } from "./layout.tsx";
import { SLOW_POLL_MS } from "./requests.ts";
import { tw } from "./texts.ts";
import { convert, mainQuote } from "./valuation.ts";

async function readPrices(): Promise<Map<string, Decimal>> {
  const rows = await market.get<{ symbol: string; price: string }[]>("/api/v3/ticker/price", {});
  return new Map(rows.map(({ symbol, price }) => [symbol, parse(price)]));
}

const marginBalance = (wallet: FuturesWallet) => wallet.balance + wallet.unrealisedPnl;
const sum = (rows: { value: Decimal | null }[]) => rows.reduce((total, row) => total + (row.value ?? 0n), 0n);

export function BalancesView({ funds: { spot, futures } }: { funds: Funds }) {
  const prices = useResource("prices", readPrices, SLOW_POLL_MS);
  const unit = mainQuote(market.instruments);
  const pairs = market.instruments
    .filter(({ isContract, status }) => !isContract && status !== "BREAK") // a closed market's price is history
    .map(({ symbol, base, quote }) => ({ base, quote, price: prices.value?.get(symbol) ?? 0n }));
  const spotRows = [...(spot.value?.balances ?? [])]
    .map(([asset, { free, locked }]) => ({
      asset,
      free,
      locked,
      value: convert(free + locked, asset, unit, pairs),
    }))
    .sort((a, b) => a.asset.localeCompare(b.asset));
  const futuresRows = (futures.value ? [futures.value] : []).map((wallet) => ({
    ...wallet,
    value: convert(marginBalance(wallet), wallet.asset, unit, pairs),
  }));
  const rows = [...spotRows, ...futuresRows];
  const unpriced = new Set(rows.filter(({ value }) => value === null).map(({ asset }) => asset));
  const sources = [spot, futures, prices];
  const hasPrices = unit !== "" && prices.value !== undefined;
  const isLoaded = hasPrices && sources.every(({ value }) => value !== undefined);
  const estimate = (value: Decimal | null) =>
    hasPrices && value !== null ? `${formatFixed(value, 2)} ${unit}` : "–";
  return (
    <>
      <Panel id="summary" title="estimatedTotal">
        <div class="headline">
          <strong id="total">{isLoaded ? `≈ ${estimate(sum(rows))}` : "–"}</strong>
          <div class="buttons">
            <a class="primary" href="#deposit">
              {tw("deposit")}
            </a>
            <a class="secondary" href="#withdraw">
              {tw("withdraw")}
            </a>
            <a class="secondary" href="#transfer">
              {tw("transfer")}
            </a>
          </div>
        </div>
        <Facts
          facts={[
            ["spot", spot.value && estimate(sum(spotRows))],
            ["futures", futures.value && estimate(sum(futuresRows))],
            ["accountId", spot.value?.accountId],
          ]}
        />
        <p class="soft">{tw("estimateHelp")}</p>
        {isLoaded && unpriced.size > 0 && (
          <p id="unpriced" class="warn">
            {tw("unpriced")} {[...unpriced].join(", ")}
          </p>
        )}
        <PanelState {...(sources.find(({ state }) => state !== "ready") ?? prices)} />
      </Panel>
      <Panel id="spot-balances" title="spot">
        <PanelState {...spot} />
        <Table
          rows={spot.value && spotRows}
          rowKey={(row) => row.asset}
          empty="noBalances"
          columns={[
            ["coin", (row) => <b>{row.asset}</b>],
            ["total", (row) => formatAmount(row.free + row.locked), "number"],
            ["available", (row) => formatAmount(row.free), "number"],
            ["inOrders", (row) => formatAmount(row.locked), "number"],
            ["value", (row) => estimate(row.value), "number"],
            [
              "action",
              (row) => (
                <span>
                  <a class="action" href={`#deposit/${row.asset}`}>
                    {tw("deposit")}
                  </a>
                  <a class="action" href={`#withdraw/${row.asset}`}>
                    {tw("withdraw")}
                  </a>
                </span>
              ),
              "number",
            ],
          ]}
        />
      </Panel>
      {futures.value !== null && (
        <Panel id="futures-balances" title="futures">
          <PanelState {...futures} />
          <Table
            rows={futures.value && futuresRows}
            rowKey={(row) => row.asset}
            empty="noBalances"
            columns={[
              ["coin", (row) => <b>{row.asset}</b>],
              ["marginBalance", (row) => formatAmount(marginBalance(row)), "number"],
              ["walletBalance", (row) => formatAmount(row.balance), "number"],
              [
                "unrealisedPnl",
                (row) => (
                  <span class={row.unrealisedPnl < 0n ? "sell" : "buy"}>
                    {formatAmount(row.unrealisedPnl)}
                  </span>
                ),
                "number",
              ],
              ["transferable", (row) => formatAmount(row.transferable), "number"],
              [
                "action",
                () => (
                  <a class="action" href="#transfer">
                    {tw("transfer")}
                  </a>
                ),
                "number",
              ],
            ]}
          />
        </Panel>
      )}
    </>
  );
}
