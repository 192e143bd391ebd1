import { useEffect, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { byTime, type Fill, isOpen, type Order, rowKey } from "../account/order.ts";
import { tTrade } from "../account/trade_texts.ts";
import { useChanges } from "../common/changes.ts";
import { divide, formatFixed, multiply } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { market } from "../market/market.ts";
import { formatters } from "../ticket/formatters.ts";
import { OpenOrder } from "./open_order.tsx";
import { DateCell, FillProgress, OrderTypeLabel, SideLabel, statusLabel } from "./order_cells.tsx";
import { ConfirmButton, Table } from "./table.tsx";

type Tab = "open" | "myTrades" | "history";

const MAX_ROWS = 100;

export function OrdersPanel() {
  useChanges("account", "market", "settings");
  const [tab, setTab] = useState<Tab>("open");
  const { instrument } = market;
  const symbol = instrument?.name ?? "";
  useEffect(() => void account.loadSymbol(symbol), [symbol]);
  const newest = (orders: Order[]) => orders.sort(byTime).slice(0, MAX_ROWS);
  const orders = [...account.orders.values()];
  // A market order is open only briefly, between two execution reports.
  const open = newest(orders.filter((order) => isOpen(order) && order.type !== "MARKET"));
  const inSymbol = <T extends { symbol: string }>(rows: Iterable<T>) =>
    [...rows].filter((row) => row.symbol === symbol);
  return (
    <section id="orders" aria-label={t("order")}>
      <div class="tabs">
        {(["open", "myTrades", "history"] as const).map((item) => (
          <button type="button" key={item} aria-pressed={tab === item} onClick={() => setTab(item)}>
            {t(item)} {item === "open" && open.length > 0 && <span class="soft">{open.length}</span>}
          </button>
        ))}
        <span class="grow" />
        {tab === "open" && open.some((order) => order.symbol === symbol) && (
          <ConfirmButton
            key={symbol}
            textKey="cancelAll"
            confirmKey="confirmCancelAll"
            action={() => account.cancelAll(symbol)}
          />
        )}
      </div>
      {tab === "open" && <OpenOrders orders={open} />}
      {tab === "myTrades" && <Fills fills={inSymbol(account.fills.values())} />}
      {tab === "history" && <History orders={newest(inSymbol(orders).filter((order) => !isOpen(order)))} />}
    </section>
  );
}

function OpenOrders({ orders }: { orders: Order[] }) {
  return (
    <Table
      columns={[
        tTrade("date"),
        t("pair"),
        t("order"),
        t("price"),
        t("amount"),
        t("filled"),
        tTrade("total"),
        "",
      ]}
      empty={t("noOpenOrders")}
      state={account.isLive ? "ready" : account.wasLive ? "stale" : "loading"}
    >
      {orders.map((order) => {
        const list =
          order.list === null
            ? [order]
            : orders.filter((leg) => leg.list === order.list && leg.symbol === order.symbol);
        return (
          <OpenOrder
            key={rowKey(order)}
            order={order}
            legIndex={list.indexOf(order)}
            legCount={list.length}
          />
        );
      })}
    </Table>
  );
}

function Fills({ fills }: { fills: Fill[] }) {
  const newest = fills.sort((a, b) => b.time - a.time).slice(0, MAX_ROWS);
  return (
    <Table
      columns={[tTrade("date"), t("pair"), t("order"), t("price"), t("amount"), tTrade("total"), t("fee")]}
      empty={t("noTrades")}
      state={account.historyState}
    >
      {newest.map((fill) => {
        const { name, price, amount } = formatters(fill.symbol);
        return (
          <tr key={`${fill.id} ${fill.order}`}>
            <DateCell time={fill.time} />
            <td class="soft">{name}</td>
            <td>
              <SideLabel side={fill.side} />
            </td>
            <td>{price(fill.price)}</td>
            <td>{amount(fill.amount)}</td>
            <td>{price(multiply(fill.price, fill.amount))}</td>
            <td class="soft">
              {formatFixed(fill.fee, 8)} {fill.feeAsset}
            </td>
          </tr>
        );
      })}
    </Table>
  );
}

function History({ orders }: { orders: Order[] }) {
  return (
    <Table
      columns={[tTrade("date"), t("pair"), t("order"), t("price"), t("amount"), t("filled"), t("status")]}
      empty={t("noHistory")}
      state={account.historyState}
    >
      {orders.map((order) => {
        const { name, price, amount } = formatters(order.symbol);
        const paid = order.price > 0n ? order.price : divide(order.value, order.filled);
        return (
          <tr key={order.id}>
            <DateCell time={order.time} />
            <td class="soft">{name}</td>
            <td>
              <OrderTypeLabel order={order} />
            </td>
            <td>{paid > 0n ? price(paid) : "–"}</td>
            <td>{amount(order.amount > 0n ? order.amount : order.filled)}</td>
            <FillProgress order={order} />
            <td>{statusLabel(order.status)}</td>
          </tr>
        );
      })}
    </Table>
  );
}
