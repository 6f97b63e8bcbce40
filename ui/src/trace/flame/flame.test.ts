import { expect, test } from "vitest";
import { generateTrace } from "../../../bench/traceGenerator";
import { writeSkeleton } from "../../../bench/skeletonWriter";
import { callsOf } from "../calls";
import { prepareTrace } from "../loadedTrace";
import { readSkeleton } from "../skeleton";
import { traceFrom } from "../testRows";
import { flameOf, framesOf, neighbourOf } from "./flame";

const ALL = { first: 0, last: 99 };
const { skeleton, structure } = traceFrom([
  [0, 0, 100],
  [1, 0, 40, { name: 1 }],
  [2, 0, 10, { name: 2 }],
  [1, 20, 60, { name: 3 }],
  [0, 0, 50, { name: 4 }],
]);
const flame = flameOf(callsOf(skeleton, structure));

test("a call is as wide as its own time and that of the calls below it", () => {
  // The two calls overlap: 80 of the root's 100 are covered, but the work in them is 100.
  expect([...flame.width]).toEqual([120, 40, 10, 60, 50]);
  expect([...flame.left]).toEqual([0, 0, 0, 40, 120]);
  expect(flame.total).toBe(170);
});

test("zoomed to a call, it and its callers take the whole width", () => {
  const frames = framesOf(flame, 1, 80, ALL).map((one) => [one.call, one.x, one.width]);
  expect(frames).toEqual([
    [0, 0, 80],
    [1, 0, 80],
    [2, 0, 20],
  ]);
});

test("only the levels in view are laid out", () =>
  expect(framesOf(flame, -1, 170, { first: 1, last: 1 }).map((one) => one.call)).toEqual([1, 3]));

test("a wide graph of many calls has no more frames than pixels on a level", () => {
  const big = prepareTrace(readSkeleton(writeSkeleton(generateTrace(2, 8_000)).buffer));
  const frames = framesOf(flameOf(callsOf(big.skeleton, big.structure)), -1, 200, ALL);
  const levels = new Map<number, number>();
  frames.forEach(({ level }) => levels.set(level, (levels.get(level) ?? 0) + 1));
  expect(Math.max(...levels.values())).toBeLessThanOrEqual(201);
  expect(levels.size).toBeGreaterThan(5);
});

test("arrows go to callers, calls and neighbours", () => {
  expect([neighbourOf(flame, 2, "ArrowUp"), neighbourOf(flame, 0, "ArrowUp")]).toEqual([1, 0]);
  expect([neighbourOf(flame, 0, "ArrowDown"), neighbourOf(flame, 2, "ArrowDown")]).toEqual([1, 2]);
  expect([
    neighbourOf(flame, 1, "ArrowRight"),
    neighbourOf(flame, 3, "ArrowRight"),
    neighbourOf(flame, 0, "ArrowRight"),
  ]).toEqual([3, 3, 4]);
  expect([
    neighbourOf(flame, 3, "ArrowLeft"),
    neighbourOf(flame, 1, "ArrowLeft"),
    neighbourOf(flame, 4, "ArrowLeft"),
  ]).toEqual([1, 1, 0]);
});
