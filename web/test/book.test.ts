import assert from "node:assert/strict";
import { test } from "node:test";
import { formatExact, parse } from "../src/common/decimal.ts";
import { Book, groupLevels, sweep } from "../src/market/book.ts";

const text = (levels: readonly { price: bigint; amount: bigint }[]) =>
  levels.map(({ price, amount }) => `${formatExact(price)}x${formatExact(amount)}`).join(" ");

function snapshot() {
  return {
    lastUpdateId: 10,
    bids: [
      ["99", "1"],
      ["97", "2"],
    ] as [string, string][],
    asks: [
      ["101", "1"],
      ["102", "3"],
    ] as [string, string][],
  };
}

test("updates buffered before the snapshot are applied after it, and stale ones are skipped", () => {
  const book = new Book();
  assert.ok(book.apply({ U: 8, u: 9, b: [["99", "7"]], a: [] }));
  assert.ok(book.apply({ U: 10, u: 12, b: [["98", "5"]], a: [["101", "0"]] }));
  assert.ok(book.loadSnapshot(snapshot()));
  assert.equal(text(book.bids), "99x1 98x5 97x2");
  assert.equal(text(book.asks), "102x3");
  assert.equal(book.lastUpdateId, 12);
});

test("a gap in the updates is detected", () => {
  const book = new Book();
  assert.ok(book.loadSnapshot(snapshot()));
  assert.ok(book.apply({ U: 11, u: 11, b: [["99", "0"]], a: [["100", "1"]] }));
  assert.equal(text(book.asks), "100x1 101x1 102x3");
  assert.equal(book.apply({ U: 13, u: 14, b: [], a: [] }), false);
});

test("grouping rounds prices against the taker", () => {
  const asks = [
    ["100.1", "1"],
    ["100.9", "2"],
    ["101", "4"],
    ["101.1", "8"],
  ].map(([price, amount]) => ({
    price: parse(price as string),
    amount: parse(amount as string),
  }));
  assert.equal(text(groupLevels(asks, parse("1"), true, 5)), "101x7 102x8");
  assert.equal(text(groupLevels(asks, parse("1"), false, 1)), "100x3");
});

test("a sweep fills the best levels first, up to the limit price", () => {
  const { asks } = Object.assign(new Book(), {
    asks: [
      { price: parse("10"), amount: parse("1") },
      { price: parse("11"), amount: parse("1") },
    ],
  });
  assert.deepEqual(sweep(asks, { amount: parse("1.5") }, null, true), {
    amount: parse("1.5"),
    cost: parse("15.5"),
    worst: parse("11"),
  });
  assert.equal(sweep(asks, { amount: parse("1.5") }, parse("10"), true).amount, parse("1"));
  assert.equal(sweep(asks, { cost: parse("21") }, null, true).amount, parse("2"));
});
