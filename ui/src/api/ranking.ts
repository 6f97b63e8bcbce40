import type { HttpClient } from "./http";

export type { DurationHistogram as Durations } from "./generated/readers/trace";
import { readRankedSpan, type RankedSpan } from "./generated/readers/trace";
export type { RankedSpan };

/** Ranks the given spans; without any, the most unusual ones of the trace, the most unusual first. */
export async function rankSpans(
  http: HttpClient,
  traceId: string,
  spanIds: readonly string[],
  signal?: AbortSignal,
): Promise<RankedSpan[]> {
  const { spans = [] } = await http.call("TraceService/RankSpans", { traceId, spanIds }, signal);
  return spans.map(readRankedSpan);
}
