import { formatWhole } from "../time/format";
import type { ServerStatus } from "./status";

/** Why pages may lack the newest data, such as `traces 42.0 s behind`; empty if they have it. */
export function warningOf({ ingestLog, stores }: ServerStatus): string {
  const lags = Object.values(stores)
    .filter((store) => store.lagNanos > 0)
    .map((store) => `${store.signal} ${formatWhole(store.lagNanos)} behind`);
  return (ingestLog.accepting ? lags : ["rejecting new data", ...lags]).join(", ");
}
