import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import { readAttributes, type Attribute } from "./attribute";
import type {
  QueryTraceMetricsResponseJson,
  TraceMetricSeriesJson,
} from "./generated/heliograph/v1/trace_pb";
import type { HttpClient } from "./http";
import { readStatistics, type Statistics } from "./statistics";
import { timeRangeJson } from "./traces";
import { readId, readTime } from "./wire";

/** A span that counted for a series. */
interface SpanExemplar {
  readonly traceId: string;
  readonly spanId: string;
  readonly start: UnixNanos;
  readonly value: number;
}

/** A series from a TraceQL metrics query. */
export interface SpanSeries {
  /** In the order of the query; of type `empty` where the spans lack the field. */
  readonly labels: readonly Attribute[];
  /** The end times of the steps that have a value. */
  readonly times: readonly UnixNanos[];
  readonly values: readonly number[];
  readonly exemplars: readonly SpanExemplar[];
}

export interface SpanSeriesResult {
  readonly series: readonly SpanSeries[];
  readonly statistics: Statistics;
}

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
  const json = (await http.call(
    "TraceService/QueryTraceMetrics",
    body,
    signal,
  )) as QueryTraceMetricsResponseJson;
  return { series: (json.series ?? []).map(readOne), statistics: readStatistics(json.statistics) };
}

function readOne(json: TraceMetricSeriesJson): SpanSeries {
  return {
    labels: readAttributes(json.labels),
    times: (json.timesUnixNano ?? []).map(readTime),
    values: (json.values ?? []).map(Number),
    exemplars: (json.exemplars ?? []).map((one) => ({
      traceId: readId(one.traceId),
      spanId: readId(one.spanId),
      start: readTime(one.startUnixNano),
      value: Number(one.value ?? 0),
    })),
  };
}
