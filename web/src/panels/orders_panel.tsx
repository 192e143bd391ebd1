import { useEffect, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { byTime, type Fill, isOpen, keyOf, type Order } from "../account/order.ts";
import { useChanges } from "../common/changes.ts";
import { divide, multiply, show } from "../common/decimal.ts";
import { say, type Word } from "../common/i18n.ts";
import { clock } from "../common/time.ts";
import { market } from "../market/market.ts";
import { OpenOrder } from "./open_order.tsx";
import { KindOf, numbers, Part, SideOf } from "./order_cells.tsx";
import { Table, TwoClicks } from "./table.tsx";

type Tab = "open" | "myTrades" | "history";

const SHOWN_ROWS = 100;

export function OrdersPanel() {
  useChanges("account", "market", "settings");
  const [tab, setTab] = useState<Tab>("open");
  const { instrument } = market;
  const symbol = instrument?.name ?? "";
  useEffect(() => void account.readSymbol(symbol), [symbol]);
  const newest = (orders: Order[]) => orders.sort(byTime).slice(0, SHOWN_ROWS);
  const orders = [...account.orders.values()];
  // A market order is open only between two reports.
  const open = newest(orders.filter((order) => isOpen(order) && order.type !== "MARKET"));
  const here = <T extends { symbol: string }>(rows: Iterable<T>) =>
    [...rows].filter((row) => row.symbol === symbol);
  return (
    <section id="orders" aria-label={say("order")}>
      <div class="tabs">
        {(["open", "myTrades", "history"] as const).map((one) => (
          <button type="button" key={one} aria-pressed={tab === one} onClick={() => setTab(one)}>
            {say(one)} {one === "open" && open.length > 0 && <span class="soft">{open.length}</span>}
          </button>
        ))}
        <span class="grow" />
        {tab === "open" && open.some((order) => order.symbol === symbol) && (
          <TwoClicks word="cancelAll" sure="cancelAllSure" act={() => account.cancelAll(symbol)} />
        )}
      </div>
      <div class="scroll">
        {tab === "open" && <OpenOrders orders={open} />}
        {tab === "myTrades" && <Fills fills={here(account.fills.values())} />}
        {tab === "history" && <History orders={newest(here(orders).filter((order) => !isOpen(order)))} />}
      </div>
    </section>
  );
}

function OpenOrders({ orders }: { orders: Order[] }) {
  return (
    <Table heads={["time", "pair", "order", "price", "amount", "filled", "value", ""]} empty="noOpenOrders">
      {orders.map((order) => {
        const list = order.list === null ? [order] : orders.filter((one) => one.list === order.list);
        return (
          <OpenOrder key={keyOf(order)} order={order} place={list.indexOf(order)} together={list.length} />
        );
      })}
    </Table>
  );
}

function Fills({ fills }: { fills: Fill[] }) {
  const newest = fills.sort((a, b) => b.time - a.time).slice(0, SHOWN_ROWS);
  return (
    <Table heads={["time", "pair", "order", "price", "amount", "value", "fee"]} empty="noTrades">
      {newest.map((fill) => {
        const { name, price, amount } = numbers(fill.symbol);
        return (
          <tr key={`${fill.id} ${fill.order}`}>
            <td class="soft">{clock(fill.time)}</td>
            <td class="soft">{name}</td>
            <td>
              <SideOf side={fill.side} />
            </td>
            <td>{price(fill.price)}</td>
            <td>{amount(fill.amount)}</td>
            <td>{price(multiply(fill.price, fill.amount))}</td>
            <td class="soft">
              {show(fill.fee, 8)} {fill.feeAsset}
            </td>
          </tr>
        );
      })}
    </Table>
  );
}

const STATES: Record<string, Word> = {
  CANCELED: "CANCELED",
  EXPIRED: "EXPIRED",
  EXPIRED_IN_MATCH: "EXPIRED",
  FILLED: "FILLED",
  REJECTED: "REJECTED",
};

function History({ orders }: { orders: Order[] }) {
  return (
    <Table heads={["time", "pair", "order", "price", "amount", "filled", "status"]} empty="noHistory">
      {orders.map((order) => {
        const { name, price, amount } = numbers(order.symbol);
        const paid = order.price > 0n ? order.price : divide(order.value, order.filled);
        const state = STATES[order.status];
        return (
          <tr key={order.id}>
            <td class="soft">{clock(order.time)}</td>
            <td class="soft">{name}</td>
            <td>
              <KindOf order={order} />
            </td>
            <td>{paid > 0n ? price(paid) : "–"}</td>
            <td>{amount(order.amount > 0n ? order.amount : order.filled)}</td>
            <Part order={order} />
            <td>{state ? say(state) : order.status}</td>
          </tr>
        );
      })}
    </Table>
  );
}
