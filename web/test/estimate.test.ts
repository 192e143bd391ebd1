import assert from "node:assert/strict";
import { test } from "node:test";
import { placeMethod } from "../src/account/order.ts";
import { formatExact, parse } from "../src/common/decimal.ts";
import type { MarketContext, OrderDraft } from "../src/ticket/draft.ts";
import { amountForPercent, estimateOrder } from "../src/ticket/estimate.ts";
import { buildRequest } from "../src/ticket/request.ts";

const level = (price: string, amount: string) => ({ price: parse(price), amount: parse(amount) });
const context: MarketContext = {
  instrument: {
    name: "BTCUSDT",
    symbol: "BTCUSDT",
    isContract: false,
    base: "BTC",
    quote: "USDT",
    status: "TRADING",
    orderTypes: ["LIMIT", "LIMIT_MAKER", "MARKET"],
    allowsQuoteQty: true,
    allowsTrailingStop: true,
    allowsOco: true,
    allowsOpo: true,
    maxIcebergParts: 100n,
    tick: parse("0.01"),
    lot: parse("0.00001"),
    minAmount: parse("0.00001"),
    minNotional: parse("5"),
    priceDecimals: 2,
    amountDecimals: 5,
  },
  bids: [level("100", "1"), level("99", "1")],
  asks: [level("101", "1"), level("110", "5")],
  last: parse("100"),
  fees: { taker: parse("0.001"), maker: parse("0.001") },
  free: { base: parse("2"), quote: parse("1000") },
};
const limit: OrderDraft = {
  side: "BUY",
  kind: "limit",
  price: parse("101"),
  trigger: null,
  trail: null,
  activation: null,
  profit: null,
  bracket: null,
  amount: parse("1.5"),
  displayQty: null,
  inQuote: false,
  postOnly: false,
  timeInForce: "GTC",
};
const market: OrderDraft = { ...limit, kind: "market", price: null };

test("a limit order fills what it can and rests with the remainder", () => {
  const estimate = estimateOrder(limit, context);
  assert.equal(formatExact(estimate.filled), "1");
  assert.equal(formatExact(estimate.resting), "0.5");
  assert.equal(formatExact(estimate.pays), "151.5");
  assert.equal(formatExact(estimate.fee), "0.0015");
  assert.equal(formatExact(estimate.receives), "1.4985");
  assert.equal(estimate.warning, null);
  assert.equal(estimateOrder({ ...limit, timeInForce: "FOK" }, context).filled, 0n);
  assert.equal(estimateOrder({ ...limit, postOnly: true }, context).filled, 0n);
});

test("a bad price raises a warning with the loss in the quote asset", () => {
  const deep = estimateOrder({ ...market, amount: parse("3") }, context);
  assert.equal(deep.warning?.textKey, "warnPrice");
  assert.equal(formatExact(deep.warning?.loss ?? 0n), "19.5");
  assert.equal(estimateOrder({ ...market, amount: parse("7") }, context).warning?.textKey, "warnLiquidity");
  assert.equal(estimateOrder({ ...limit, price: parse("1000") }, context).warning?.textKey, "warnPrice");
  assert.equal(estimateOrder({ ...market, amount: parse("0.5") }, context).warning, null);
});

test("an order that the exchange would reject gets an error on the offending field", () => {
  assert.equal(
    estimateOrder({ ...limit, price: parse("101.001") }, context).priceError?.textKey,
    "tickError",
  );
  assert.equal(
    estimateOrder({ ...limit, amount: parse("0.000001") }, context).amountError?.textKey,
    "lotError",
  );
  assert.equal(estimateOrder({ ...limit, amount: parse("0.001") }, context).amountError?.textKey, "lowValue");
  assert.equal(estimateOrder({ ...limit, amount: parse("10") }, context).insufficientBalance, true);
  assert.equal(
    estimateOrder({ ...limit, side: "SELL", amount: parse("2") }, context).insufficientBalance,
    false,
  );
});

test("a percentage of the balance gives an amount, even without a price or funds", () => {
  assert.equal(formatExact(amountForPercent(100n, limit, context)), "9.90099");
  assert.equal(formatExact(amountForPercent(50n, { ...limit, side: "SELL" }, context)), "1");
  assert.equal(formatExact(amountForPercent(10n, market, context)), "0.99009");
  const unfunded = { ...context, free: { base: 0n, quote: 0n } };
  assert.equal(amountForPercent(100n, { ...limit, price: null }, unfunded), 0n);
});

test("the request matches the form", () => {
  assert.deepEqual(buildRequest(limit, context), {
    symbol: "BTCUSDT",
    side: "BUY",
    type: "LIMIT",
    timeInForce: "GTC",
    price: "101",
    quantity: "1.5",
  });
  assert.equal(buildRequest({ ...limit, postOnly: true }, context).type, "LIMIT_MAKER");
  assert.equal(buildRequest({ ...market, inQuote: true }, context).quoteOrderQty, "1.5");
});

test("a trailing stop is sent with a trailing delta", () => {
  const stop: OrderDraft = { ...limit, kind: "stop", side: "SELL", price: null, trail: parse("0.015") };
  assert.deepEqual(buildRequest(stop, context), {
    symbol: "BTCUSDT",
    side: "SELL",
    type: "STOP_LOSS",
    quantity: "1.5",
    trailingDelta: "150",
  });
  const entry = estimateOrder({ ...stop, side: "BUY" }, context);
  assert.equal(formatExact(entry.pays), "159.8625"); // 5 % more than 1.5 % above the last price
  assert.equal(entry.triggerError, null);
  assert.equal(estimateOrder({ ...stop, trail: parse("0.25") }, context).triggerError?.textKey, "trailError");
});

test("a stop with a take profit becomes an OCO", () => {
  const stop: OrderDraft = {
    ...limit,
    kind: "stop",
    side: "SELL",
    price: null,
    trigger: parse("90"),
    profit: parse("120"),
  };
  const pair = {
    symbol: "BTCUSDT",
    side: "SELL",
    quantity: "1.5",
    aboveType: "LIMIT_MAKER",
    abovePrice: "120",
  };
  assert.deepEqual(buildRequest(stop, context), { ...pair, belowStopPrice: "90", belowType: "STOP_LOSS" });
  assert.equal(estimateOrder(stop, context).profitError, null);
  assert.equal(estimateOrder({ ...stop, profit: parse("95") }, context).profitError?.textKey, "profitError");
  assert.equal(
    estimateOrder({ ...stop, trigger: parse("110") }, context).profitError?.textKey,
    "profitError",
  );
  assert.equal(buildRequest({ ...stop, side: "BUY", trigger: parse("110") }, context).aboveType, "STOP_LOSS");
});

test("the trigger price decides between stop loss and take profit", () => {
  const stop: OrderDraft = { ...limit, kind: "stop", side: "SELL", price: null, trigger: parse("90") };
  assert.deepEqual(buildRequest(stop, context), {
    symbol: "BTCUSDT",
    side: "SELL",
    type: "STOP_LOSS",
    quantity: "1.5",
    stopPrice: "90",
  });
  const bounded = buildRequest({ ...stop, trigger: parse("120"), price: parse("119") }, context);
  assert.deepEqual([bounded.type, bounded.price, bounded.timeInForce], ["TAKE_PROFIT_LIMIT", "119", "GTC"]);
  assert.equal(buildRequest({ ...stop, side: "BUY", trigger: parse("120") }, context).type, "STOP_LOSS");
  const estimate = estimateOrder({ ...stop, side: "BUY", trigger: parse("120") }, context);
  assert.equal(formatExact(estimate.pays), "189"); // 5 % more than the trigger
  assert.equal(formatExact(estimate.resting), "1.5");
  assert.equal(
    estimateOrder({ ...stop, trigger: parse("100") }, context).triggerError?.textKey,
    "triggerError",
  );
});

test("an iceberg's visible amount must be within the symbol's limits", () => {
  const iceberg: OrderDraft = { ...limit, displayQty: parse("0.3") };
  assert.equal(estimateOrder(iceberg, context).displayQtyError, null);
  assert.equal(buildRequest(iceberg, context).icebergQty, "0.3");
  assert.ok(
    !("icebergQty" in buildRequest({ ...limit, displayQty: limit.amount }, context)),
    "a fully visible order is not an iceberg",
  );
  const error = (displayQty: string, amount = "1.5") =>
    estimateOrder({ ...limit, displayQty: parse(displayQty), amount: parse(amount) }, context)
      .displayQtyError;
  assert.deepEqual(error("2"), { textKey: "displayQtyHigh", value: parse("1.5") });
  assert.deepEqual(error("0.01499"), { textKey: "displayQtyLow", value: parse("0.015") });
  assert.deepEqual(error("0.001", "0.10001"), { textKey: "displayQtyLow", value: parse("0.00101") });
  assert.deepEqual(error("0"), { textKey: "displayQtyLow", value: parse("0.015") });
  assert.equal(error("0.100001")?.textKey, "lotError");
  assert.equal(error("0.015"), null);
});

const entry: OrderDraft = {
  ...limit,
  price: parse("100"),
  amount: parse("1"),
  bracket: { profit: parse("120"), stop: parse("90"), trail: null },
};
const withBracket = (bracket: Partial<OrderDraft["bracket"]>): OrderDraft => ({
  ...entry,
  bracket: { profit: null, stop: null, trail: null, ...bracket },
});

test("a bracket order is a single request", () => {
  const working = {
    symbol: "BTCUSDT",
    workingSide: "BUY",
    workingType: "LIMIT",
    workingTimeInForce: "GTC",
    workingPrice: "100",
    workingQuantity: "1",
    pendingSide: "SELL",
  };
  const both = buildRequest(entry, context);
  assert.deepEqual(both, {
    ...working,
    pendingAboveType: "LIMIT_MAKER",
    pendingAbovePrice: "120",
    pendingBelowType: "STOP_LOSS",
    pendingBelowStopPrice: "90",
  });
  assert.equal(placeMethod(both), "orderList.place.opoco");
  const single = buildRequest(withBracket({ trail: parse("0.02") }), context);
  assert.deepEqual(single, { ...working, pendingType: "STOP_LOSS", pendingTrailingDelta: "200" });
  assert.equal(placeMethod(single), "orderList.place.opo");
  const profit = buildRequest(withBracket({ profit: parse("120") }), context);
  assert.deepEqual(profit, { ...working, pendingType: "LIMIT_MAKER", pendingPrice: "120" });
  const hidden = buildRequest({ ...entry, displayQty: parse("0.1"), postOnly: true }, context);
  assert.deepEqual([hidden.workingIcebergQty, hidden.workingType], ["0.1", "LIMIT_MAKER"]);
  assert.equal(placeMethod(buildRequest(limit, context)), "order.place");
});

test("a bracket's estimated profit and loss include all fees", () => {
  const { exits } = estimateOrder(entry, context);
  assert.equal(formatExact(exits?.profit ?? 0n), "19.76012"); // 0.999 * 120 * 0.999 - 100
  assert.equal(formatExact(-(exits?.stop ?? 0n)), "10.17991");
  const cheap = estimateOrder({ ...entry, price: parse("105") }, context); // bought at 101
  assert.equal(formatExact(cheap.exits?.profit ?? 0n), "18.76012");
  assert.equal(estimateOrder({ ...entry, price: null }, context).exits?.profit, null);
});

test("an invalid take profit or stop loss gets an error on its field", () => {
  const profit = (price: string) =>
    estimateOrder(withBracket({ profit: parse(price) }), context).exits?.profitError;
  const stop = (price: string) =>
    estimateOrder(withBracket({ stop: parse(price) }), context).exits?.stopError;
  assert.deepEqual(profit("100"), { textKey: "profitLow", value: parse("100") });
  assert.equal(profit("120.001")?.textKey, "tickError");
  assert.deepEqual(stop("100"), { textKey: "stopHigh", value: parse("100") });
  assert.equal(stop("90"), null);
  const trailing = estimateOrder(withBracket({ trail: parse("0.5") }), context);
  assert.equal(trailing.exits?.stopError?.textKey, "trailError");
  // The notional is 5.5 at entry, but below the minimum of 5 at the stop's limit price.
  const small = estimateOrder({ ...entry, amount: parse("0.055") }, context);
  assert.equal(small.amountError, null);
  assert.equal(small.exits?.stopError?.textKey, "exitTooSmall");
  assert.equal(small.exits?.profitError, null);
});
