import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { included } from "../api/completeness";
import type { HttpClient } from "../api/http";
import {
  getOperationFigures,
  getServiceFigures,
  type FiguresStep,
  type OperationFigures,
  type SpanKind,
} from "../api/red";
import type { Comparison } from "../app/search";
import { useSession } from "../app/session";
import type { ResolvedRange } from "../time/range";
import { compare, type Compared } from "./comparison";
import { together } from "./durations";
import { heatOf, steppedToEnd, type Stepped } from "./steps";
import { operationId } from "./useHealth";
import { namesakesOf } from "./serviceSpans";
import { serviceFiguresQuery } from "./serviceFiguresQuery";
import { baselineQuery } from "./useServices";
import { serviceGroupsQuery } from "../app/useServiceGroups";

/** The server's maximum. */
const OPERATIONS_MAX = 1_000;
const CHART_STEPS = 90;

/** The spans of one name and kind, compared with the baseline. */
export interface OperationRow extends Compared {
  readonly service: string;
  readonly name: string;
  readonly kind: SpanKind;
}

const totalOf = (operations: readonly OperationFigures[]) =>
  together(operations.flatMap((one) => one.steps.map((step) => step.figures)));

/**
 * A service and its operations, compared with the baseline period.
 *
 * @param operation the span name that `total` covers; undefined for the service's requests
 */
export function useService(
  service: string,
  operation: string | undefined,
  comparison: Comparison | undefined,
) {
  const session = useSession();
  const queries = useQueryClient();
  return useQuery({
    queryKey: ["service", service, operation, comparison, ...session.key],
    queryFn: async ({ signal }) => {
      const operationsIn = (range: ResolvedRange) =>
        getOperationFigures(
          session.http,
          { service, range, stepNanos: 0, limit: OPERATIONS_MAX },
          signal,
        );
      const [groups, figures, now, changes] = await Promise.all([
        included(signal, queries.fetchQuery(serviceGroupsQuery(session))),
        included(signal, queries.fetchQuery(serviceFiguresQuery(session, service))),
        operationsIn(session.range),
        included(signal, queries.fetchQuery(baselineQuery(session, service, comparison))),
      ]);
      const [ownBefore, before] = await Promise.all([
        getServiceFigures(session.http, { service, range: changes.baseline }, signal),
        operationsIn(changes.baseline),
      ]);
      const namesakes = namesakesOf(service, groups.services);
      const own = figures.services.find((one) => one.name === service);
      const total = (whole: typeof own, { operations }: typeof now) =>
        operation === undefined
          ? together(whole ? [whole.requests] : [])
          : totalOf(operations.filter((one) => one.name === operation));
      const earlier = new Map(before.operations.map((one) => [operationId(one), [one]]));
      return {
        total: compare(
          service,
          total(own, now),
          total(ownBefore.service, before),
          changes.coverage,
        ),
        figures: own,
        namesakes,
        operations: now.operations.map((one): OperationRow => {
          const baseline = totalOf(earlier.get(operationId(one)) ?? []);
          const compared = compare(service, totalOf([one]), baseline, changes.coverage);
          return { ...compared, service, name: one.name, kind: one.kind };
        }),
        changes,
      };
    },
    placeholderData: keepPreviousData,
  });
}

/** The spans of a service's charts: one operation, or else the requests. */
interface Charted {
  readonly service: string;
  readonly operation: string | undefined;
}

/** The chart data of a service or operation. Waits while `charted` is undefined. */
export function useServiceChart(charted: Charted | undefined, range: ResolvedRange) {
  const { http, key } = useSession();
  return useQuery({
    queryKey: ["service chart", charted, String(range.start), String(range.end), ...key],
    enabled: charted !== undefined,
    queryFn: async ({ signal }) => {
      const grid = steppedToEnd(range, CHART_STEPS);
      return heatOf(charted ? await stepsOf(http, charted, grid, signal) : [], grid);
    },
    structuralSharing: false,
    placeholderData: keepPreviousData,
  });
}

async function stepsOf(
  http: HttpClient,
  { service, operation }: Charted,
  grid: Stepped,
  signal: AbortSignal,
): Promise<readonly FiguresStep[]> {
  if (operation === undefined) {
    return (await getServiceFigures(http, { ...grid, service }, signal)).service?.steps ?? [];
  }
  const request = { ...grid, service, limit: OPERATIONS_MAX };
  const { operations } = await getOperationFigures(http, request, signal);
  return operations.filter((one) => one.name === operation).flatMap((one) => one.steps);
}
