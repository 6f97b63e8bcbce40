import { queryOptions } from "@tanstack/react-query";
import { tracked } from "../api/completeness";
import { listServiceFigures } from "../api/red";
import type { Session } from "../app/session";

/** The requests of one or all services in the session's range. The parts of a page share this query. */
export function serviceFiguresQuery({ http, range, key }: Session, service?: string) {
  return queryOptions({
    queryKey: ["service figures", service, ...key],
    // Not with the query's signal, because other queries wait for this one and must not fail when a component unmounts.
    queryFn: () =>
      tracked((signal) =>
        listServiceFigures(http, { range, service, withHistograms: true }, signal),
      ),
  });
}
