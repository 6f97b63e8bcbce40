import { readConfidenceIntervals, type ConfidenceIntervals } from "../api/generated/readers/common";
import type { HttpClient } from "../api/http";
import { queryLogs } from "../api/logql";
import { gridEnd, type TimeGrid } from "../api/queried";
import { querySpanSeries } from "../api/spanSeries";
import type { Statistics } from "../api/statistics";
import { readTime } from "../api/wire";
import type { ResolvedRange } from "../time/range";
import { MILLISECOND, SECOND, unixNanos, type UnixNanos } from "../time/units";
import type { Group, QueryBuilder } from "./model";

interface GroupSeries {
  readonly group: Group;
  readonly times: readonly UnixNanos[];
  readonly values: readonly number[];
  readonly confidence?: ConfidenceIntervals | undefined;
  /** Whether a percentile of spans has too few values in the last step. */
  readonly hasTooFew?: boolean;
}

export interface Evaluated {
  readonly series: readonly GroupSeries[];
  /** A missing count is 0 only where the query has read all data. */
  readonly statistics: readonly Statistics[];
  /** Of percentiles of spans: the largest relative error, or 0 if they are exact. */
  readonly percentileError?: number | undefined;
}

/** Runs a generated query, for the whole time range or for each step of a grid. */
export type Evaluate = (query: string, grid?: TimeGrid) => Promise<Evaluated>;

export function evaluator(
  http: HttpClient,
  { language, labels }: QueryBuilder,
  range: ResolvedRange,
  signal: AbortSignal,
): Evaluate {
  if (language === "traceql") {
    return async (query, grid) => {
      const { series, statistics, percentileAccuracy } = await querySpanSeries(
        http,
        { query, range: grid ? coveredBy(grid) : range, stepNanos: grid?.stepNanos ?? 0 },
        signal,
      );
      return {
        // A quantile adds a label after the grouping fields.
        series: series.map((one) => ({
          ...one,
          group: one.labels.slice(0, labels.length),
          hasTooFew: (one.valueCounts.at(-1) ?? 0) < one.minValueCount,
        })),
        statistics: [statistics],
        percentileError: percentileAccuracy?.maxRelativeError,
      };
    };
  }
  return async (query, grid) => {
    const times = grid ? { start: grid.start, end: gridEnd(grid) } : range;
    const response = await queryLogs(http, query, times, grid?.stepNanos ?? 0, 0, signal);
    const { series = [] } = response.series ?? {};
    return {
      series: series.map((one) => {
        const found = new Map(Object.entries(one.labels ?? {}));
        return {
          group: labels.map((label) => ({
            type: found.get(label) ? "str" : "empty",
            text: found.get(label) ?? "",
          })),
          times: (one.timesUnixNano ?? []).map(readTime),
          values: (one.values ?? []).map(Number),
          confidence: one.confidence && readConfidenceIntervals(one.confidence),
        };
      }),
      statistics: [response.statistics],
    };
  };
}

/** The time range of a grid whose timestamps are the ends of its steps. */
export function coveredBy(grid: TimeGrid): ResolvedRange {
  return { start: unixNanos(grid.start - BigInt(grid.stepNanos)), end: gridEnd(grid) };
}

/** A duration as a LogQL range. */
export function windowOf(nanos: number): string {
  return nanos % SECOND === 0 ? `${nanos / SECOND}s` : `${Math.ceil(nanos / MILLISECOND)}ms`;
}

/** The largest error of several results; undefined if none has percentiles of spans. */
export function largestError(
  all: readonly (Pick<Evaluated, "percentileError"> | undefined)[],
): number | undefined {
  const errors = all.flatMap((one) => one?.percentileError ?? []);
  return errors.length > 0 ? Math.max(...errors) : undefined;
}

/** Limits that keep a query below the server's 1,000 operators and 128 KiB. */
const BATCH_VALUES_MAX = 200;
const BATCH_LENGTH_MAX = 60_000;

/** Runs a query for some groups only, in as many parts as the server's limits require. */
export async function evaluateFor(
  groups: readonly Group[],
  run: (batch: readonly Group[]) => Promise<Evaluated>,
): Promise<Evaluated> {
  const isTooLarge =
    groups.flat().length > BATCH_VALUES_MAX || JSON.stringify(groups).length > BATCH_LENGTH_MAX;
  if (groups.length === 1 || !isTooLarge) {
    return run(groups);
  }
  const middle = groups.length >> 1;
  const parts = await Promise.all(
    [groups.slice(0, middle), groups.slice(middle)].map((half) => evaluateFor(half, run)),
  );
  return {
    series: parts.flatMap((part) => part.series),
    statistics: parts.flatMap((part) => part.statistics),
    percentileError: largestError(parts),
  };
}
