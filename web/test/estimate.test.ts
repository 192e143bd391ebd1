import assert from "node:assert/strict";
import { test } from "node:test";
import { methodOf } from "../src/account/order.ts";
import { parse, write } from "../src/common/decimal.ts";
import type { Surroundings, Wish } from "../src/ticket/draft.ts";
import { planOf, shareOf } from "../src/ticket/estimate.ts";
import { requestOf } from "../src/ticket/request.ts";

const level = (price: string, amount: string) => ({ price: parse(price), amount: parse(amount) });
const around: Surroundings = {
  instrument: {
    name: "BTCUSDT",
    symbol: "BTCUSDT",
    isContract: false,
    base: "BTC",
    quote: "USDT",
    status: "TRADING",
    orderTypes: ["LIMIT", "LIMIT_MAKER", "MARKET"],
    quoteAmounts: true,
    trails: true,
    pairs: true,
    protects: true,
    parts: 100n,
    tick: parse("0.01"),
    lot: parse("0.00001"),
    minAmount: parse("0.00001"),
    minValue: parse("5"),
    priceDecimals: 2,
    amountDecimals: 5,
  },
  bids: [level("100", "1"), level("99", "1")],
  asks: [level("101", "1"), level("110", "5")],
  last: parse("100"),
  fees: { taker: parse("0.001"), maker: parse("0.001") },
  free: { base: parse("2"), quote: parse("1000") },
};
const limit: Wish = {
  side: "BUY",
  kind: "limit",
  price: parse("101"),
  trigger: null,
  trail: null,
  profit: null,
  protection: null,
  amount: parse("1.5"),
  shown: null,
  inQuote: false,
  postOnly: false,
  timeInForce: "GTC",
};
const market: Wish = { ...limit, kind: "market", price: null };

test("a limit order fills what it can and waits with the rest", () => {
  const plan = planOf(limit, around);
  assert.equal(write(plan.filled), "1");
  assert.equal(write(plan.waits), "0.5");
  assert.equal(write(plan.gives), "151.5");
  assert.equal(write(plan.fee), "0.0015");
  assert.equal(write(plan.gets), "1.4985");
  assert.equal(plan.warning, null);
  assert.equal(planOf({ ...limit, timeInForce: "FOK" }, around).filled, 0n);
  assert.equal(planOf({ ...limit, postOnly: true }, around).filled, 0n);
});

test("the user hears of a bad price before the order, with the loss in money", () => {
  const deep = planOf({ ...market, amount: parse("3") }, around);
  assert.equal(deep.warning?.word, "warnPrice");
  assert.equal(write(deep.warning?.loss ?? 0n), "19.5");
  assert.equal(planOf({ ...market, amount: parse("7") }, around).warning?.word, "warnDeep");
  assert.equal(planOf({ ...limit, price: parse("1000") }, around).warning?.word, "warnPrice");
  assert.equal(planOf({ ...market, amount: parse("0.5") }, around).warning, null);
});

test("what the exchange would refuse stands at its field", () => {
  assert.equal(planOf({ ...limit, price: parse("101.001") }, around).priceProblem?.word, "tickError");
  assert.equal(planOf({ ...limit, amount: parse("0.000001") }, around).amountProblem?.word, "lotError");
  assert.equal(planOf({ ...limit, amount: parse("0.001") }, around).amountProblem?.word, "lowValue");
  assert.equal(planOf({ ...limit, amount: parse("10") }, around).moneyProblem, true);
  assert.equal(planOf({ ...limit, side: "SELL", amount: parse("2") }, around).moneyProblem, false);
});

test("a share of the money needs neither a price nor money", () => {
  assert.equal(write(shareOf(100n, limit, around)), "9.90099");
  assert.equal(write(shareOf(50n, { ...limit, side: "SELL" }, around)), "1");
  assert.equal(write(shareOf(10n, market, around)), "0.99009");
  const poor = { ...around, free: { base: 0n, quote: 0n } };
  assert.equal(shareOf(100n, { ...limit, price: null }, poor), 0n);
});

test("the request has what the form says", () => {
  assert.deepEqual(requestOf(limit, around), {
    symbol: "BTCUSDT",
    side: "BUY",
    type: "LIMIT",
    timeInForce: "GTC",
    price: "101",
    quantity: "1.5",
  });
  assert.equal(requestOf({ ...limit, postOnly: true }, around).type, "LIMIT_MAKER");
  assert.equal(requestOf({ ...market, inQuote: true }, around).quoteOrderQty, "1.5");
});

test("a trigger that follows the price", () => {
  const stop: Wish = { ...limit, kind: "stop", side: "SELL", price: null, trail: parse("0.015") };
  assert.deepEqual(requestOf(stop, around), {
    symbol: "BTCUSDT",
    side: "SELL",
    type: "STOP_LOSS",
    quantity: "1.5",
    trailingDelta: "150",
  });
  const purchase = planOf({ ...stop, side: "BUY" }, around);
  assert.equal(write(purchase.gives), "159.8625"); // 5 % more than 1.5 % above the last price
  assert.equal(purchase.triggerProblem, null);
  assert.equal(planOf({ ...stop, trail: parse("0.25") }, around).triggerProblem?.word, "trailError");
});

test("a stop and the order that takes the profit are one pair", () => {
  const stop: Wish = {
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
  assert.deepEqual(requestOf(stop, around), { ...pair, belowStopPrice: "90", belowType: "STOP_LOSS" });
  assert.equal(planOf(stop, around).profitProblem, null);
  assert.equal(planOf({ ...stop, profit: parse("95") }, around).profitProblem?.word, "profitError");
  assert.equal(planOf({ ...stop, trigger: parse("110") }, around).profitProblem?.word, "profitError");
  assert.equal(requestOf({ ...stop, side: "BUY", trigger: parse("110") }, around).aboveType, "STOP_LOSS");
});

test("the trigger decides whether a stop is a loss or a profit", () => {
  const stop: Wish = { ...limit, kind: "stop", side: "SELL", price: null, trigger: parse("90") };
  assert.deepEqual(requestOf(stop, around), {
    symbol: "BTCUSDT",
    side: "SELL",
    type: "STOP_LOSS",
    quantity: "1.5",
    stopPrice: "90",
  });
  const bounded = requestOf({ ...stop, trigger: parse("120"), price: parse("119") }, around);
  assert.deepEqual([bounded.type, bounded.price, bounded.timeInForce], ["TAKE_PROFIT_LIMIT", "119", "GTC"]);
  assert.equal(requestOf({ ...stop, side: "BUY", trigger: parse("120") }, around).type, "STOP_LOSS");
  const plan = planOf({ ...stop, side: "BUY", trigger: parse("120") }, around);
  assert.equal(write(plan.gives), "189"); // 5 % more than the trigger
  assert.equal(write(plan.waits), "1.5");
  assert.equal(planOf({ ...stop, trigger: parse("100") }, around).triggerProblem?.word, "triggerError");
});

test("an iceberg shows a part that the exchange allows", () => {
  const iceberg: Wish = { ...limit, shown: parse("0.3") };
  assert.equal(planOf(iceberg, around).shownProblem, null);
  assert.equal(requestOf(iceberg, around).icebergQty, "0.3");
  assert.ok(!("icebergQty" in requestOf({ ...limit, shown: limit.amount }, around)), "all is no iceberg");
  const problem = (shown: string, amount = "1.5") =>
    planOf({ ...limit, shown: parse(shown), amount: parse(amount) }, around).shownProblem;
  assert.deepEqual(problem("2"), { word: "shownHigh", value: parse("1.5") });
  assert.deepEqual(problem("0.01499"), { word: "shownLow", value: parse("0.015") });
  assert.deepEqual(problem("0.001", "0.10001"), { word: "shownLow", value: parse("0.00101") });
  assert.deepEqual(problem("0"), { word: "shownLow", value: parse("0.015") });
  assert.equal(problem("0.100001")?.word, "lotError");
  assert.equal(problem("0.015"), null);
});

const purchase: Wish = {
  ...limit,
  price: parse("100"),
  amount: parse("1"),
  protection: { profit: parse("120"), stop: parse("90"), trail: null },
};
const protect = (protection: Partial<Wish["protection"]>): Wish => ({
  ...purchase,
  protection: { profit: null, stop: null, trail: null, ...protection },
});

test("a protected purchase is one request", () => {
  const working = {
    symbol: "BTCUSDT",
    workingSide: "BUY",
    workingType: "LIMIT",
    workingTimeInForce: "GTC",
    workingPrice: "100",
    workingQuantity: "1",
    pendingSide: "SELL",
  };
  const both = requestOf(purchase, around);
  assert.deepEqual(both, {
    ...working,
    pendingAboveType: "LIMIT_MAKER",
    pendingAbovePrice: "120",
    pendingBelowType: "STOP_LOSS",
    pendingBelowStopPrice: "90",
  });
  assert.equal(methodOf(both), "orderList.place.opoco");
  const one = requestOf(protect({ trail: parse("0.02") }), around);
  assert.deepEqual(one, { ...working, pendingType: "STOP_LOSS", pendingTrailingDelta: "200" });
  assert.equal(methodOf(one), "orderList.place.opo");
  const profit = requestOf(protect({ profit: parse("120") }), around);
  assert.deepEqual(profit, { ...working, pendingType: "LIMIT_MAKER", pendingPrice: "120" });
  const hidden = requestOf({ ...purchase, shown: parse("0.1"), postOnly: true }, around);
  assert.deepEqual([hidden.workingIcebergQty, hidden.workingType], ["0.1", "LIMIT_MAKER"]);
  assert.equal(methodOf(requestOf(limit, around)), "order.place");
});

test("the user hears what a protected purchase can gain and lose, after all fees", () => {
  const { outlook } = planOf(purchase, around);
  assert.equal(write(outlook?.profit ?? 0n), "19.76012"); // 0.999 * 120 * 0.999 - 100
  assert.equal(write(-(outlook?.stop ?? 0n)), "10.17991");
  const cheap = planOf({ ...purchase, price: parse("105") }, around); // bought at 101
  assert.equal(write(cheap.outlook?.profit ?? 0n), "18.76012");
  assert.equal(planOf({ ...purchase, price: null }, around).outlook?.profit, null);
});

test("a sale that could not protect the purchase is refused at its field", () => {
  const profit = (price: string) => planOf(protect({ profit: parse(price) }), around).outlook?.profitProblem;
  const stop = (price: string) => planOf(protect({ stop: parse(price) }), around).outlook?.stopProblem;
  assert.deepEqual(profit("100"), { word: "profitLow", value: parse("100") });
  assert.equal(profit("120.001")?.word, "tickError");
  assert.deepEqual(stop("100"), { word: "stopHigh", value: parse("100") });
  assert.equal(stop("90"), null);
  const trailing = planOf(protect({ trail: parse("0.5") }), around);
  assert.equal(trailing.outlook?.stopProblem?.word, "trailError");
  // Worth 5.5 when it is bought, but less than 5 at the limit of the stop.
  const little = planOf({ ...purchase, amount: parse("0.055") }, around);
  assert.equal(little.amountProblem, null);
  assert.equal(little.outlook?.stopProblem?.word, "littleLeft");
  assert.equal(little.outlook?.profitProblem, null);
});
