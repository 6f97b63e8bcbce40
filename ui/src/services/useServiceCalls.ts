import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { marked, statisticsOf } from "../api/completeness";
import { getServiceGraph } from "../api/red";
import { useSession } from "../app/session";
import { graphOf } from "./graph";
import { useHealth } from "./useHealth";

/** The calls from and to one service. The state of each callee says whether its calls fail. */
export function useServiceCalls(service: string) {
  const { http, range, key } = useSession();
  const { data } = useQuery({
    queryKey: ["service calls", service, ...key],
    queryFn: ({ signal }) => getServiceGraph(http, range, signal, service),
    placeholderData: keepPreviousData,
  });
  const callees = (data?.calls ?? [])
    .filter(({ from, to }) => from.name === service && !to.outsideScope)
    .map(({ to }) => to);
  const services = callees.filter(({ type }) => type === "service").map(({ name }) => name);
  // The states of dependencies only matter for calls with errors.
  const hasDependencyErrors = data?.calls.some(
    ({ to, figures }) => to.type !== "service" && figures.errorCount > 0,
  );
  const states = [
    useHealth("services", data ? [...new Set([service, ...services])].sort() : [], true).data,
    useHealth("dependencies", hasDependencyErrors ? service : [], true).data,
  ];
  const health = new Map(states.flatMap((one) => [...(one ?? [])]));
  return (
    data && marked({ graph: graphOf(data, [], health) }, [data, ...states].flatMap(statisticsOf))
  );
}
