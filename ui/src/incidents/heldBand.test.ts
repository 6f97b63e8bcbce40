import { expect, test } from "vitest";
import { unixNanos } from "../time/units";
import { heldBand } from "./heldBand";

const grid = { start: unixNanos(100n), stepNanos: 10, steps: 6 };
const band = {
  low: Float64Array.of(NaN, 0, 0, 1, NaN, 0),
  high: Float64Array.of(NaN, 3, 2, 25, NaN, 1),
};

test("the band does not rise above its values before the incident, and keeps its gaps", () => {
  const { low, high } = heldBand(band, grid, unixNanos(135n));
  expect([...low]).toEqual([NaN, 0, 0, 0, NaN, 0]);
  expect([...high]).toEqual([NaN, 3, 2, 3, NaN, 1]);
});

test("without values before the incident, the band is unchanged", () => {
  expect(heldBand(band, grid, unixNanos(110n))).toEqual(band);
  expect(heldBand(band, grid, unixNanos(80n))).toEqual(band);
});
