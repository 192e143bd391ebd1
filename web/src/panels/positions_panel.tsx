// The panel below a futures chart: tabs for the user's positions, orders, trades, realised PnL and funding.
import { useState } from "preact/hooks";
import { futures } from "../account/futures.ts";
import { tTrade } from "../account/trade_texts.ts";
import { useChanges } from "../common/changes.ts";
import { t } from "../common/i18n.ts";
import { market } from "../market/market.ts";
import { IncomeHistory, OpenOrders, OrderHistory, TradeHistory } from "./futures_tables.tsx";
import { Positions } from "./positions_table.tsx";

export function PositionsPanel() {
  useChanges("account", "market", "settings");
  const [selected, select] = useState("positions");
  const { instrument } = market;
  if (!instrument?.isContract) {
    return null;
  }
  const positions = futures.positions.filter(({ amount }) => amount !== 0n);
  const tabs = [
    {
      name: "positions",
      title: t("positions"),
      count: positions.length,
      table: <Positions positions={positions} />,
    },
    { name: "open", title: t("open"), count: futures.orders.length, table: <OpenOrders /> },
    { name: "trades", title: t("myTrades"), table: <TradeHistory instrument={instrument} /> },
    { name: "orders", title: t("history"), table: <OrderHistory instrument={instrument} /> },
    {
      name: "realised",
      title: t("realised"),
      table: <IncomeHistory instrument={instrument} type="REALIZED_PNL" />,
    },
    {
      name: "funding",
      title: tTrade("fundingFees"),
      table: <IncomeHistory instrument={instrument} type="FUNDING_FEE" />,
    },
  ];
  return (
    <section id="positions" aria-label={t("positions")}>
      <div class="tabs">
        {tabs.map(({ name, title, count = 0 }) => (
          <button
            type="button"
            key={name}
            data-tab={name}
            aria-pressed={name === selected}
            onClick={() => select(name)}
          >
            {title} {count > 0 && <span class="soft">{count}</span>}
          </button>
        ))}
      </div>
      {tabs.find(({ name }) => name === selected)?.table}
    </section>
  );
}
