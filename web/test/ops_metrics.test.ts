import assert from "node:assert/strict";
import { test } from "node:test";
import { parseMetrics, quantile, total } from "../src/ops/health/metric_values.ts";

const orders = (http: number[], sbe: number[]) =>
  parseMetrics(
    ["0.001", "0.002", "+Inf"]
      .flatMap((bound, index) => [
        `lockstep_order_seconds_bucket{gateway="http",le="${bound}"} ${http[index]}`,
        `lockstep_order_seconds_bucket{gateway="sbe",le="${bound}"} ${sbe[index]}`,
      ])
      .join("\n"),
  );

test("a metric is summed over its labels, and a missing metric is null, not zero", () => {
  const values = parseMetrics('# HELP a b\na{x="1"} 2\na{x="2"} 3\nab 7\n');
  assert.equal(total(values, "a"), 5);
  assert.equal(total(values, "a", '"2"'), 3);
  assert.equal(total(values, "b"), null);
});

test("a quantile covers the observations between two samples, across all gateways", () => {
  const before = orders([90, 90, 90], [0, 0, 0]);
  assert.equal(quantile(before, before, "lockstep_order_seconds", 0.99), null);
  assert.equal(quantile(before, orders([190, 190, 190], [0, 0, 0]), "lockstep_order_seconds", 0.99), 0.001);
  assert.equal(quantile(before, orders([190, 190, 190], [0, 5, 5]), "lockstep_order_seconds", 0.99), 0.002);
});

test("a redraw does not search an old sample again", (context) => {
  const [before, now] = [orders([0, 0, 0], [0, 0, 0]), orders([1, 2, 3], [1, 2, 3])];
  const redraw = () => [
    total(now, "lockstep_order_seconds_bucket"),
    quantile(before, now, "lockstep_order_seconds", 0.5),
  ];
  const first = redraw();
  const search = context.mock.fn(() => now.entries());
  now[Symbol.iterator] = search;
  assert.deepEqual(redraw(), first);
  assert.equal(search.mock.callCount(), 0);
});
