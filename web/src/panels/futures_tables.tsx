// The futures tables other than positions: open orders in all contracts, and the selected contract's history.
import { useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { attachedExits } from "../account/attached_exits.ts";
import { futures } from "../account/futures.ts";
import { cancelOrder } from "../account/futures_actions.ts";
import { HISTORY_ROWS, readIncome, readOrderHistory, readTrades } from "../account/futures_queries.ts";
import { contractName, type FuturesOrder, orderKey } from "../account/futures_rows.ts";
import { tTrade } from "../account/trade_texts.ts";
import { formatExact, formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { useResource } from "../common/resource.ts";
import type { Instrument } from "../market/instrument.ts";
import { formatters } from "../ticket/formatters.ts";
import { DateCell, SideLabel, Signed, statusLabel } from "./order_cells.tsx";
import { Table } from "./table.tsx";

const REFRESH_MS = 5_000;
/** An income query has a request weight of 30. */
const INCOME_REFRESH_MS = 15_000;

function useHistory<T>(
  name: string,
  { symbol }: Instrument,
  read: (symbol: string) => Promise<T[]>,
  refreshMs = REFRESH_MS,
) {
  const key = account.wasLive ? `${name} ${symbol} ${account.user}` : null;
  const { value: rows = [], state } = useResource(key, () => read(symbol), refreshMs);
  return { rows, state, note: rows.length >= HISTORY_ROWS && tTrade("newestOnly") };
}

const orderColumns = () => [
  tTrade("date"),
  tTrade("symbol"),
  t("order"),
  t("price"),
  t("trigger"),
  t("amount"),
  t("filled"),
];

function OrderCells({ order }: { order: FuturesOrder }) {
  const { name, price, amount } = formatters(contractName(order.symbol));
  const isConditional = "algoId" in order.id;
  const awaitsRise = order.type.startsWith("STOP_LOSS") === (order.side === "BUY");
  const conditions = [
    order.trigger > 0n && `${awaitsRise ? "≥" : "≤"} ${price(order.trigger)}`,
    order.callbackRate > 0n && `${formatExact(order.callbackRate)} %`,
  ];
  const exits = attachedExits(order.clientId);
  const triggerOf = (type: string) => {
    const exit = exits.find((item) => item.type === type);
    return exit ? price(exit.trigger) : "–";
  };
  return (
    <>
      <DateCell time={order.time} />
      <td class="soft">{name}</td>
      <td>
        <SideLabel side={order.side} type={order.type} />
        {exits.length > 0 && (
          <div class="remark attached">
            {tTrade("tpSl")} {triggerOf("TAKE_PROFIT")} / {triggerOf("STOP_LOSS")}
          </div>
        )}
        {order.isReducing && (
          <div class="remark">{order.endsWithPosition ? tTrade("endsWithPosition") : t("reduceOnly")}</div>
        )}
      </td>
      <td>{order.price > 0n ? price(order.price) : t("market")}</td>
      <td>
        {conditions.filter(Boolean).join(", ") || "–"}
        {isConditional && (
          <div class="remark">{order.workingType === "MARK_PRICE" ? t("mark") : tTrade("lastPrice")}</div>
        )}
      </td>
      <td>{order.amount > 0n ? amount(order.amount) : tTrade("entirePosition")}</td>
      <td>
        {isConditional ? "–" : amount(order.filled)}
        {order.filled > 0n && (
          <div class="remark" title={tTrade("averagePrice")}>
            @ {price(order.averagePrice)}
          </div>
        )}
      </td>
    </>
  );
}

function CancelButton({ order }: { order: FuturesOrder }) {
  const [isBusy, setBusy] = useState(false);
  const cancel = async () => {
    setBusy(true);
    await cancelOrder(order);
    setBusy(false);
  };
  return (
    <button type="button" class="small cancel" disabled={isBusy} onClick={cancel}>
      {t("cancel")}
    </button>
  );
}

export function OpenOrders() {
  return (
    <Table columns={[...orderColumns(), ""]} empty={t("noOpenOrders")} state={futures.state}>
      {futures.orders.map((order) => (
        <tr key={orderKey(order)}>
          <OrderCells order={order} />
          <td>
            <CancelButton order={order} />
          </td>
        </tr>
      ))}
    </Table>
  );
}

export function OrderHistory({ instrument }: { instrument: Instrument }) {
  const { rows, state, note } = useHistory("orders", instrument, readOrderHistory);
  return (
    <Table columns={[...orderColumns(), t("status")]} empty={t("noHistory")} state={state} footer={note}>
      {rows.map((order) => (
        <tr key={orderKey(order)}>
          <OrderCells order={order} />
          <td>{statusLabel(order.status)}</td>
        </tr>
      ))}
    </Table>
  );
}

export function TradeHistory({ instrument }: { instrument: Instrument }) {
  const { rows, state, note } = useHistory("trades", instrument, readTrades);
  const { name, price, amount } = formatters(instrument.name);
  const columns = [
    tTrade("date"),
    tTrade("symbol"),
    tTrade("side"),
    t("price"),
    t("amount"),
    tTrade("role"),
    t("fee"),
    t("realised"),
  ];
  return (
    <Table columns={columns} empty={t("noTrades")} state={state} footer={note}>
      {rows.map((trade) => (
        <tr key={trade.key}>
          <DateCell time={trade.time} />
          <td class="soft">{name}</td>
          <td>
            <SideLabel side={trade.side} />
          </td>
          <td>{price(trade.price)}</td>
          <td>{amount(trade.amount)}</td>
          <td class="soft">{tTrade(trade.isMaker ? "maker" : "taker")}</td>
          <td class="soft">
            {formatFixed(trade.fee, 4)} {instrument.quote}
          </td>
          <td>
            <Signed value={trade.realisedPnl} decimals={4} />
          </td>
        </tr>
      ))}
    </Table>
  );
}

export function IncomeHistory({
  instrument,
  type,
}: {
  instrument: Instrument;
  type: "REALIZED_PNL" | "FUNDING_FEE";
}) {
  const { rows, state, note } = useHistory(
    type,
    instrument,
    (symbol) => readIncome(symbol, type),
    INCOME_REFRESH_MS,
  );
  const [title, empty] =
    type === "FUNDING_FEE"
      ? [tTrade("fundingFees"), tTrade("noFunding")]
      : [t("realised"), tTrade("noRealisedPnl")];
  const total = rows.reduce((sum, { amount }) => sum + amount, 0n);
  const footer = (
    <>
      {note} {tTrade("totalShown")} <Signed value={total} decimals={4} unit={instrument.quote} />
    </>
  );
  return (
    <Table columns={[tTrade("date"), tTrade("symbol"), title]} empty={empty} state={state} footer={footer}>
      {rows.map(({ key, time, amount }) => (
        <tr key={key}>
          <DateCell time={time} />
          <td class="soft">{formatters(instrument.name).name}</td>
          <td>
            <Signed value={amount} decimals={4} unit={instrument.quote} />
          </td>
        </tr>
      ))}
    </Table>
  );
}
