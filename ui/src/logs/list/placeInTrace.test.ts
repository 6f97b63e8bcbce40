import { expect, test } from "vitest";
import { generateTrace } from "../../../bench/traceGenerator";
import { writeSkeleton } from "../../../bench/skeletonWriter";
import { unixNanos } from "../../time/units";
import type { LoadedTrace } from "../../trace/loadedTrace";
import { readSkeleton, spanIdOf } from "../../trace/skeleton";
import { structureOf } from "../../trace/structure";
import { placeInTrace } from "./placeInTrace";

const skeleton = readSkeleton(writeSkeleton(generateTrace(7, 500)).buffer);
const trace = { skeleton, structure: structureOf(skeleton) } as LoadedTrace;
const deepest = skeleton.columns.depth.indexOf(skeleton.maxDepth);
const time = unixNanos(skeleton.start + 1_000n);

test("the record's span is there with those above it, in the trace's order", () => {
  const place = placeInTrace(trace, spanIdOf(skeleton.columns.spanId, deepest), time, 15);
  const rows = place.spans.map((one) => one.row);
  expect(rows).toHaveLength(15);
  expect(rows).toEqual([...rows].sort((a, b) => a - b));
  expect(place.spans.filter((one) => one.isOwn).map((one) => one.row)).toEqual([deepest]);
  expect(rows).toContain(trace.structure.parent[deepest]);
  expect(rows).toContain(0);
  expect(place).toMatchObject({
    offsetNanos: 1_000,
    spanName: skeleton.names[skeleton.columns.name[deepest]],
  });
});

test("a record whose span has not arrived still has its moment", () => {
  const place = placeInTrace(trace, "", time, 15);
  expect(place.spanName).toBeUndefined();
  expect(place.at).toBeCloseTo(1_000 / skeleton.duration);
});
