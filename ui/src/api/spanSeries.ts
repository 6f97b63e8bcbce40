import type { ResolvedRange } from "../time/range";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";

export type { TraceMetricSeries as SpanSeries } from "./generated/readers/trace";
import {
  readQueryTraceMetricsResponse,
  type QueryTraceMetricsResponse as SpanSeriesResult,
} from "./generated/readers/trace";
export type { SpanSeriesResult };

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
