import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { listIncidents } from "../api/incidents";
import { useSession } from "../app/session";

const REFRESH_MILLIS = 15_000;
const OPEN_MAX = 100;

/** The open incidents, the most urgent first, regardless of the time range. They reload with the page's states. */
export function useOpenIncidents() {
  const { http, nowMillis } = useSession();
  return useQuery({
    queryKey: ["incidents", http.tenant, "open", nowMillis],
    queryFn: ({ signal }) => listIncidents(http, undefined, OPEN_MAX, signal),
    refetchInterval: REFRESH_MILLIS,
    placeholderData: keepPreviousData,
  });
}
