import type { ResolvedRange } from "../time/range";
import type { HttpClient } from "./http";
import { readSummary, timeRangeJson, type TraceSummary } from "./traces";

export type FoundTrace = TraceSummary;

/** The newest traces that a TraceQL query matches. */
export async function findTraces(
  http: HttpClient,
  query: string,
  range: ResolvedRange,
  limit: number,
  signal?: AbortSignal,
): Promise<TraceSummary[]> {
  const json = await http.call(
    "TraceService/SearchTraces",
    { query, range: timeRangeJson(range), limit },
    signal,
  );
  return (json.traces ?? []).map(readSummary);
}
