import type { Query, QueryCache, QueryFunction, QueryFunctionContext } from "@tanstack/react-query";
import { coverageOf, marked, statisticsOf, tracked } from "../api/completeness";
import type { Statistics } from "../api/statistics";
import { markedPartOf } from "./queries";

/*
 * A query with the meta `ESTIMATED` may get an estimate. To refine it, its query function runs again
 * with another accuracy, and the result replaces the cached one. The query itself does not fetch, so
 * no component shows a loading state, and a failure leaves the estimate in place.
 *
 * For example, the plot of a day is first all estimated. After one round, its last two hours are
 * exact. After twelve rounds it has no estimate, and `estimatedQueries` no longer lists it.
 */

/** After this many rounds in a row without progress, only the exact query is offered. */
const STALLS_MAX = 3;
const stalls = new WeakMap<Query, number>();

export function estimatesOf(query: Query): Statistics[] {
  return statisticsOf(markedPartOf(query)).filter((one) => one.estimate);
}

/** The page's queries that have an estimate. The one that has waited longest comes first. */
export function estimatedQueries(cache: QueryCache): Query[] {
  return cache
    .findAll({ type: "active" })
    .filter((query) => query.meta?.allowsEstimates)
    .filter((query) => query.observers.some((one) => !one.options.meta?.isBackground))
    .filter((query) => estimatesOf(query).length > 0)
    .sort((a, b) => a.state.dataUpdatedAt - b.state.dataUpdatedAt);
}

export function isRefinable(query: Query): boolean {
  const hasStalled = (stalls.get(query) ?? 0) >= STALLS_MAX;
  return !hasStalled && estimatesOf(query).some((one) => one.estimate?.refinable);
}

/** Runs one round of refinement, or else the exact query. Rejects if its result is truncated. */
export async function refine(query: Query, abort: AbortSignal): Promise<void> {
  const load = query.options.queryFn as QueryFunction;
  const { queryKey, queryHash: origin, meta } = query;
  const result = await tracked(
    async (signal) => ({ data: await load({ queryKey, meta, signal } as QueryFunctionContext) }),
    abort,
    isRefinable(query) ? "ACCURACY_REFINE" : "ACCURACY_UNSPECIFIED",
  );
  abort.throwIfAborted();
  const statistics = statisticsOf(result).map((one) => ({ ...one, origin }));
  const { isTruncated, warnings } = coverageOf(statistics);
  if (isTruncated) {
    throw new Error(warnings[0] ?? "the result is partial");
  }
  const before = progressOf(query);
  marked(result.data ?? query, statistics);
  query.setData(result.data, { manual: true });
  stalls.set(query, progressOf(query) === before ? (stalls.get(query) ?? 0) + 1 : 0);
}

function progressOf(query: Query): string {
  return estimatesOf(query)
    .map(({ covered, estimate }) => `${covered.end - covered.start} ${estimate?.sampledItems}`)
    .sort()
    .join();
}
