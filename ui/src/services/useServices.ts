import { keepPreviousData, queryOptions, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ChangesPart, getChanges } from "../api/changes";
import { included } from "../api/completeness";
import { listServiceFigures } from "../api/red";
import { allowingAge } from "../api/sharing";
import { searchTraces } from "../api/traces";
import type { Comparison } from "../app/search";
import { useSession, type Session } from "../app/session";
import { baselineOf } from "./comparison";
import { rowsOf } from "./serviceRows";
import { serviceFiguresQuery } from "./serviceFiguresQuery";

const CHANGES_MAX = 10;
const BASELINE_OPERATIONS = 100;
/** The search for a baseline reads every operation, so more services are compared only on request. */
const COMPARED_SERVICES_MAX = 150;
const TRACES = 6;

/** The baseline period and its coverage: the latest healthy period, unless the user chose another. */
export function baselineQuery(
  { http, range, key }: Session,
  service: string,
  comparison: Comparison | undefined,
) {
  const baseline = comparison && baselineOf(range, comparison);
  return queryOptions({
    queryKey: ["baseline", service, comparison, ...key],
    queryFn: ({ signal }) =>
      getChanges(
        http,
        {
          service,
          range,
          baseline,
          limit: BASELINE_OPERATIONS,
          without: ["traces", "logs", "metrics"],
        },
        signal,
      ),
  });
}

/** Rate, errors and durations of every service, compared with the baseline period. */
export function useServiceRows(comparison: Comparison | undefined, isRequested: boolean) {
  const session = useSession();
  const queries = useQueryClient();
  return useQuery({
    queryKey: ["service rows", comparison, isRequested, ...session.key],
    queryFn: async ({ signal }) => {
      const now = await included(signal, queries.fetchQuery(serviceFiguresQuery(session)));
      if (now.services.length > COMPARED_SERVICES_MAX && !isRequested && !comparison) {
        const incompleteServices = now.services.map(({ name }) => name);
        return { rows: rowsOf(now.services, [], { isComplete: false, incompleteServices }) };
      }
      const changes = await included(
        signal,
        queries.fetchQuery(baselineQuery(session, "", comparison)),
      );
      const before = await listServiceFigures(
        session.http,
        { range: changes.baseline, withHistograms: true },
        signal,
      );
      return { rows: rowsOf(now.services, before.services, changes.coverage), changes };
    },
    placeholderData: keepPreviousData,
  });
}

/** Changes in one service, or in all services. */
export function useChanges(
  service: string,
  comparison: Comparison | undefined,
  without: readonly ChangesPart[] = [],
  isShared = false,
) {
  const { http, range, key } = useSession();
  return useQuery({
    queryKey: ["changes", service, comparison, without, isShared, ...key],
    queryFn: ({ signal }) =>
      getChanges(
        isShared ? allowingAge(http) : http,
        {
          service,
          range,
          baseline: comparison && baselineOf(range, comparison),
          limit: CHANGES_MAX,
          without,
        },
        signal,
      ),
    placeholderData: keepPreviousData,
  });
}

/** The changed log patterns of one service. All viewers of an incident share the response. */
export function usePatternChanges(service: string) {
  return useChanges(service, undefined, ["traces", "metrics"], true);
}

/** The longest traces that a TraceQL query finds. */
export function useSlowestTraces(query: string) {
  const { http, range, key } = useSession();
  return useQuery({
    queryKey: ["slowest traces", query, ...key],
    queryFn: async ({ signal }) =>
      (
        await searchTraces(
          http,
          { range, filter: undefined, query, order: "duration", limit: TRACES },
          "",
          signal,
        )
      ).traces,
    placeholderData: keepPreviousData,
  });
}
