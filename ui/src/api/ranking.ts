import type {
  RankSpansRequestJson,
  RankSpansResponseJson,
  RankedSpanJson,
} from "./generated/heliograph/v1/trace_pb";
import type { HttpClient } from "./http";
import { readCount, readId, readText } from "./wire";

/** How many spans of an operation took how long: the buckets of OTLP's exponential histogram of scale 3. */
export interface Durations {
  /** Spans without a duration. */
  readonly zeroCount: number;
  /** counts[i] is of durations in (2^((offset + i) / 8), 2^((offset + i + 1) / 8)] nanoseconds. */
  readonly offset: number;
  readonly counts: readonly number[];
}

/** A span beside all spans of its operation around its time. */
export interface RankedSpan {
  readonly spanId: string;
  readonly service: string;
  readonly name: string;
  readonly durationNanos: number;
  /** The share of the operation's spans that took less time, 0 to 1. */
  readonly shareBelow: number;
  readonly operation: {
    readonly spanCount: number;
    readonly p50Nanos: number;
    readonly p99Nanos: number;
    readonly durations: Durations | undefined;
  };
}

/** Ranks the given spans; without any, the most unusual ones of the trace, the most unusual first. */
export async function rankSpans(
  http: HttpClient,
  traceId: string,
  spanIds: readonly string[],
  signal?: AbortSignal,
): Promise<RankedSpan[]> {
  const request: RankSpansRequestJson = { traceId, spanIds: [...spanIds] };
  const json = (await http.call(
    "TraceService/RankSpans",
    request,
    signal,
  )) as RankSpansResponseJson;
  return (json.spans ?? []).map(readRanked);
}

function readRanked(json: RankedSpanJson): RankedSpan {
  const { operation } = json;
  const histogram = operation?.histogram;
  return {
    spanId: readId(json.spanId),
    service: readText(json.service),
    name: readText(json.name),
    durationNanos: readCount(json.durationNanos),
    shareBelow: Number(json.shareBelow ?? 0),
    operation: {
      spanCount: readCount(operation?.spanCount),
      p50Nanos: readCount(operation?.p50Nanos),
      p99Nanos: readCount(operation?.p99Nanos),
      durations: histogram && {
        zeroCount: readCount(histogram.zeroCount),
        offset: histogram.offset ?? 0,
        counts: (histogram.counts ?? []).map(readCount),
      },
    },
  };
}
