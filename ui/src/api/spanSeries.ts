import { formatCount } from "../time/format";
import type { ResolvedRange } from "../time/range";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";

import {
  readQueryTraceMetricsResponse,
  type QueryTraceMetricsResponse as SpanSeriesResult,
  type TraceMetricSeries,
} from "./generated/readers/trace";
export type { SpanSeriesResult };

/** A series without the counts that only percentiles have. */
export type SpanSeries = Omit<TraceMetricSeries, "valueCounts" | "minValueCount" | "confidence"> &
  Partial<Pick<TraceMetricSeries, "confidence">>;

export interface SpanSeriesRequest {
  /** TraceQL that ends with a function of series, such as `{} | rate()`. */
  readonly query: string;
  readonly range: ResolvedRange;
  /** 0: the range is one step. */
  readonly stepNanos: number;
  readonly exemplars?: number;
}

export async function querySpanSeries(
  http: HttpClient,
  request: SpanSeriesRequest,
  signal?: AbortSignal,
): Promise<SpanSeriesResult> {
  const body = {
    query: request.query,
    range: timeRangeJson(request.range),
    stepNanos: String(request.stepNanos),
    exemplars: request.exemplars ?? 0,
  };
  return readQueryTraceMetricsResponse(
    await http.call("TraceService/QueryTraceMetrics", body, signal),
  );
}

/** The points that a query's interval stages could not pair, and its negative intervals; empty if there are none. */
export function irregularIntervals(stages: SpanSeriesResult["intervals"]): string {
  const counts = [
    ["missingToCount", "incomplete"],
    ["missingFromCount", "without the first point"],
    ["negativeCount", "negative"],
  ] as const;
  return counts
    .map(([field, name]) => [stages.reduce((sum, one) => sum + one[field], 0), name] as const)
    .flatMap(([count, name]) => (count > 0 ? `${formatCount(count)} ${name}` : []))
    .join(", ");
}
