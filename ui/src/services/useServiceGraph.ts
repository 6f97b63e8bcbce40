import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useMemo } from "react";
import { included, marked, statisticsOf } from "../api/completeness";
import { getServiceGraph } from "../api/red";
import { useSession } from "../app/session";
import { graphOf } from "./graph";
import { useHealth } from "./useHealth";
import { serviceFiguresQuery } from "./serviceFiguresQuery";

/** The service graph, or one service's calls, in the session's range, with the health of its nodes at the range's end. */
export function useServiceGraph(service?: string) {
  const session = useSession();
  const queries = useQueryClient();
  const [services, dependencies] = [
    useHealth("services", "", true),
    useHealth("dependencies", "", true),
  ];
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ["service graph", service, ...session.key],
    queryFn: ({ signal }) =>
      Promise.all([
        getServiceGraph(session.http, session.range, signal, service),
        included(signal, queries.fetchQuery(serviceFiguresQuery(session))),
      ]),
    placeholderData: (before, query) => (query?.queryKey[1] === service ? before : undefined),
  });
  const result = useMemo(() => {
    const health = new Map([...(services.data ?? []), ...(dependencies.data ?? [])]);
    const statistics = [data, services.data, dependencies.data].flatMap(statisticsOf);
    return (
      data && marked({ ...data[0], graph: graphOf(data[0], data[1].services, health) }, statistics)
    );
  }, [data, services.data, dependencies.data]);
  return {
    data: result,
    error,
    healthResults: [services, dependencies],
    isFetching: isFetching || services.isFetching || dependencies.isFetching,
    refetch: () => Promise.all([refetch(), services.refetch(), dependencies.refetch()]),
  };
}
