import { useQuery } from "@tanstack/react-query";
import { HttpClient } from "../../api/http";
import { listLabelValues } from "../../api/metrics";
import { useSession } from "../../app/session";

interface MetricNamesOptions {
  readonly selector?: string;
  /** Absent: the one on display. */
  readonly tenant?: string;
  readonly enabled?: boolean;
}

const asSet = (names: readonly string[]): ReadonlySet<string> => new Set(names);

/** The PromQL names of metrics with data in the range. Keeps the last result while loading. */
export function useMetricNames({ selector, tenant, enabled }: MetricNamesOptions = {}) {
  const { http, range, key } = useSession();
  const owner = tenant ?? http.tenant;
  const selection = JSON.stringify([owner, selector]);
  return useQuery({
    queryKey: ["metric names", selection, ...key],
    queryFn: ({ signal }) =>
      listLabelValues(new HttpClient(owner), "__name__", selector ? [selector] : [], range, signal),
    placeholderData: (data, before) => (before?.queryKey[1] === selection ? data : undefined),
    select: asSet,
    enabled,
  });
}
