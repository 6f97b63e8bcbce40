import { expect, test } from "vitest";
import type { OperationChange } from "../api/changes";
import type { SpanFigures } from "../api/red";
import type { Health } from "../api/states";
import { operationId } from "../services/useHealth";
import { findingsOf } from "./findings";

const figures = (spanCount: number, errorCount: number, p99: number): SpanFigures => ({
  spanCount,
  storedSpanCount: spanCount,
  errorCount,
  durationNanos: 0,
  p50: p99,
  p90: p99,
  p99,
  histogram: undefined,
});

const coverage = { isComplete: true, incompleteServices: [] };
const change = (name: string, now: SpanFigures) =>
  ({
    service: "ledger",
    name,
    kind: "server",
    now,
    before: figures(100, 1, 10),
  }) as OperationChange;

test("errors come before slowness, and each leads to its traces", () => {
  const operations = [
    change("steady", figures(100, 0, 10)),
    change("slow", figures(100, 0, 30)),
    change("GET /a b", figures(100, 40, 10)),
  ];
  expect(
    findingsOf({ operations, coverage }, undefined).map((one) => [one.status, one.search]),
  ).toEqual([
    ["more errors", { q: 'service:ledger name="GET /a b" status:error', sort: undefined }],
    ["slower", { q: "service:ledger name=slow", sort: "-duration" }],
  ]);
});

test.each([
  [1, "failing", 0.5, "failing"],
  [40, "silent", 0, "silent"],
  [40, "recovered", 0, "recovered"],
  [40, "normal", 0, "recovered"],
  [40, "normal", 0.4, "more errors"],
  [40, "idle", 0, "more errors"],
])("%d errors in the range, and now %s at %d: %s", (errors, state, errorRatio, status) => {
  const one = change("post", figures(100, errors, 10));
  const states = new Map([[operationId(one), { state, current: { errorRatio } } as Health]]);
  expect(findingsOf({ operations: [one], coverage }, states)[0].status).toBe(status);
});
