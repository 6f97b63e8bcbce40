import { expect, test } from "vitest";
import { runsAround, runStartingAt, summaryOf } from "./repeats";
import { traceFrom, type ShortRow } from "./testRows";

/** A loop of eight queries, each with a call below it, and something else after them. */
const LOOP: readonly ShortRow[] = [
  [0, 0, 1_000],
  ...Array.from({ length: 8 }, (_, k): ShortRow[] => [
    [1, 100 * k, 10 * (k + 1), { name: 1, flags: k === 3 ? 1 : 0 }],
    [2, 100 * k, 5, { name: 2 }],
  ]).flat(),
  [1, 900, 10, { name: 3 }],
];

test("siblings of one name in a row are a run, with all that is below them", () => {
  const { repeats } = traceFrom(LOOP);
  expect([[...repeats.first], [...repeats.end], [...repeats.count]]).toEqual([[1], [17], [8]]);
  expect([runStartingAt(repeats, 1), runStartingAt(repeats, 3)]).toEqual([0, -1]);
  expect([runsAround(repeats, 0), runsAround(repeats, 16), runsAround(repeats, 17)]).toEqual([
    [],
    [0],
    [],
  ]);
});

test("seven are no run, nor are others in between", () => {
  const calls = (count: number): ShortRow[] => Array.from({ length: count }, (_, k) => [1, k, 1]);
  expect(traceFrom([[0, 0, 99], ...calls(7)]).repeats.first).toHaveLength(0);
  expect(
    traceFrom([[0, 0, 99], ...calls(7), [1, 20, 1, { service: 1 }], ...calls(7)]).repeats.first,
  ).toHaveLength(0);
});

test("runs inside of a run's members know it", () => {
  const inner: ShortRow[] = [
    [1, 0, 9, { name: 1 }],
    ...Array.from({ length: 8 }, (): ShortRow => [2, 0, 1]),
  ];
  const { repeats } = traceFrom([[0, 0, 99], ...Array.from({ length: 8 }, () => inner).flat()]);
  expect(repeats.first).toHaveLength(9);
  expect([...repeats.outer]).toEqual([-1, 0, 0, 0, 0, 0, 0, 0, 0]);
  expect(runsAround(repeats, 12)).toEqual([2, 0]);
});

test("a run says how long its members took", () => {
  const { skeleton, structure, repeats } = traceFrom(LOOP);
  const summary = summaryOf(skeleton, structure, repeats, 0);
  expect(summary).toMatchObject({
    p50: 40,
    p99: 80,
    longest: 80,
    sum: 360,
    errorCount: 1,
    start: 0,
    end: 780,
  });
  expect([...summary.members]).toEqual([1, 3, 5, 7, 9, 11, 13, 15]);
  expect(summary.laneCount).toBe(1);
});

test("members that overlap take lanes of their own, up to four", () => {
  const calls = Array.from({ length: 8 }, (_, k): ShortRow => [1, 10 * k, k < 3 ? 100 : 5]);
  const { skeleton, structure, repeats } = traceFrom([[0, 0, 999], ...calls]);
  expect([...summaryOf(skeleton, structure, repeats, 0).lanes]).toEqual([0, 1, 2, 3, 3, 3, 3, 3]);
});
