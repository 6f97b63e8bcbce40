import { expect, test } from "vitest";
import { Random } from "../../bench/random";
import { arranged } from "./arrange";
import type { Place } from "./model";

const PLACES: Place[] = [
  [0, 0, 12, 8],
  [12, 0, 12, 8],
  [0, 8, 24, 6],
];

test("a panel takes the place that it is moved to, and those in its way move down", () => {
  expect(arranged(PLACES, 2, [0, 0, 24, 6])).toEqual([
    [0, 6, 12, 8],
    [12, 6, 12, 8],
    [0, 0, 24, 6],
  ]);
  expect(arranged(PLACES, 0, [0, 0, 24, 8])).toEqual([
    [0, 0, 24, 8],
    [12, 8, 12, 8],
    [0, 16, 24, 6],
  ]);
});

test("a panel that leaves makes room for those below it, and none leaves the grid", () => {
  expect(arranged(PLACES, 0, [0, 30, 12, 8])).toEqual([
    [0, 14, 12, 8],
    [12, 0, 12, 8],
    [0, 8, 24, 6],
  ]);
  expect(arranged([[0, 0, 4, 4]], 0, [-5, -3, 40, 0])).toEqual([[0, 0, 24, 2]]);
});

test("whatever is moved where, no panel covers another and none hangs in the air", () => {
  const random = new Random(11);
  let places: Place[] = PLACES;
  for (let round = 0; round < 200; round++) {
    places = arranged(places, random.below(places.length), [
      random.below(24),
      random.below(30),
      1 + random.below(24),
      1 + random.below(12),
    ]);
    const cells = places.flatMap(([x, y, width, height]) =>
      Array.from(
        { length: width * height },
        (_, k) => `${x + (k % width)} ${y + Math.floor(k / width)}`,
      ),
    );
    expect(new Set(cells).size).toBe(cells.length);
    expect(places.some(([, y]) => y === 0)).toBe(true);
  }
});
