import { expect, test } from "vitest";
import {
  overviewOf,
  OVERVIEW_ERROR,
  OVERVIEW_HEIGHT,
  OVERVIEW_ROWS_MIN,
  OVERVIEW_WIDTH,
} from "./overview";
import { skeletonFrom, type ShortRow } from "./testRows";

const LAST = OVERVIEW_WIDTH - 1;

test("a line shows the deepest span of its rows, and errors above all", () => {
  const perLine = OVERVIEW_ROWS_MIN / OVERVIEW_HEIGHT;
  const padded = (...rows: ShortRow[]): ShortRow[] => [
    ...rows,
    ...Array.from({ length: perLine - rows.length }, (): ShortRow => [1, LAST, 0, { service: 2 }]),
  ];
  // The first line has a span over the whole trace and one inside of it, the second one an error over another span.
  const rows = [
    ...padded([0, 0, LAST], [1, 100, 100, { service: 1 }]),
    ...padded([1, 50, 10, { flags: 1 }], [1, 50, 20]),
  ];
  const more = Array.from({ length: OVERVIEW_ROWS_MIN - rows.length }, (): ShortRow => [
    1,
    LAST,
    0,
    { service: 2 },
  ]);
  const picture = overviewOf(skeletonFrom([...rows, ...more]));
  const at = (x: number, line: number) => picture[line * OVERVIEW_WIDTH + x];
  expect([at(0, 0), at(99, 0), at(100, 0), at(200, 0), at(201, 0), at(LAST, 0)]).toEqual([
    1, 1, 2, 2, 1, 3,
  ]);
  expect([at(49, 1), at(50, 1), at(60, 1), at(61, 1), at(71, 1)]).toEqual([
    0,
    OVERVIEW_ERROR,
    OVERVIEW_ERROR,
    1,
    0,
  ]);
  expect([at(LAST - 1, OVERVIEW_HEIGHT - 1), at(LAST, OVERVIEW_HEIGHT - 1)]).toEqual([0, 3]);
});

test("a small trace needs none", () =>
  expect(overviewOf(skeletonFrom([[0, 0, 10]])).every((one) => one === 0)).toBe(true));
