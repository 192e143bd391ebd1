// The panel below a futures chart: the user's positions and open orders in all contracts.
import { useState } from "preact/hooks";
import { type FuturesOrder, futures, type PositionRisk } from "../account/futures.ts";
import { abs } from "../account/margin.ts";
import { useChanges } from "../common/changes.ts";
import { formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { formatTime } from "../common/time.ts";
import { formatters, SideLabel } from "./order_cells.tsx";
import { ConfirmButton, Table } from "./table.tsx";

export function PositionsPanel() {
  useChanges("account", "market", "settings");
  const [tab, setTab] = useState<"positions" | "open">("positions");
  const openPositions = futures.positions.filter(({ amount }) => amount !== 0n);
  const counts = { positions: openPositions.length, open: futures.orders.length };
  return (
    <section id="positions" aria-label={t("positions")}>
      <div class="tabs">
        {(["positions", "open"] as const).map((item) => (
          <button type="button" key={item} aria-pressed={tab === item} onClick={() => setTab(item)}>
            {t(item)} {counts[item] > 0 && <span class="soft">{counts[item]}</span>}
          </button>
        ))}
      </div>
      <div class="scroll">
        {tab === "positions" ? <Positions positions={openPositions} /> : <Orders orders={futures.orders} />}
      </div>
    </section>
  );
}

function Positions({ positions }: { positions: PositionRisk[] }) {
  return (
    <Table
      columns={["pair", "position", "entry", "liquidation", "margin", "unrealised", ""]}
      empty="noPositions"
    >
      {positions.map((position) => {
        const { name, price, amount } = formatters(`${position.symbol}.P`);
        const isLong = position.amount > 0n;
        return (
          <tr key={`${position.symbol} ${position.side}`}>
            <td class="soft">{name}</td>
            <td>
              <span class={isLong ? "buy" : "sell"}>{t(isLong ? "long" : "short")}</span>{" "}
              {amount(abs(position.amount))}
            </td>
            <td>{price(position.entryPrice)}</td>
            <td>{position.liquidation > 0n ? price(position.liquidation) : "–"}</td>
            <td>
              {formatFixed(position.margin ?? position.initial, 2)}{" "}
              <span class="soft">{String(position.leverage)}×</span>
            </td>
            <td class={position.unrealisedPnl < 0n ? "sell" : "buy"}>
              {position.unrealisedPnl > 0n && "+"}
              {formatFixed(position.unrealisedPnl, 2)}
            </td>
            <td>
              <ConfirmButton
                textKey="closePosition"
                confirmKey="confirmClose"
                action={() => futures.close(position)}
              />
            </td>
          </tr>
        );
      })}
    </Table>
  );
}

function Orders({ orders }: { orders: FuturesOrder[] }) {
  return (
    <Table columns={["pair", "order", "price", "trigger", "time", "amount", ""]} empty="noOpenOrders">
      {orders.map((order) => {
        const { name, price, amount } = formatters(`${order.symbol}.P`);
        return (
          <tr key={`${order.symbol} ${JSON.stringify(order.id)}`}>
            <td class="soft">{name}</td>
            <td>
              <SideLabel side={order.side} type={order.type} />
            </td>
            <td>{order.price > 0n ? price(order.price) : t("market")}</td>
            <td>{order.trigger > 0n ? price(order.trigger) : "–"}</td>
            <td class="soft">{formatTime(order.time)}</td>
            <td>{order.amount > 0n ? amount(order.amount) : t("all")}</td>
            <td>
              <button type="button" class="small cancel" onClick={() => void futures.cancel(order)}>
                {t("cancel")}
              </button>
            </td>
          </tr>
        );
      })}
    </Table>
  );
}
