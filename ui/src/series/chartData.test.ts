import { expect, test } from "vitest";
import { coverageOf } from "../api/completeness";
import { unixNanos } from "../time/units";
import { withGaps } from "./chartData";

test("a zero in a step that was not read completely is a gap", () => {
  const grid = { start: unixNanos(10n), stepNanos: 10, steps: 4 };
  const lines = [{ name: "", colour: "", values: Float64Array.of(0, 0, 0, 5) }];
  const drawn = (isPartial: boolean, start?: bigint) => {
    const covered =
      start === undefined ? undefined : { start: unixNanos(start), end: unixNanos(40n) };
    return [...withGaps(lines, grid, { ...coverageOf([]), isPartial, covered })[0].values];
  };
  expect(drawn(false)).toEqual([0, 0, 0, 5]);
  expect(drawn(true, 15n)).toEqual([NaN, NaN, 0, 5]);
  expect(drawn(true)).toEqual([NaN, NaN, NaN, 5]);
});
