import assert from "node:assert/strict";
import { test } from "node:test";
import { quantile, readMetrics, total } from "../src/ops/metrics.ts";

const orders = (http: number[], sbe: number[]) =>
  readMetrics(
    ["0.001", "0.002", "+Inf"]
      .flatMap((bound, at) => [
        `lockstep_order_seconds_bucket{gateway="http",le="${bound}"} ${http[at]}`,
        `lockstep_order_seconds_bucket{gateway="sbe",le="${bound}"} ${sbe[at]}`,
      ])
      .join("\n"),
  );

test("a metric is summed over its labels, and one that is missing is not zero", () => {
  const values = readMetrics('# HELP a b\na{x="1"} 2\na{x="2"} 3\nab 7\n');
  assert.equal(total(values, "a"), 5);
  assert.equal(total(values, "a", '"2"'), 3);
  assert.equal(total(values, "b"), null);
});

test("a quantile counts what came between two samples, at all gateways", () => {
  const before = orders([90, 90, 90], [0, 0, 0]);
  assert.equal(quantile(before, before, "lockstep_order_seconds", 0.99), null);
  assert.equal(quantile(before, orders([190, 190, 190], [0, 0, 0]), "lockstep_order_seconds", 0.99), 0.001);
  assert.equal(quantile(before, orders([190, 190, 190], [0, 5, 5]), "lockstep_order_seconds", 0.99), 0.002);
});
