import { expect, test } from "vitest";
import {
  FLAG_CYCLE,
  FLAG_ENDS_LATE,
  FLAG_ERROR,
  FLAG_ORPHAN,
  FLAG_PLACEHOLDER,
  FLAG_STARTS_EARLY,
  spanIdOf,
} from "../skeleton";
import { buildSkeleton } from "./buildSkeleton";
import type { FileSpan } from "./fileSpan";

const TRACE = "7b3f0e91c25d4a6688d1f4a02e9c5b17";
const BASE = 1_795_512_662_118_204_377n;
const id = (number: number) => (number === 0 ? "" : String(number).padStart(16, "0"));

/** A span of service `a` unless it says otherwise; times from the trace's start. */
function span(
  number: number,
  parent: number,
  start: number,
  duration: number,
  more: { readonly service?: string; readonly error?: boolean; readonly kind?: number } = {},
): FileSpan {
  return {
    resource: [{ key: "service.name", value: { stringValue: more.service ?? "a" } }],
    scope: { name: "", version: "" },
    span: {
      traceId: TRACE,
      spanId: id(number),
      parentSpanId: id(parent),
      name: `n${number}`,
      kind: more.kind ?? 2,
      startTimeUnixNano: String(BASE + BigInt(start)),
      endTimeUnixNano: String(BASE + BigInt(start + duration)),
      attributes: [],
      events: [],
      links: [],
      status: { code: more.error ? 2 : 0 },
    },
  };
}

/** Each row as `depth id`, and the skeleton itself. */
function built(...spans: FileSpan[]) {
  const skeleton = buildSkeleton(TRACE, spans);
  const { depth, spanId, flags } = skeleton.columns;
  return {
    skeleton,
    flags,
    rows: Array.from(depth, (level, row) => `${level} ${Number(spanIdOf(spanId, row))}`),
  };
}

test("rows are in pre-order, children by start and then by ID", () => {
  const { skeleton, rows } = built(
    span(4, 1, 50, 10),
    span(3, 1, 20, 20, { service: "b", error: true }),
    span(5, 3, 25, 1),
    span(2, 1, 50, 60),
    span(1, 0, 0, 100),
  );
  expect(rows).toEqual(["0 1", "1 3", "2 5", "1 2", "1 4"]);
  expect(skeleton).toMatchObject({
    start: BASE,
    duration: 110,
    spanCount: 5,
    errorCount: 1,
    maxDepth: 2,
    services: ["a", "b"],
    missingParentCount: 0,
  });
  expect(skeleton.columns.flags[1] & FLAG_ERROR).toBe(FLAG_ERROR);
  expect(skeleton.columns.flags[3] & FLAG_ENDS_LATE).toBe(FLAG_ENDS_LATE);
});

test("parents that are not in the file are placeholders around their children", () => {
  const { skeleton, rows, flags } = built(
    span(1, 0, 0, 100),
    span(2, 9, 40, 10),
    span(3, 9, 45, 20),
  );
  expect(rows).toEqual(["0 1", "0 9", "1 2", "1 3"]);
  expect([flags[1] & FLAG_PLACEHOLDER, flags[2] & FLAG_ORPHAN]).toEqual([
    FLAG_PLACEHOLDER,
    FLAG_ORPHAN,
  ]);
  expect([
    skeleton.columns.start[1],
    skeleton.columns.duration[1],
    skeleton.orphanCount,
    skeleton.missingParentCount,
  ]).toEqual([40, 25, 2, 1]);
});

test("a server's span with the ID of its client's is below it, and has the calls of its service", () => {
  const [CLIENT, INTERNAL] = [3, 1];
  const server = span(2, 1, 12, 50, { service: "b" });
  expect(
    built(
      span(1, 0, 0, 100),
      span(2, 1, 10, 70, { kind: CLIENT }),
      server,
      span(3, 2, 20, 5, { service: "b", kind: INTERNAL }),
      span(4, 2, 11, 1, { kind: INTERNAL }),
    ).rows,
  ).toEqual(["0 1", "1 2", "2 4", "2 2", "3 3"]);
  expect(built(server, span(3, 2, 20, 5, { service: "b" })).rows).toEqual(["0 1", "1 2", "2 3"]);
});

test("a span that starts before its parent says so", () =>
  expect(built(span(1, 0, 10, 100), span(2, 1, 0, 20)).flags[1] & FLAG_STARTS_EARLY).toBe(
    FLAG_STARTS_EARLY,
  ));

test("spans that are each other's ancestors are cut at the first to start", () => {
  const { rows, flags } = built(
    span(1, 3, 20, 5),
    span(2, 1, 10, 5),
    span(3, 2, 30, 5),
    span(4, 3, 31, 1),
  );
  expect(rows).toEqual(["0 2", "1 3", "2 1", "2 4"]);
  expect(Array.from(flags, (one) => (one & FLAG_CYCLE) !== 0)).toEqual([true, true, true, false]);
});

test("a span that was sent twice is there once, one that differs stays", () => {
  expect(built(span(1, 0, 0, 100), span(1, 0, 0, 100)).rows).toEqual(["0 1"]);
  expect(built(span(1, 0, 0, 100), span(1, 0, 5, 90), span(2, 1, 6, 1)).rows).toEqual([
    "0 1",
    "1 2",
    "0 1",
  ]);
});
