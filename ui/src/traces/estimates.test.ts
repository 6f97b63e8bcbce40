import { expect, test } from "vitest";
import { readQueryTraceMetricsResponse } from "../api/generated/readers/trace";
import { countInterval, failureInterval } from "../api/intervals";
import { unixNanos } from "../time/units";
import { groupsOf } from "./groups";
import { Heat } from "./heat";

const RANGE = { start: unixNanos(0n), end: unixNanos(40n) };

/** A series with a count and its margin in each of the first steps. */
const series = (
  label: number,
  hasFailed: boolean,
  ...points: [count: number, margin: number][]
) => ({
  labels: [
    { key: "a", value: { intValue: String(label) } },
    { key: "b", value: { boolValue: hasFailed } },
  ],
  timesUnixNano: points.map((_, step) => String(10 * (step + 1))),
  values: points.map(([count]) => count),
  confidence: {
    lower: points.map(([count, margin]) => count - margin),
    upper: points.map(([count, margin]) => count + margin),
  },
});

const heatOf = (items: Heat["items"], ...all: ReturnType<typeof series>[]) =>
  Heat.read(readQueryTraceMetricsResponse({ series: all }), RANGE, 10, items);

test("the margins of steps add in squares, also in merged columns", () => {
  const heat = heatOf("traces", series(1024, true, [1000, 300], [2000, 400], [50, 0]));
  expect(heat.tally()).toEqual({ count: 3050, errors: 3050, margin: 500, errorMargin: 500 });
  expect(heat.coarser(2).tally(0, 1).margin).toBe(500);
  expect(heat.tally(2, 3).margin).toBe(0);
});

test("the buckets of traces are independent, and those of spans are not", () => {
  const buckets = [series(1024, false, [1000, 300]), series(2048, false, [2000, 400])];
  expect(heatOf("traces", ...buckets).tally().margin).toBe(500);
  expect(heatOf("spans", ...buckets).tally().margin).toBe(700);
});

test("100 sampled traces bound their median, but not their p99", () => {
  const buckets = Array.from({ length: 100 }, (_, k) =>
    series(2 ** 20 * 2 ** (k % 10), false, [50, 98]),
  );
  const heat = heatOf("traces", ...buckets);
  expect(heat.sampleSize(0, 1)).toBeCloseTo(100);
  const [lower, upper] = heat.quantileInterval(0.5, 0, 1)!;
  expect([lower, upper].map((one) => Math.floor(Math.log2(one)))).toEqual([24, 25]);
  expect(heat.quantileInterval(0.99, 0, 1)?.[1]).toBe(Infinity);
  expect(heat.quantileInterval(0.5, 1, 2)).toBeUndefined();
});

test("the interval of a small count is close to the server's, and never negative", () => {
  // One sampled item of weight 100 has the gamma interval 2.5 to 557.
  expect(countInterval(100, 277)?.map(Math.round)).toEqual([17, 571]);
  expect(countInterval(100, Infinity)).toEqual([0, Infinity]);
});

test("a group has the margins of its count and of its failures", () => {
  const counts = [series(1, false, [99_000, 4000]), series(1, true, [600, 60], [400, 80])];
  const [group] = groupsOf(readQueryTraceMetricsResponse({ series: counts }).series, [], RANGE);
  expect(group).toMatchObject({ count: 100_000, errors: 1000, errorMargin: 100 });
  expect(group.margin).toBeCloseTo(4001, 0);
  expect(failureInterval(group)?.map((share) => (100 * share).toFixed(2))).toEqual([
    "0.90",
    "1.11",
  ]);
});
