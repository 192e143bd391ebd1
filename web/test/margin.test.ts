// The figures come from the worked examples for perpetual futures, which the engine's tests also use.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applyFill,
  liquidationPrice,
  marginRatio,
  type Position,
  removableMargin,
  returnOnEquity,
} from "../src/account/margin.ts";
import { formatExact, parse } from "../src/common/decimal.ts";

const tiers = [
  { floor: 0n, rate: parse("0.004"), deduction: 0n, leverage: 125 },
  { floor: parse("50000"), rate: parse("0.005"), deduction: parse("50"), leverage: 100 },
];
const fill = (amount: string, price: string, fee: string) => ({
  amount: parse(amount),
  price: parse(price),
  fee: parse(fee),
});
const flat: Position = { amount: 0n, entryPrice: 0n, margin: 0n, leverage: 10n };

test("an isolated position is opened, increased, reduced and flipped", () => {
  const first = applyFill(flat, fill("0.5", "60000", "15")).position;
  assert.equal(formatExact(first.margin ?? 0n), "2985");
  assert.equal(formatExact(liquidationPrice(first, first.margin ?? 0n, tiers)), "54246.9879518");
  const second = applyFill(first, fill("0.3", "61000", "9.15")).position;
  assert.equal(formatExact(second.entryPrice), "60375");
  const third = applyFill(second, fill("-0.2", "62000", "6.2"));
  assert.deepEqual([third.realisedPnl, third.position.margin ?? 0n].map(formatExact), ["325", "3598.1875"]);
  const { realisedPnl, position } = applyFill(third.position, fill("-1", "59500", "29.75"));
  assert.deepEqual(
    [realisedPnl, position.amount, position.entryPrice],
    [parse("-525"), parse("-0.4"), parse("59500")],
  );
});

test("a short is liquidated above its entry price, using the margin tier at that price", () => {
  const short = { ...flat, amount: parse("-0.8"), entryPrice: parse("60000") };
  // 4,800 + 48,000 − 0.8 P = 0.8 P · 0.5 % − 50
  assert.equal(formatExact(liquidationPrice(short, parse("4800"), tiers)), "65733.83084577");
  assert.equal(liquidationPrice({ ...short, amount: parse("0.8") }, parse("48000"), tiers), 0n);
  assert.equal(liquidationPrice(flat, parse("100"), tiers), 0n);
});

test("cross positions share a margin ratio, and an isolated position has its own", () => {
  const marked = (margin: bigint | null, pnl: string, maintenance: string) => ({
    ...flat,
    amount: parse("-0.5"),
    entryPrice: parse("60000"),
    margin,
    initial: parse("3000"),
    unrealisedPnl: parse(pnl),
    maintenance: parse(maintenance),
  });
  const isolated = marked(parse("3600"), "-300", "330");
  const all = [marked(null, "-500", "100"), marked(null, "100", "50"), isolated];
  const ratios = (wallet: string) => all.map((item) => formatExact(marginRatio(item, all, parse(wallet))));
  assert.deepEqual(ratios("1000"), ["0.25", "0.25", "0.1"]);
  assert.deepEqual(ratios("300"), ["1", "1", "0.1"]);
  assert.equal(returnOnEquity(isolated), parse("-0.1"));
  assert.equal(removableMargin(isolated), parse("300"));
  assert.equal(removableMargin(marked(parse("2985"), "900", "120")), 0n);
});
