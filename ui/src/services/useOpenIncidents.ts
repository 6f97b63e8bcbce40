import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { listIncidents, type Incident } from "../api/incidents";
import { useSession } from "../app/session";

const REFRESH_MILLIS = 15_000;
const OPEN_MAX = 100;

/** Anomalies precede alerts, which often only follow from them. */
function urgency({ state, silence, rule, severity }: Incident): number {
  return (
    (state === "ongoing" && silence === "" ? 4 : 0) +
    (rule ? 0 : 2) +
    Number(severity === "critical")
  );
}

/** The open incidents, the most urgent first, regardless of the time range. They reload with the page's states. */
export function useOpenIncidents() {
  const { http, nowMillis } = useSession();
  return useQuery({
    queryKey: ["incidents", http.tenant, "open", nowMillis],
    queryFn: async ({ signal }) => {
      const open = await listIncidents(http, undefined, OPEN_MAX, signal);
      return { ...open, incidents: open.incidents.toSorted((a, b) => urgency(b) - urgency(a)) };
    },
    refetchInterval: REFRESH_MILLIS,
    placeholderData: keepPreviousData,
  });
}
