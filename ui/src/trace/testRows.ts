import { writeSkeleton } from "../../bench/skeletonWriter";
import { prepareTrace, type LoadedTrace } from "./loadedTrace";
import { readSkeleton, type Skeleton } from "./skeleton";

/** A row for tests: service and name are places in `a b c d` and `v w x y z`. */
export type ShortRow = readonly [
  depth: number,
  start: number,
  duration: number,
  more?: { readonly service?: number; readonly name?: number; readonly flags?: number },
];

/** A skeleton in few words; the span in row 0 has ID 1, and so on. */
export function skeletonFrom(rows: readonly ShortRow[]): Skeleton {
  return readSkeleton(
    writeSkeleton({
      traceId: "7b3f0e91c25d4a6688d1f4a02e9c5b17",
      startUnixNanos: 0n,
      services: ["a", "b", "c", "d"],
      names: ["v", "w", "x", "y", "z"],
      rows: rows.map(([depth, start, duration, more = {}], index) => ({
        depth,
        start,
        duration,
        name: more.name ?? 0,
        service: more.service ?? 0,
        flags: more.flags ?? 0,
        spanIdHigh: 0,
        spanIdLow: index + 1,
      })),
    }).buffer,
  );
}

export function traceFrom(rows: readonly ShortRow[]): LoadedTrace {
  return prepareTrace(skeletonFrom(rows));
}
