import type { TimeGrid } from "../api/queried";
import { ESTIMATED } from "../app/queries";
import type { Session } from "../app/session";
import { querySeries } from "../series/querySeries";
import type { PanelQuery } from "./model";

/** The query options for a panel's query, so that all components on a page share one request. */
export function seriesOf({ http, key }: Session, grid: TimeGrid, { language, text }: PanelQuery) {
  return {
    // Not the key of an alert's chart, which must never get an estimate.
    queryKey: ["panel series", language, text, ...key],
    meta: ESTIMATED,
    queryFn: ({ signal }: { signal: AbortSignal }) =>
      querySeries(
        http.tenant,
        {
          language: language === "search" ? "logql" : language,
          text,
          grid,
          environment: http.environment,
          filter: http.filter,
        },
        signal,
      ),
    structuralSharing: false as const,
  };
}
