import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import type { SearchTracesResponseJson } from "./generated/heliograph/v1/trace_pb";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";
import { readCount, readId, readText, readTime } from "./wire";

/** A trace in one line. */
export interface FoundTrace {
  readonly traceId: string;
  readonly service: string;
  readonly operation: string;
  readonly start: UnixNanos;
  readonly durationNanos: number;
  readonly errorCount: number;
}

/** The newest traces that a TraceQL query matches. */
export async function findTraces(
  http: HttpClient,
  query: string,
  range: ResolvedRange,
  limit: number,
  signal?: AbortSignal,
): Promise<FoundTrace[]> {
  const json = (await http.call(
    "TraceService/SearchTraces",
    { query, range: timeRangeJson(range), limit },
    signal,
  )) as SearchTracesResponseJson;
  return (json.traces ?? []).map((one) => ({
    traceId: readId(one.traceId),
    service: readText(one.rootService),
    operation: readText(one.rootOperation),
    start: readTime(one.startUnixNano),
    durationNanos: Number(readTime(one.endUnixNano) - readTime(one.startUnixNano)),
    errorCount: readCount(one.errorCount),
  }));
}
