import { useQuery } from "@tanstack/react-query";
import { listErrorGroups, type ErrorGroup, type RecordedDeploy } from "../api/errorGroups";
import { allowingAge } from "../api/sharing";
import { useSession } from "../app/session";
import type { ResolvedRange } from "../time/range";

interface IncidentErrors {
  /** Those that first occurred in the range come first, then the most frequent. */
  readonly groups: readonly ErrorGroup[];
  /** The deploys and rollbacks of the services, at any time. */
  readonly deploys: readonly RecordedDeploy[];
}

const ALL = {
  text: undefined,
  status: undefined,
  version: undefined,
  sinceDeploy: false,
  onlyNew: false,
};

/** The error groups of some services during an incident. */
export function useIncidentErrors(id: string, services: readonly string[], range: ResolvedRange) {
  const { http } = useSession();
  return useQuery<IncidentErrors>({
    queryKey: ["incident errors", http.tenant, id, services, String(range.end)],
    enabled: services.length > 0,
    placeholderData: (before, query) => (query?.queryKey[2] === id ? before : undefined),
    queryFn: async ({ signal }) => {
      const lists = await Promise.all(
        services.map((service) =>
          listErrorGroups(allowingAge(http), range, { ...ALL, service }, signal),
        ),
      );
      const isNew = (group: ErrorGroup) => Number(group.firstSeen >= range.start);
      const groups = lists
        .flatMap((one) => one.groups)
        .sort((a, b) => isNew(b) - isNew(a) || b.count - a.count);
      return {
        groups: groups.filter((one, at) => groups.findIndex((other) => other.id === one.id) === at),
        deploys: lists.flatMap((one) => one.deploys),
      };
    },
  });
}
