import { keepPreviousData, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { coverageOfResult, report, tracked } from "../api/completeness";
import { querySpanMetrics } from "../api/spanMetrics";
import { querySpanSeries } from "../api/spanSeries";
import { searchTraces, type TraceOrder } from "../api/traces";
import { ESTIMATED } from "../app/queries";
import { useSession } from "../app/session";
import { mayBeWide, SCANNED_SERVICES_MAX, useServiceGroups } from "../app/useServiceGroups";
import { topLevelParts, withoutPart } from "../query/edit";
import { parseQuery } from "../query/filter";
import { spanset } from "../query/traceql";
import { deploysOf, VERSIONS_QUERY } from "./deploys";
import type { ResolvedRange } from "../time/range";
import { unixNanos, type UnixNanos } from "../time/units";
import { Heat, heatGrid, heatQuery, heatStep } from "./heat";
import type { ListRequest, Spans } from "./traceView";

const PAGE_SIZE = 200;
const HINTS_MAX = 5;
/** How long a list stays cached for back navigation. */
const KEPT_MILLIS = 600_000;

/**
 * Identifies a range in query keys, which cannot hold big integers. Keys also include the session's time, so a refresh
 * queries again even if a range of whole columns is unchanged.
 */
export function rangeKey({ start, end }: ResolvedRange): string {
  return `${start}-${end}`;
}

/** The matching traces, page by page. All pages see the same data as the first. */
export function useTraceSearch(request: ListRequest, order: TraceOrder, enabled = true) {
  const { http, nowMillis } = useSession();
  const search = { ...request, order, limit: PAGE_SIZE };
  return useInfiniteQuery({
    queryKey: [
      "traces",
      http.tenant,
      rangeKey(request.range),
      nowMillis,
      request.filter,
      request.query,
      order,
    ],
    queryFn: ({ pageParam, signal }) => searchTraces(http, search, pageParam, signal),
    initialPageParam: "",
    getNextPageParam: (page) => page.nextCursor || undefined,
    enabled,
    gcTime: KEPT_MILLIS,
    placeholderData: keepPreviousData,
  });
}

/** The plot of some spans. */
export function useHeat(spans: Spans, enabled: boolean) {
  const { http, nowMillis } = useSession();
  const stepNanos = heatStep(spans.range);
  return useQuery({
    queryKey: ["heat", http.tenant, rangeKey(spans.range), nowMillis, spans.query],
    queryFn: async ({ signal }) => {
      const { range, areRoots } = spans;
      const query = heatQuery(spans.query, areRoots);
      const response = await querySpanSeries(http, { range, query, stepNanos }, signal);
      return Heat.read(response, range, stepNanos, areRoots ? "traces" : "spans");
    },
    enabled,
    meta: ESTIMATED,
    // A heatmap is not a plain object, so structural sharing would break it.
    structuralSharing: false,
    placeholderData: keepPreviousData,
  });
}

/** The result of a TraceQL metrics query over the session's range. */
export function useSpanSeries(query: string, enabled: boolean) {
  const { http, range, key } = useSession();
  return useQuery({
    queryKey: ["span series", query, ...key],
    queryFn: ({ signal }) => querySpanMetrics(http, query, heatGrid(range), signal),
    enabled,
    // Typed arrays are not plain objects.
    structuralSharing: false,
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
}

/** Service version changes in the session's range. */
export function useDeploys(plot: ReturnType<typeof useHeat>) {
  const { http, range, key } = useSession();
  const groups = useServiceGroups();
  const isWide = groups.data !== undefined && mayBeWide(groups.data, http.tenant);
  return useQuery({
    queryKey: ["deploys", ...key],
    queryFn: async ({ signal }) => {
      const stepNanos = heatStep(range);
      const scan = (own: AbortSignal) =>
        querySpanSeries(http, { range, query: VERSIONS_QUERY, stepNanos }, own);
      const quick =
        isWide || coverageOfResult(plot.data).isEstimate
          ? undefined
          : await tracked(scan, AbortSignal.any([signal]), "ACCURACY_ESTIMATE");
      if (quick && !quick.statistics.estimate) {
        report(signal, [quick.statistics]);
        return deploysOf(quick.series, stepNanos);
      }
      // A version that is missing from a sample would look like a deploy. Span metrics may be disabled.
      const counted = await (
        await import("./countedVersions")
      ).countedVersions(http, range, signal);
      return deploysOf(counted.length > 0 ? counted : (await scan(signal)).series, stepNanos);
    },
    // The plot is answered first, and shows whether the range has too many spans to scan.
    enabled: isWide || (!groups.isPending && plot.data !== undefined && !plot.isPlaceholderData),
    placeholderData: keepPreviousData,
  });
}

const AROUND_BEFORE = 600_000_000_000n;
const AROUND_AFTER = 180_000_000_000n;

/** Service version changes around a time. A large fleet always has some, so only those of one service count there. */
export function useDeploysAround(time: UnixNanos, service: string) {
  const { http } = useSession();
  const groups = useServiceGroups();
  const only = (groups.data?.services.length ?? 0) > SCANNED_SERVICES_MAX ? service : undefined;
  // Round the time, which can shift slightly with each refresh.
  const middle = (time / AROUND_AFTER) * AROUND_AFTER;
  const range = {
    start: unixNanos(middle - AROUND_BEFORE),
    end: unixNanos(middle + 2n * AROUND_AFTER),
  };
  return useQuery({
    queryKey: ["deploys around", http.tenant, rangeKey(range), only],
    enabled: !groups.isPending,
    queryFn: async ({ signal }) => {
      const stepNanos = heatStep(range);
      if (only !== undefined) {
        const { countedVersions } = await import("./countedVersions");
        return deploysOf(await countedVersions(http, range, signal, [only]), stepNanos);
      }
      const { series } = await querySpanSeries(
        http,
        { range, query: VERSIONS_QUERY, stepNanos },
        signal,
      );
      return deploysOf(series, stepNanos);
    },
    placeholderData: keepPreviousData,
  });
}

export interface Hint {
  readonly condition: string;
  readonly remaining: string;
  /** Spans that match without the condition. */
  readonly count: number;
}

/** For an empty result: the conditions without which something would match, and how much. */
export function useHints(query: string) {
  const { http, range, key } = useSession();
  return useQuery({
    queryKey: ["hints", query, ...key],
    queryFn: async ({ signal }) => {
      const parts = topLevelParts(query).slice(0, HINTS_MAX);
      const found = await Promise.all(
        parts.map(async (part): Promise<Hint> => {
          const remaining = withoutPart(query, part);
          const { series } = await querySpanSeries(
            http,
            { range, query: `${spanset(remaining, "exact")} | count_over_time()`, stepNanos: 0 },
            signal,
          );
          return {
            condition: query.slice(part.start, part.end),
            remaining,
            count: series[0]?.values[0] ?? 0,
          };
        }),
      );
      return found.filter((one) => one.count > 0);
    },
    meta: ESTIMATED,
  });
}

/** Whether a filter query is valid. */
export function isFilter(text: string): boolean {
  return parseQuery(text).error === undefined;
}
