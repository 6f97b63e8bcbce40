import { keepPreviousData, queryOptions, useQuery } from "@tanstack/react-query";
import { tracked } from "../api/completeness";
import { knownIdentity } from "../api/identity";
import { isScoped } from "../api/scope";
import { listServiceGroups, type ServiceGroups } from "../api/serviceGroups";
import { useSession, type Session } from "./session";

/** With more services, versions are read from span metrics, because the spans of one service are spread over all pages. */
export const SCANNED_SERVICES_MAX = 150;

/** A member of a team cannot see how many services the tenant has. */
export function mayBeWide({ services }: ServiceGroups, tenant: string): boolean {
  return services.length > SCANNED_SERVICES_MAX || isScoped(knownIdentity(), "read", tenant);
}

export function serviceGroupsQuery({ http, listKey }: Session) {
  return queryOptions({
    queryKey: ["service groups", ...listKey],
    // Not with the query's signal, because other queries wait for this one.
    queryFn: () => tracked((signal) => listServiceGroups(http, signal)),
  });
}

export function useServiceGroups() {
  return useQuery({ ...serviceGroupsQuery(useSession()), placeholderData: keepPreviousData });
}

/** The services of each value that `HttpClient.filter` can have. */
export function filtersOf({ teams, namespaces }: ServiceGroups): Map<string, readonly string[]> {
  return new Map(
    Object.entries({ team: teams, namespace: namespaces }).flatMap(([kind, groups]) =>
      groups.map(
        ({ name, services }) => [String(new URLSearchParams({ [kind]: name })), services] as const,
      ),
    ),
  );
}

/** Such as `payments (team)`. The name comes first, so that typing finds it in a drop-down list. */
export function filterName(filter: string): string {
  return (
    [...new URLSearchParams(filter)].map(([kind, name]) => `${name} (${kind})`).at(0) ??
    "All services"
  );
}
