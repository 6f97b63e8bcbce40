import { expect, test } from "vitest";
import { writeSkeleton } from "../../../bench/skeletonWriter";
import { prepareTrace } from "../loadedTrace";
import { summaryOf } from "../repeats";
import { readSkeleton } from "../skeleton";
import { traceFrom, type ShortRow } from "../testRows";
import { textOf } from "./rowText";

const PLACEHOLDER = 1 << 7;
const STARTS_EARLY = 1 << 8;
const CALLS = Array.from({ length: 9 }, (_, k): ShortRow => [1, 10 * k, k + 1, { name: 1 }]);

function pieces(
  rows: readonly ShortRow[],
  row: number,
  { isCollapsed = false, run = -1 } = {},
): string[] {
  const trace = traceFrom(rows);
  const summary =
    run < 0 ? undefined : summaryOf(trace.skeleton, trace.structure, trace.repeats, run);
  return textOf(trace, row, summary, isCollapsed).pieces.map(({ kind, text }) =>
    `${kind} ${text}`.trim(),
  );
}

test("a folded row says how many it hides, and how many of them failed", () =>
  expect(
    pieces(
      [
        [0, 0, 10],
        [1, 0, 1],
        [1, 1, 1, { flags: 1 }],
      ],
      0,
      { isCollapsed: true },
    ),
  ).toEqual(["service a", "name v", "more +2", "errorsBelow 1"]));

test("a run of repeats says what its members took", () =>
  expect(pieces([[0, 0, 999], ...CALLS], 1, { run: 0 })).toEqual([
    "repeats ×9",
    "name w",
    "label p50",
    "figure 5 ns",
    "label p99",
    "figure 9 ns",
    "label Σ",
    "figure 45 ns",
  ]));

test("repeats that were spread out can be folded at the first of them", () => {
  expect(pieces([[0, 0, 999], ...CALLS], 1)).toEqual(["spread ×9", "name w"]);
  expect(pieces([[0, 0, 999], ...CALLS], 2)).toEqual(["name w"]);
});

test("the service is named only where it differs from the parent's", () => {
  const rows: ShortRow[] = [
    [0, 0, 10],
    [1, 0, 1],
    [1, 1, 1, { service: 1 }],
  ];
  expect(pieces(rows, 1)).toEqual(["name v"]);
  expect(pieces(rows, 2)).toEqual(["service b", "name v"]);
});

test("a parent that did not arrive is said to be missing, with its children", () =>
  expect(
    pieces(
      [
        [0, 0, 10, { flags: PLACEHOLDER }],
        [1, 0, 1],
        [1, 1, 1],
      ],
      0,
    ),
  ).toEqual(["missing parent not received", "spanId 0000000000000001", "note 2 children"]));

test("a span that starts before its parent says by how much", () =>
  expect(
    pieces(
      [
        [0, 7, 10],
        [1, 0, 5, { flags: STARTS_EARLY }],
      ],
      1,
    ),
  ).toEqual(["name v", "note 7 ns early"]));

test("marks of writing direction do nothing", () => {
  const row = {
    depth: 0,
    start: 0,
    duration: 1,
    name: 0,
    service: 0,
    flags: 0,
    spanIdHigh: 0,
    spanIdLow: 1,
  };
  const trace = prepareTrace(
    readSkeleton(
      writeSkeleton({
        traceId: "7b3f0e91c25d4a6688d1f4a02e9c5b17",
        startUnixNanos: 0n,
        services: ["a"],
        names: ["x\u202ey"],
        rows: [row],
      }).buffer,
    ),
  );
  expect(textOf(trace, 0, undefined, false).pieces[1].text).toBe("x⟨U+202E⟩y");
});
