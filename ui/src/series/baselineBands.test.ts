import { expect, test } from "vitest";
import type { BaselineValues } from "../api/expectation";
import { MINUTE, SECOND, unixNanos } from "../time/units";
import { requestGrid, bandsOf } from "./baselineBands";

const grid = { start: unixNanos(BigInt(130 * SECOND)), stepNanos: 10 * SECOND, steps: 3 };

test("a live chart fetches baselines once a minute, including future times", () => {
  const request = requestGrid(grid);
  expect(request).toEqual({ start: BigInt(2 * MINUTE), stepNanos: 10 * SECOND, steps: 15 });
  expect(requestGrid({ ...grid, start: unixNanos(BigInt(170 * SECOND)) })).toEqual(request);
  expect(requestGrid({ ...grid, start: unixNanos(BigInt(133 * SECOND)) }).start).toBe(
    BigInt(123 * SECOND),
  );
  expect(
    requestGrid({ ...grid, start: unixNanos(BigInt(2 * MINUTE)), stepNanos: 2 * MINUTE }),
  ).toEqual({ start: BigInt(2 * MINUTE), stepNanos: 2 * MINUTE, steps: 5 });
});

const baselines: BaselineValues = {
  grid: { start: unixNanos(BigInt(120 * SECOND)), stepNanos: 10 * SECOND, steps: 3 },
  series: [
    {
      labels: { job: "a", zone: "1" },
      low: Float64Array.of(0, 1, 2),
      high: Float64Array.of(5, 6, 7),
    },
  ],
};
const line = { name: "a", colour: "red", series: 1, values: Float64Array.of(1, 8, 8) };

test("a line finds its band by labels, and is marked where it left it", () => {
  const bands = bandsOf(
    [line],
    grid,
    [[{ job: "other" }], [{ zone: "1", job: "a" }]],
    [undefined, baselines],
  );
  expect(bands).toEqual([
    {
      low: Float64Array.of(1, 2, NaN),
      high: Float64Array.of(6, 7, NaN),
      colour: undefined,
      left: [1],
    },
  ]);
});

test("nothing is drawn for other series, or with other steps", () => {
  expect(bandsOf([line], grid, [[{}], [{ job: "a" }]], [undefined, baselines])).toEqual([]);
  expect(
    bandsOf(
      [line],
      { ...grid, stepNanos: SECOND },
      [[{}], [{ zone: "1", job: "a" }]],
      [undefined, baselines],
    ),
  ).toEqual([]);
  expect(bandsOf([{ ...line, series: undefined }], grid, [[], []], [undefined, baselines])).toEqual(
    [],
  );
});
