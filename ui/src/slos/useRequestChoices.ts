import { useQuery } from "@tanstack/react-query";
import { getOperationFigures, listServiceFigures, type SpanKind } from "../api/red";
import { useSession } from "../app/session";
import { DAY, unixNanos } from "../time/units";

const OPERATIONS_MAX = 200;

/**
 * The services and operations to choose from, and the span kind of the chosen ones' requests.
 *
 * A page shows 15 minutes by default, in which an hourly job may have no span. The choices
 * therefore come from at least a day.
 */
export function useRequestChoices(service: string, operation: string) {
  const { http, range: shown, listKey } = useSession();
  const dayBefore = unixNanos(shown.end - BigInt(DAY));
  const range = { start: shown.start < dayBefore ? shown.start : dayBefore, end: shown.end };
  const services =
    useQuery({
      queryKey: ["slo services", ...listKey],
      queryFn: ({ signal }) => listServiceFigures(http, { range }, signal),
    }).data?.services ?? [];
  const operations =
    useQuery({
      queryKey: ["slo operations", service, ...listKey],
      queryFn: ({ signal }) =>
        getOperationFigures(http, { service, range, stepNanos: 0, limit: OPERATIONS_MAX }, signal),
      enabled: service !== "",
    }).data?.operations ?? [];
  const chosen = services.find((one) => one.name === service);
  const kinds: readonly SpanKind[] =
    operation === ""
      ? (chosen?.requestKinds ?? [])
      : operations.filter((one) => one.name === operation).map((one) => one.kind);
  const hasEntryKind = kinds.some((kind) => kind === "server" || kind === "consumer");
  // Span metrics may lack the role of internal requests that have no flags.
  const lacksRoles = Boolean(chosen?.requestAdvice) && !hasEntryKind;
  const isDefault = !lacksRoles && (operation === "" && chosen ? !chosen.isJob : hasEntryKind);
  return {
    services: services.map((one) => one.name),
    operations: operations.map((one) => one.name),
    /** Span metrics cannot tell a job's runs from their steps, except by the operation. */
    needsOperation: operation === "" && (chosen?.requestsAreRoots === true || lacksRoles),
    spanKind: isDefault ? "" : (kinds.find((one) => one !== "unspecified") ?? ""),
  };
}
