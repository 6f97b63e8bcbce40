import { keepPreviousData, useQueries } from "@tanstack/react-query";
import { getBaselineValues } from "../api/expectation";
import type { TimeGrid } from "../api/queried";
import { useSession } from "../app/session";
import type { Line } from "./chartData";
import type { SeriesSet } from "./seriesSet";
import type { Ground } from "./TimeChart";
import { requestGrid, bandsOf } from "./baselineBands";

/** Fetches the baselines of PromQL expressions. An empty list sends no request. */
export function useBaselines(expressions: readonly string[], grid: TimeGrid) {
  const { http } = useSession();
  const request = requestGrid(grid);
  return useQueries({
    queries: expressions.map((text) => ({
      queryKey: [
        "usual values",
        http.tenant,
        text,
        String(request.start),
        request.stepNanos,
        request.steps,
      ],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        getBaselineValues(http, text, request, signal),
      placeholderData: keepPreviousData,
      structuralSharing: false as const,
      retry: false,
    })),
    combine: (results) => ({
      values: results.map((one) => one.data),
      error: results.find((one) => one.error)?.error ?? undefined,
      isPending: results.some((one) => one.isPending),
    }),
  });
}

/** The baseline bands behind a chart's lines, or undefined if there are none. */
export function baselineGround(
  lines: readonly Line[],
  grid: TimeGrid,
  sets: readonly (SeriesSet | undefined)[],
  baselines: ReturnType<typeof useBaselines>["values"],
): Ground | undefined {
  const bands = bandsOf(
    lines,
    grid,
    sets.map((one) => one?.frame.labels ?? []),
    baselines,
  );
  return bands.length === 0 ? undefined : { baselines: bands, moments: [] };
}
