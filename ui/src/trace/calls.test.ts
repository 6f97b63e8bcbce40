import { expect, test } from "vitest";
import { generateTrace } from "../../bench/traceGenerator";
import { writeSkeleton } from "../../bench/skeletonWriter";
import { callsOf, type CallTree } from "./calls";
import { prepareTrace } from "./loadedTrace";
import { readSkeleton } from "./skeleton";
import { traceFrom, type ShortRow } from "./testRows";

function callsFrom(rows: readonly ShortRow[]): CallTree {
  const { skeleton, structure } = traceFrom(rows);
  return callsOf(skeleton, structure);
}

test("spans of the same operation below the same caller are one call", () => {
  const calls = callsFrom([
    [0, 0, 100],
    [1, 10, 20, { name: 1 }],
    [2, 12, 5, { name: 2 }],
    [1, 40, 30, { name: 1, flags: 1 }],
    [2, 41, 9, { name: 2 }],
    [1, 80, 10, { name: 2 }],
  ]);
  expect([...calls.depth]).toEqual([0, 1, 2, 1]);
  expect([...calls.size]).toEqual([4, 2, 1, 1]);
  expect([...calls.name]).toEqual([0, 1, 2, 2]);
  expect([...calls.spanCount]).toEqual([1, 2, 2, 1]);
  expect([...calls.errorCount]).toEqual([0, 1, 0, 0]);
  expect([...calls.duration]).toEqual([100, 50, 14, 10]);
  expect([...calls.self]).toEqual([40, 36, 14, 10]);
  expect([...calls.offset]).toEqual([0, 10, 12, 80]);
  expect([...calls.longest]).toEqual([0, 3, 4, 5]);
});

test("service and kind tell calls apart, and the first to start comes first", () => {
  const calls = callsFrom([
    [0, 5, 100],
    [1, 50, 1, { service: 1 }],
    [1, 60, 1, { flags: 4 }],
    [0, 0, 3, { name: 3 }],
  ]);
  expect([...calls.offset]).toEqual([0, 5, 50, 60]);
});

test("spans below a missing parent are at the top", () => {
  const calls = callsFrom([
    [0, 0, 100],
    [0, 10, 20, { flags: 1 << 7 }],
    [1, 10, 20, { name: 1, flags: 1 << 6 }],
  ]);
  expect([[...calls.depth], [...calls.name]]).toEqual([
    [0, 0],
    [0, 1],
  ]);
});

test("nothing is lost or counted twice in a large trace", () => {
  const { skeleton, structure } = prepareTrace(
    readSkeleton(writeSkeleton(generateTrace(9, 4_000)).buffer),
  );
  const calls = callsOf(skeleton, structure);
  const sum = (column: ArrayLike<number>) =>
    Array.from(column).reduce((total, one) => total + one, 0);
  expect(sum(calls.spanCount)).toBe(4_000);
  expect(sum(calls.errorCount)).toBe(skeleton.errorCount);
  expect(sum(calls.self)).toBe(sum(structure.self));
  expect(calls.size[0]).toBe(calls.depth.length);
});
