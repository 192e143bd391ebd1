import assert from "node:assert/strict";
import { test } from "node:test";
import { parse, write } from "../src/common/decimal.ts";
import { Book, grouped, take } from "../src/market/book.ts";

const text = (levels: readonly { price: bigint; amount: bigint }[]) =>
  levels.map(({ price, amount }) => `${write(price)}x${write(amount)}`).join(" ");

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

test("changes that came before the snapshot are applied after it, old ones are not", () => {
  const book = new Book();
  assert.ok(book.apply({ U: 8, u: 9, b: [["99", "7"]], a: [] }));
  assert.ok(book.apply({ U: 10, u: 12, b: [["98", "5"]], a: [["101", "0"]] }));
  assert.ok(book.begin(snapshot()));
  assert.equal(text(book.bids), "99x1 98x5 97x2");
  assert.equal(text(book.asks), "102x3");
  assert.equal(book.exactAt, 12);
});

test("a missing change is noticed", () => {
  const book = new Book();
  assert.ok(book.begin(snapshot()));
  assert.ok(book.apply({ U: 11, u: 11, b: [["99", "0"]], a: [["100", "1"]] }));
  assert.equal(text(book.asks), "100x1 101x1 102x3");
  assert.equal(book.apply({ U: 13, u: 14, b: [], a: [] }), false);
});

test("a group has the price that is worse for the taker", () => {
  const asks = [
    ["100.1", "1"],
    ["100.9", "2"],
    ["101", "4"],
    ["101.1", "8"],
  ].map(([price, amount]) => ({
    price: parse(price as string),
    amount: parse(amount as string),
  }));
  assert.equal(text(grouped(asks, parse("1"), true, 5)), "101x7 102x8");
  assert.equal(text(grouped(asks, parse("1"), false, 1)), "100x3");
});

test("a taker gets the best levels first, up to a limit", () => {
  const { asks } = Object.assign(new Book(), {
    asks: [
      { price: parse("10"), amount: parse("1") },
      { price: parse("11"), amount: parse("1") },
    ],
  });
  assert.deepEqual(take(asks, { amount: parse("1.5") }, null, true), {
    amount: parse("1.5"),
    cost: parse("15.5"),
    worst: parse("11"),
  });
  assert.equal(take(asks, { amount: parse("1.5") }, parse("10"), true).amount, parse("1"));
  assert.equal(take(asks, { cost: parse("21") }, null, true).amount, parse("2"));
});
