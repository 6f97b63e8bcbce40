import { expect, test } from "vitest";
import { writeSkeleton } from "../../bench/skeletonWriter";
import { generateTrace } from "../../bench/traceGenerator";
import { readSkeleton, spanIdOf } from "./skeleton";
import { rowOfSpan, rowsOfSpans } from "./spanRows";
import { skeletonFrom } from "./testRows";

const BIG = readSkeleton(writeSkeleton(generateTrace(7, 5_000)).buffer);
const ABSENT = ["0000000000000000", "nonsense", ""];

test("every span is found by its ID, others are not", () => {
  for (let row = 0; row < BIG.rowCount; row += 13) {
    expect(rowOfSpan(BIG, spanIdOf(BIG.columns.spanId, row))).toBe(row);
  }
  expect(ABSENT.map((id) => rowOfSpan(BIG, id))).toEqual([-1, -1, -1]);
});

test("many spans are found at once", () => {
  const rows = Array.from({ length: BIG.rowCount }, (_, row) => row).filter((row) => row % 3 === 0);
  const ids = rows.map((row) => spanIdOf(BIG.columns.spanId, row));
  expect([...rowsOfSpans(BIG, [...ABSENT, ...ids.toReversed()])]).toEqual(
    ids.map((id, index) => [id, rows[index]]),
  );
});

test("the words of an ID are not taken for each other", () => {
  const skeleton = skeletonFrom([
    [0, 0, 9],
    [1, 1, 2],
  ]);
  expect(rowOfSpan(skeleton, "0000000000000002")).toBe(1);
  expect(rowOfSpan(skeleton, "0000000200000000")).toBe(-1);
  expect(rowsOfSpans(skeleton, ["0000000200000000"]).size).toBe(0);
});
