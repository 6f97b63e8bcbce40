import {
  replaceEqualDeep,
  type DefaultOptions,
  type Query,
  type QueryCache,
} from "@tanstack/react-query";
import { collect, coverageOfResult, isObject, marked, statisticsOf } from "../api/completeness";
import { ApiError } from "../api/http";
import type { Statistics } from "../api/statistics";

/** The `meta` of a query that is no part of the page's status, such as one for completions. */
export const BACKGROUND = { isBackground: true };

/** The `meta` of a query whose component explains the warnings of a complete result itself. */
export const OWN_WARNINGS = { hasOwnWarnings: true };

/** The `meta` of a query whose result is only displayed, and so may begin as an estimate. */
export const ESTIMATED = { allowsEstimates: true };

/** The `meta` of a list of completions, which a sample can provide. It is never refined. */
export const COMPLETIONS = { ...BACKGROUND, ...ESTIMATED };

/** The query options that mark every cached result with the statistics of its responses. */
export const TRACKING: DefaultOptions["queries"] = {
  // Of all options, only this one wraps every query function. It stores nothing.
  persister: async (load, context, query) => {
    const statistics = query.state.fetchMeta?.fetchMore ? [...statisticsOf(query.state.data)] : [];
    const accuracy = query.meta?.allowsEstimates ? "ACCURACY_ESTIMATE" : undefined;
    // Reading the signal makes a query cancellable, so it is read only if the function reads it.
    const signal = () => collect(context.signal, statistics, accuracy);
    if (query.queryType === "infinite") {
      // The pages get the same signal, but not from this context.
      signal();
    }
    const data = await load(Object.create(context, { signal: { get: signal } }));
    const all = [...new Set([...statistics, ...statisticsOf(data)])];
    const origin = accuracy && query.queryHash;
    marked(
      isObject(data) ? data : query,
      all.map((one) => (one.estimate ? { ...one, origin } : one)),
    );
    return data;
  },
  // A persister would change the default.
  networkMode: "online",
  // Equal values can differ in completeness, and then need different identities.
  structuralSharing: (before, data) =>
    [before, data].flatMap(statisticsOf).some((one) => !one.complete || one.estimate)
      ? data
      : marked(replaceEqualDeep(before, data), statisticsOf(data)),
};

/** The state of some requests. */
export interface RequestStatus {
  readonly statistics: readonly Statistics[];
  readonly isLoading: boolean;
  readonly error?: unknown;
  readonly isCancelled?: boolean;
}

/** The state of each query that a mounted component of the page uses. */
export function statusesIn(cache: QueryCache): RequestStatus[] {
  return cache.getAll().flatMap((query) =>
    query.observers.flatMap((observer) => {
      const { isEnabled, data, error, fetchStatus } = observer.getCurrentResult();
      if (!isEnabled || observer.options.meta?.isBackground) {
        return [];
      }
      const hasEnded = query.state.data !== undefined || error !== null;
      const isRunning = fetchStatus !== "idle";
      // While a query for a new range runs, the previous result is still on the screen.
      const statistics = statisticsOf(query.state.data === undefined ? data : markedPartOf(query));
      return {
        statistics: observer.options.meta?.hasOwnWarnings
          ? statistics.map((one) => (one.complete ? { ...one, warnings: [] } : one))
          : statistics,
        // A poll would make the status flicker.
        isLoading: isRunning && !(hasEnded && observer.options.refetchInterval),
        // "Not found" is a complete result.
        error: error instanceof ApiError && error.isNotFound ? null : error,
        isCancelled: !isRunning && !hasEnded,
      };
    }),
  );
}

export function hasTruncatedResult(query: Query): boolean {
  return coverageOfResult(markedPartOf(query)).isTruncated;
}

/** A primitive result cannot have a mark, so its query has it. */
export function markedPartOf(query: Query): unknown {
  return isObject(query.state.data) ? query.state.data : query;
}
