import { expect, test } from "vitest";
import { gridEnd, gridOf, readFrame, valuesOf } from "./queried";
import { unixNanos } from "../time/units";

const SECOND = 1_000_000_000;
const grid = gridOf(
  { start: unixNanos(1_795_512_661_500_000_000n), end: unixNanos(1_795_512_665_000_000_000n) },
  SECOND,
);
const at = (step: number) => String(grid.start + BigInt(step * SECOND));

test("a grid begins at a multiple of its step and ends within the range", () => {
  expect(grid).toEqual({ start: 1_795_512_662_000_000_000n, stepNanos: SECOND, steps: 4 });
  expect(gridEnd(grid)).toBe(1_795_512_665_000_000_000n);
});

test("values stand at their times, and what is missing is no value", () => {
  const frame = readFrame(
    {
      series: [
        { labels: { a: "1" }, timesUnixNano: [at(0), at(3)], values: [5, "Infinity"] },
        { labels: { a: "2" }, timesUnixNano: [at(1)], values: [7] },
      ],
    },
    grid,
  );
  expect([...valuesOf(frame, 0)]).toEqual([5, NaN, NaN, Infinity]);
  expect([...valuesOf(frame, 1)]).toEqual([NaN, 7, NaN, NaN]);
});

test("histograms become cells, and are no series with values", () => {
  const buckets = [
    { lower: 0.1, upper: 0.2, count: 3 },
    { lower: 0.2, upper: "Infinity" as const, count: 1 },
  ];
  const frame = readFrame(
    { series: [{ labels: {}, histograms: [{ timeUnixNano: at(2), count: 4, buckets }] }] },
    grid,
  );
  expect(frame.labels).toEqual([]);
  expect(frame.histograms).toMatchObject({
    step: new Uint32Array([2, 2]),
    count: new Float64Array([3, 1]),
    upper: new Float64Array([0.2, Infinity]),
  });
});
