// The figures are those of the worked examples of perpetual futures, which the engine's tests also meet.
import assert from "node:assert/strict";
import { test } from "node:test";
import { effectOf, liquidationPrice, type Position } from "../src/account/margin.ts";
import { parse, write } from "../src/common/decimal.ts";

const tiers = [
  { floor: 0n, rate: parse("0.004"), deduction: 0n, leverage: 125 },
  { floor: parse("50000"), rate: parse("0.005"), deduction: parse("50"), leverage: 100 },
];
const deal = (amount: string, price: string, fee: string) => ({
  amount: parse(amount),
  price: parse(price),
  fee: parse(fee),
});
const flat: Position = { amount: 0n, average: 0n, margin: 0n, leverage: 10n };

test("an isolated position is opened, enlarged, reduced and turned", () => {
  const first = effectOf(flat, deal("0.5", "60000", "15")).position;
  assert.equal(write(first.margin ?? 0n), "2985");
  assert.equal(write(liquidationPrice(first, first.margin ?? 0n, tiers)), "54246.9879518");
  const second = effectOf(first, deal("0.3", "61000", "9.15")).position;
  assert.equal(write(second.average), "60375");
  const third = effectOf(second, deal("-0.2", "62000", "6.2"));
  assert.deepEqual([third.profit, third.position.margin ?? 0n].map(write), ["325", "3598.1875"]);
  const { profit, position } = effectOf(third.position, deal("-1", "59500", "29.75"));
  assert.deepEqual(
    [profit, position.amount, position.average],
    [parse("-525"), parse("-0.4"), parse("59500")],
  );
});

test("a short position is liquidated above its price, in the tier that it has there", () => {
  const short = { ...flat, amount: parse("-0.8"), average: parse("60000") };
  // 4,800 + 48,000 − 0.8 P = 0.8 P · 0.5 % − 50
  assert.equal(write(liquidationPrice(short, parse("4800"), tiers)), "65733.83084577");
  assert.equal(liquidationPrice({ ...short, amount: parse("0.8") }, parse("48000"), tiers), 0n);
  assert.equal(liquidationPrice(flat, parse("100"), tiers), 0n);
});
