import { describe, expect, test } from "vitest";
import { Random } from "../../../bench/random";
import { generateTrace } from "../../../bench/traceGenerator";
import { writeSkeleton } from "../../../bench/skeletonWriter";
import { prepareTrace, type LoadedTrace } from "../loadedTrace";
import { readSkeleton } from "../skeleton";
import { traceFrom, type ShortRow } from "../testRows";
import { maskOf, NO_FILTER, type SpanFilter } from "./filter";
import { Folding } from "./folding";
import { Rows } from "./rows";

function shown(
  trace: LoadedTrace,
  folding = Folding.open(trace),
  filter: SpanFilter = NO_FILTER,
  root = -1,
): number[] {
  const rows = Rows.of(trace, { folding, mask: maskOf(trace, filter), root });
  return Array.from({ length: rows.count }, (_, index) => rows.rowAt(index));
}

/** Two branches, and one of them has a branch. */
const TREE = traceFrom([
  [0, 0, 100],
  [1, 0, 50],
  [2, 0, 20],
  [3, 0, 10],
  [2, 30, 10, { flags: 1, service: 1 }],
  [1, 60, 20],
  [2, 60, 10, { service: 1 }],
]);

describe("folding", () => {
  const open = Folding.open(TREE);
  test("a row hides what is below it", () =>
    expect(shown(TREE, open.after([{ row: 1, does: "toggle" }]))).toEqual([0, 1, 5, 6]));

  test("all below a row collapse and open at once", () => {
    const collapsed = open.after([
      { row: 1, does: "collapse" },
      { row: 1, does: "toggle" },
    ]);
    expect(shown(TREE, collapsed)).toEqual([0, 1, 2, 4, 5, 6]);
    expect(shown(TREE, collapsed.after([{ row: -1, does: "open" }]))).toEqual([
      0, 1, 2, 3, 4, 5, 6,
    ]);
  });

  test("reveal opens the way to a row and nothing else", () => {
    const collapsed = open.after([{ row: -1, does: "collapse" }]);
    expect(shown(TREE, collapsed)).toEqual([0]);
    expect(shown(TREE, collapsed.reveal(3))).toEqual([0, 1, 2, 3, 4, 5]);
  });

  test("keeps the steps that count, so that a URL can say them", () => {
    expect(
      open.after([
        { row: 1, does: "toggle" },
        { row: 1, does: "toggle" },
      ]).steps,
    ).toEqual([]);
    const steps = open.after([
      { row: 2, does: "toggle" },
      { row: 5, does: "toggle" },
      { row: 1, does: "collapse" },
    ]).steps;
    expect(steps).toEqual([
      { row: 5, does: "toggle" },
      { row: 1, does: "collapse" },
    ]);
  });
});

describe("repeats", () => {
  const calls = Array.from({ length: 8 }, (_, k): ShortRow[] => [
    [1, 10 * k, 5, { name: 1 }],
    [2, 10 * k, 1],
  ]).flat();
  const loop = traceFrom([[0, 0, 1_000], ...calls, [1, 900, 1]]);
  const open = Folding.open(loop);

  test("are one row until they are spread out", () => {
    expect(shown(loop)).toEqual([0, 1, 17]);
    expect(shown(loop, open.after([{ row: 1, does: "run" }]))).toHaveLength(18);
  });

  test("spread out to show one of them, the first too", () => {
    expect(shown(loop, open.reveal(4))).toHaveLength(18);
    expect(shown(loop, open.reveal(1))).toHaveLength(18);
    expect(open.reveal(17)).toBe(open);
  });

  test("stay apart where only some match the filter", () => {
    const failed = traceFrom([
      [0, 0, 1_000],
      ...calls.map((row, index): ShortRow =>
        index === 4 ? [1, row[1], row[2], { name: 1, flags: 1 }] : row,
      ),
    ]);
    expect(shown(failed, Folding.open(failed), { ...NO_FILTER, errors: true })).toEqual([0, 5]);
  });

  test("say how many spans they hold", () =>
    expect(Rows.of(loop, { folding: open, mask: undefined, root: -1 }).runs).toEqual({
      count: 1,
      spanCount: 16,
    }));
});

describe("filters", () => {
  const only = (filter: Partial<SpanFilter>) => shown(TREE, undefined, { ...NO_FILTER, ...filter });
  test("keep what is above a match", () => expect(only({ errors: true })).toEqual([0, 1, 4]));
  test("leave a service out, but not the way to others below it", () => {
    expect(only({ hidden: ["b"] })).toEqual([0, 1, 2, 3, 5]);
    expect(only({ hidden: ["a"] })).toEqual([0, 1, 4, 5, 6]);
  });
  test("hold together", () => expect(only({ errors: true, hidden: ["b"] })).toEqual([]));
  test("find the critical path", () =>
    expect(only({ criticalPath: true })).toEqual([0, 1, 2, 3, 4, 5, 6]));
  test("count what matches, not what leads to it", () =>
    expect(maskOf(TREE, { ...NO_FILTER, errors: true })?.matchCount).toBe(1));
});

test("a span is shown as the root with all that is below it", () =>
  expect(shown(TREE, undefined, undefined, 1)).toEqual([1, 2, 3, 4]));

describe("the first picture", () => {
  const big = prepareTrace(readSkeleton(writeSkeleton(generateTrace(1, 5_000)).buffer));
  test("of a small trace is whole", () => expect(shown(TREE, Folding.first(TREE))).toHaveLength(7));
  test("of a large one is what takes time", () => {
    const rows = shown(big, Folding.first(big));
    expect(rows.length).toBeGreaterThan(10);
    expect(rows.length).toBeLessThan(500);
    for (const row of rows) {
      expect(
        big.structure.parent[row] < 0 ||
          big.skeleton.columns.duration[big.structure.parent[row]] >= big.skeleton.duration / 50,
      ).toBe(true);
    }
  });
});

test("any steps agree with walking the tree", () => {
  const seed = 20;
  const random = new Random(seed);
  const trace = prepareTrace(readSkeleton(writeSkeleton(generateTrace(seed, 400)).buffer));
  const { subtreeSize } = trace.structure;
  let folding = Folding.open(trace).after([{ row: -1, does: "open" }]);
  const folded = new Set<number>();
  for (let round = 0; round < 100; round++) {
    const row = random.below(400);
    folding = folding.after([{ row, does: "toggle" }]);
    if (!folded.delete(row)) {
      folded.add(row);
    }
    const expected: number[] = [];
    for (let at = 0; at < 400; at += folded.has(at) ? subtreeSize[at] : 1) {
      expected.push(at);
    }
    const rows = Rows.of(trace, { folding, mask: undefined, root: -1 });
    expect(
      Array.from({ length: rows.count }, (_, index) => rows.rowAt(index)),
      `seed ${seed}, round ${round}`,
    ).toEqual(expected);
    expect(expected.every((visible, index) => rows.indexOf(visible) === index)).toBe(true);
  }
});
