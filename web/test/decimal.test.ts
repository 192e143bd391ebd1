import assert from "node:assert/strict";
import { test } from "node:test";
import { decimalsOf, parse, readTyped, roundDown, show, write } from "../src/common/decimal.ts";

test("a number goes from text to text without a change", () => {
  for (const text of ["0.000016", "60001.2", "0.00000001", "9000000000", "1"]) {
    assert.equal(write(parse(text)), text);
  }
  assert.equal(show(parse("1234567.89999999"), 2), "1,234,567.89");
  assert.equal(show(-parse("0.5"), 1), "−0.5");
});

test("people type numbers in many ways", () => {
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
    "0.000000001": null,
    "12e3": null,
    "-1": null,
    "": null,
    ".": null,
  };
  for (const [text, expected] of Object.entries(read)) {
    const typed = readTyped(text);
    assert.equal(typed && write(typed.value), expected, text);
    assert.equal(typed?.unclear ?? false, false, text);
  }
  assert.deepEqual(readTyped("1,234"), { value: parse("1234"), unclear: true });
});

test("decimals and lots come from the step", () => {
  assert.equal(decimalsOf(parse("0.01000000")), 2);
  assert.equal(decimalsOf(parse("10")), 0);
  assert.equal(roundDown(parse("0.123456789"), parse("0.00001")), parse("0.12345"));
});
