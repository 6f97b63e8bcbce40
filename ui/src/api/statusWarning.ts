import { formatWhole } from "../time/format";
import type { ServerStatus } from "./status";

/** The built-in alerts about stored data that is lost or about to be deleted, and their labels. */
export const DATA_ALERTS: ReadonlyMap<string, string> = new Map([
  ["HeliographFilesMissing", "files missing"],
  ["HeliographLimitLowered", "limit lowered"],
]);

/** Why pages may lack data, such as `traces 42.0 s behind`; empty if they have it all. */
export function warningOf({ ingestLog, stores, problems }: ServerStatus): string {
  const losses = new Set(problems.flatMap(({ alert }) => DATA_ALERTS.get(alert) ?? []));
  const lags = Object.values(stores)
    .filter((store) => store.lagNanos > 0)
    .map((store) => `${store.signal} ${formatWhole(store.lagNanos)} behind`);
  return [...(ingestLog.accepting ? [] : ["rejecting new data"]), ...losses, ...lags].join(", ");
}
