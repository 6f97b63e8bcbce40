import type { TimeGrid } from "../api/queried";
import type { Session } from "../app/session";
import { askSeries } from "../series/askSeries";
import type { PanelQuery } from "./model";

/** How a panel's query is asked: once, however many parts of a page want its answer. */
export function seriesOf({ http, key }: Session, grid: TimeGrid, { language, text }: PanelQuery) {
  return {
    queryKey: ["series", language, text, ...key],
    queryFn: ({ signal }: { signal: AbortSignal }) =>
      askSeries(
        http.tenant,
        { language: language === "search" ? "logql" : language, text, grid },
        signal,
      ),
    structuralSharing: false as const,
  };
}
