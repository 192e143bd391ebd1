import assert from "node:assert/strict";
import { test } from "node:test";
import { decimalsOf, formatExact, formatFixed, parse, parseInput, roundDown } from "../src/common/decimal.ts";

test("parsing and formatting round-trip exactly", () => {
  for (const text of ["0.000016", "60001.2", "0.0000000001", "4611686018427387903", "1"]) {
    assert.equal(formatExact(parse(text)), text);
  }
  assert.equal(formatFixed(parse("1234567.89999999"), 2), "1,234,567.89");
  assert.equal(formatFixed(-parse("0.5"), 1), "−0.5");
});

test("user input is parsed in many number formats", () => {
  const read: Record<string, string | null> = {
    "60,001.20": "60001.2",
    "60.001,20": "60001.2",
    "0,5": "0.5",
    "0,50": "0.5",
    "0,123": "0.123",
    ".5": "0.5",
    "1 000": "1000",
    "１２．５": "12.5",
    "1,234,567": "1234567",
    "1.2.3,4,5": null,
    "0.0000000001": "0.0000000001",
    "0.00000000001": null,
    "589,000,000,000,000": "589000000000000",
    "12e3": null,
    "-1": null,
    "": null,
    ".": null,
  };
  for (const [text, expected] of Object.entries(read)) {
    const typed = parseInput(text);
    assert.equal(typed && formatExact(typed.value), expected, text);
    assert.equal(typed?.ambiguous ?? false, false, text);
  }
  assert.equal(parseInput("0.000000001", 8), null);
  assert.deepEqual(parseInput("1,234"), { value: parse("1234"), ambiguous: true });
});

test("the step size determines precision and rounding", () => {
  assert.equal(decimalsOf(parse("0.01000000")), 2);
  assert.equal(decimalsOf(parse("10")), 0);
  assert.equal(roundDown(parse("0.123456789"), parse("0.00001")), parse("0.12345"));
});
