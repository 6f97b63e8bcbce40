import { expect, test } from "vitest";
import { gridOf, readFrame, valuesOf } from "../api/queried";
import { seriesSetOf } from "../series/seriesSet";
import { unixNanos } from "../time/units";
import { joinedSets } from "./joinedSets";

const grid = gridOf({ start: unixNanos(0n), end: unixNanos(1n) }, 1);
const set = (...values: number[]) =>
  seriesSetOf(
    readFrame(
      {
        series: values.map((value) => ({
          labels: { v: String(value) },
          timesUnixNano: ["0"],
          values: [value],
        })),
      },
      grid,
    ),
  );

test("series of several queries stand behind one another with their values and units", () => {
  const joined = joinedSets([
    { letter: "A", text: "a_seconds", set: set(1, 2) },
    { letter: "B", text: "b_bytes", set: set(3) },
  ])!;
  expect(joined.names).toEqual(["A: 1", "A: 2", "B: 3"]);
  expect(joined.units).toEqual(["s", "s", "By"]);
  expect([...joined.set.last]).toEqual([1, 2, 3]);
  expect(valuesOf(joined.set.frame, 2)[0]).toBe(3);
});

test("one query is left as it is", () =>
  expect(joinedSets([{ letter: "A", text: "up", set: set(1, 2) }])?.names).toEqual(["1", "2"]));
