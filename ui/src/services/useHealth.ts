import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { marked } from "../api/completeness";
import type { OperationFigures } from "../api/red";
import { sharing } from "../api/sharing";
import { listStates, type Health, type Subjects } from "../api/states";
import { useSession } from "../app/session";
import { nodeId } from "./graph";

export function operationId({ service, kind, name }: Omit<OperationFigures, "steps">): string {
  return JSON.stringify([service, kind, name]);
}

/**
 * The states at the end of the session's range, by {@link nodeId} or {@link operationId}; the most urgent first.
 *
 * @param service one or several services; an empty string for all. An empty list sends no request
 * @param withCallers whether to get `failingCallers`, for which the server reads the service graph
 */
export function useHealth(
  subjects: Subjects,
  service: string | readonly string[] = "",
  withCallers = false,
) {
  const { http, range, rangeText, key } = useSession();
  const idOf = ({ node, kind, operation }: Health) =>
    subjects === "operations"
      ? operationId({ service: node.name, kind, name: operation })
      : nodeId(node);
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ["health", subjects, service, withCallers, ...key],
    enabled: service === "" || service.length > 0,
    queryFn: async ({ signal }) => {
      const { states, statistics } = await listStates(
        // One service is cheap to judge, so its page has its newest state.
        rangeText.to === "now" && (service === "" || Array.isArray(service)) ? sharing(http) : http,
        subjects,
        service,
        range.end,
        signal,
        withCallers,
      );
      const byId = new Map(states.map((one) => [idOf(one), one]));
      return { states: marked(byId, [statistics]), statistics };
    },
    structuralSharing: false,
    placeholderData: keepPreviousData,
  });
  return { data: data?.states, statistics: data?.statistics, error, isFetching, refetch };
}

export type HealthResult = ReturnType<typeof useHealth>;
