// Below the chart of a perpetual contract: the user's positions and open orders in all contracts.
import { useState } from "preact/hooks";
import { type ContractOrder, contracts, type Holding } from "../account/futures.ts";
import { size } from "../account/margin.ts";
import { useChanges } from "../common/changes.ts";
import { show } from "../common/decimal.ts";
import { say } from "../common/i18n.ts";
import { clock } from "../common/time.ts";
import { numbers, SideOf } from "./order_cells.tsx";
import { Table, TwoClicks } from "./table.tsx";

export function PositionsPanel() {
  useChanges("account", "market", "settings");
  const [tab, setTab] = useState<"positions" | "open">("positions");
  const held = contracts.holdings.filter(({ amount }) => amount !== 0n);
  const counts = { positions: held.length, open: contracts.orders.length };
  return (
    <section id="positions" aria-label={say("positions")}>
      <div class="tabs">
        {(["positions", "open"] as const).map((one) => (
          <button type="button" key={one} aria-pressed={tab === one} onClick={() => setTab(one)}>
            {say(one)} {counts[one] > 0 && <span class="soft">{counts[one]}</span>}
          </button>
        ))}
      </div>
      <div class="scroll">
        {tab === "positions" ? <Positions holdings={held} /> : <Orders orders={contracts.orders} />}
      </div>
    </section>
  );
}

function Positions({ holdings }: { holdings: Holding[] }) {
  return (
    <Table
      heads={["pair", "position", "entry", "liquidation", "margin", "unrealised", ""]}
      empty="noPositions"
    >
      {holdings.map((holding) => {
        const { name, price, amount } = numbers(`${holding.symbol}.P`);
        const isLong = holding.amount > 0n;
        return (
          <tr key={`${holding.symbol} ${holding.side}`}>
            <td class="soft">{name}</td>
            <td>
              <span class={isLong ? "buy" : "sell"}>{say(isLong ? "long" : "short")}</span>{" "}
              {amount(size(holding.amount))}
            </td>
            <td>{price(holding.average)}</td>
            <td>{holding.liquidation > 0n ? price(holding.liquidation) : "–"}</td>
            <td>
              {show(holding.margin ?? holding.initial, 2)}{" "}
              <span class="soft">{String(holding.leverage)}×</span>
            </td>
            <td class={holding.profit < 0n ? "sell" : "buy"}>
              {holding.profit > 0n && "+"}
              {show(holding.profit, 2)}
            </td>
            <td>
              <TwoClicks word="closePosition" sure="closeSure" act={() => contracts.close(holding)} />
            </td>
          </tr>
        );
      })}
    </Table>
  );
}

function Orders({ orders }: { orders: ContractOrder[] }) {
  return (
    <Table heads={["pair", "order", "price", "trigger", "time", "amount", ""]} empty="noOpenOrders">
      {orders.map((order) => {
        const { name, price, amount } = numbers(`${order.symbol}.P`);
        return (
          <tr key={`${order.symbol} ${JSON.stringify(order.id)}`}>
            <td class="soft">{name}</td>
            <td>
              <SideOf side={order.side} type={order.type} />
            </td>
            <td>{order.price > 0n ? price(order.price) : say("market")}</td>
            <td>{order.trigger > 0n ? price(order.trigger) : "–"}</td>
            <td class="soft">{clock(order.time)}</td>
            <td>{order.amount > 0n ? amount(order.amount) : say("all")}</td>
            <td>
              <button type="button" class="small cancel" onClick={() => void contracts.cancel(order)}>
                {say("cancel")}
              </button>
            </td>
          </tr>
        );
      })}
    </Table>
  );
}
