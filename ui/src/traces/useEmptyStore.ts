import { useIsFetching, useQuery } from "@tanstack/react-query";
import { useIdentity } from "../api/identity";
import { isScoped } from "../api/scope";
import { getStatus, type SignalName, type StoreStatus } from "../api/status";
import { useRefreshEvery, useSession } from "../app/session";
import { unixNanosOfMillis } from "../time/units";

const POLL_MILLIS = 2_000;

interface EmptyStore {
  readonly store: StoreStatus | undefined;
  /** Whether retention has deleted the whole range. A range before the first data is just empty. */
  readonly isPastRetention: boolean;
}

/**
 * The status of a store that returned no results. Refreshes the page when data for its range
 * arrives.
 *
 * @param isFiltered whether a query excludes data; a search without matches may be too slow to repeat
 */
export function useEmptyStore(signal: SignalName, isFiltered = false): EmptyStore {
  const { http, range, rangeText, nowMillis } = useSession();
  const store = useQuery({
    queryKey: ["status", http.tenant],
    queryFn: ({ signal: abort }) => getStatus(http, abort),
    staleTime: 0,
    refetchInterval: POLL_MILLIS,
  }).data?.stores[signal];
  // A refresh would cancel a query that is still running.
  const isIdle = useIsFetching({ predicate: ({ queryKey }) => queryKey[0] !== "status" }) === 0;
  const hasData = store !== undefined && store.newest >= range.start;
  useRefreshEvery(POLL_MILLIS, hasData && isIdle && !isFiltered && rangeText.to === "now");
  const isPastRetention =
    store !== undefined &&
    store.retentionNanos > 0 &&
    range.end <= store.oldest &&
    range.end <= unixNanosOfMillis(nowMillis) - BigInt(store.retentionNanos);
  // The store's newest item may be another team's.
  const isOfOthers =
    isScoped(useIdentity(), "read", http.tenant) && store?.itemCount && !isPastRetention;
  return { store: isOfOthers ? undefined : store, isPastRetention };
}
