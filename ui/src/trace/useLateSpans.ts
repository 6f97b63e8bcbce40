import { useQuery } from "@tanstack/react-query";
import { countSpans } from "../api/spans";
import { SECOND, unixNanos, unixNanosOfMillis } from "../time/units";
import type { LoadedTrace } from "./loadedTrace";
import { useSource } from "./source";

/** Spans arrive late while an exporter's batch is filling; after this time, polling is rarely useful. */
const WATCHED_NANOS = BigInt(120 * SECOND);
const POLL_MILLIS = 5_000;

interface LateSpans {
  /** The number of spans that have arrived since the trace was loaded. */
  readonly count: number;
  /** The server stopped responding. */
  readonly disconnected: boolean;
}

function isFresh(end: bigint): boolean {
  return unixNanosOfMillis(Date.now()) - end < WATCHED_NANOS;
}

/** Polls a recent trace for late spans, only while it is visible. */
export function useLateSpans({ skeleton }: LoadedTrace): LateSpans {
  const { http } = useSource();
  const end = unixNanos(skeleton.start + BigInt(Math.ceil(skeleton.duration)));
  const query = useQuery({
    queryKey: ["late spans", http?.tenant, skeleton.traceId],
    enabled: () => http !== undefined && isFresh(end),
    refetchInterval: () => (isFresh(end) ? POLL_MILLIS : false),
    retry: false,
    staleTime: 0,
    gcTime: 0,
    queryFn: ({ signal }) => {
      // Late spans may also begin before the first one that was here.
      const range = {
        start: unixNanos(skeleton.start - WATCHED_NANOS),
        end: unixNanos(end + WATCHED_NANOS),
      };
      return http ? countSpans(http, skeleton.traceId, range, signal) : 0;
    },
  });
  return {
    count: Math.max(0, (query.data ?? 0) - skeleton.spanCount),
    disconnected: query.isError,
  };
}
