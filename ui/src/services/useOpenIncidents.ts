import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { listIncidents } from "../api/incidents";
import { useSession } from "../app/session";

const REFRESH_MILLIS = 15_000;
const OPEN_MAX = 100;

/** The most urgent open incidents, regardless of the time range. They reload with the page's states. */
export function useOpenIncidents(service?: string) {
  const { http, nowMillis } = useSession();
  return useQuery({
    queryKey: ["incidents", http.tenant, "open", nowMillis, service],
    queryFn: ({ signal }) => listIncidents(http, undefined, OPEN_MAX, signal, service),
    refetchInterval: REFRESH_MILLIS,
    placeholderData: keepPreviousData,
  });
}
