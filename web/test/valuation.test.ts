import assert from "node:assert/strict";
import { test } from "node:test";
import { parse } from "../src/common/decimal.ts";
import { convert, mainQuote } from "../src/wallet/valuation.ts";

const pairs = [
  { base: "ETH", quote: "BTC", price: parse("0.05") },
  { base: "BTC", quote: "USDT", price: parse("60000") },
  { base: "NEW", quote: "USDT", price: 0n },
  { base: "USDT", quote: "TRY", price: parse("40") },
];

test("a balance is valued directly, inversely or through one other asset", () => {
  assert.equal(mainQuote(pairs), "USDT");
  assert.equal(convert(parse("0.5"), "BTC", "USDT", pairs), parse("30000"));
  assert.equal(convert(parse("100"), "TRY", "USDT", pairs), parse("2.5"));
  assert.equal(convert(parse("2"), "ETH", "USDT", pairs), parse("6000"));
});

test("an asset that has never traded has no value, rather than the value 0", () => {
  assert.equal(convert(parse("1"), "NEW", "USDT", pairs), null);
});
