import { expect, test } from "vitest";
import { callsOf } from "../calls";
import { traceFrom, type ShortRow } from "../testRows";
import { compareCalls, type TraceCalls } from "./compareCalls";

function callsFrom(rows: readonly ShortRow[]): TraceCalls {
  const { skeleton, structure } = traceFrom(rows);
  return { calls: callsOf(skeleton, structure), skeleton };
}

test("calls of both traces stand side by side, the others where they belong", () => {
  const left = callsFrom([
    [0, 0, 100],
    [1, 10, 20, { name: 1 }],
    [2, 10, 5, { name: 4 }],
    [1, 50, 10, { name: 2 }],
  ]);
  const right = callsFrom([
    [0, 0, 80],
    [1, 5, 30, { name: 1, flags: 1 }],
    [1, 40, 10, { name: 3 }],
    [2, 41, 1, { name: 4 }],
  ]);
  const compared = compareCalls(left, right);
  expect(
    compared.map(
      (one) =>
        `${one.depth} ${one.name} ${one.trace?.durationNanos ?? "-"} ${one.others?.durationNanos ?? "-"}`,
    ),
  ).toEqual(["0 v 100 80", "1 w 20 30", "2 z 5 -", "1 y - 10", "2 z - 1", "1 x 10 -"]);
  expect(compared[1].others).toEqual({
    spanCount: 1,
    errorCount: 1,
    durationNanos: 30,
    selfTimeNanos: 30,
    offsetNanos: 5,
  });
  expect(compared.map((one) => one.othersCount)).toEqual([1, 1, 0, 1, 1, 0]);
});

test("traces that have nothing in common are one after the other", () => {
  const compared = compareCalls(callsFrom([[0, 0, 1]]), callsFrom([[0, 0, 1, { service: 2 }]]));
  expect(compared.map((one) => [one.service, one.trace === undefined])).toEqual([
    ["a", false],
    ["c", true],
  ]);
});

test("a chain of 5 000 calls is compared without running out of stack", () => {
  const chain = callsFrom(
    Array.from({ length: 5_000 }, (_, depth): ShortRow => [depth, depth, 10_000 - 2 * depth]),
  );
  expect(compareCalls(chain, chain)).toHaveLength(5_000);
});
