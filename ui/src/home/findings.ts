import type { Changes, OperationChange } from "../api/changes";
import type { Health } from "../api/states";
import type { TracesSearch } from "../app/search";
import { conditionText } from "../query/edit";
import { quoteIfNeeded } from "../query/syntax";
import { compare, type Compared } from "../services/comparison";
import { errorShare, together } from "../services/durations";
import { isAbnormal } from "../services/health";
import { operationId } from "../services/useHealth";

/** First the operation's current state, and otherwise how the range differs from the baseline. */
const ORDER = [
  "failing",
  "slow",
  "silent",
  "alerting",
  "more errors",
  "slower",
  "recovered",
  "errors",
  "new",
  "better",
];

/** An operation that is abnormal, or that changed in the time range. */
export interface Finding extends Compared {
  readonly change: OperationChange;
  readonly health: Health | undefined;
  /** One of {@link ORDER}. */
  readonly status: string;
  readonly hasBaseline: boolean;
  /** The search for its traces: the failed ones, or the longest. */
  readonly search: Pick<TracesSearch, "q" | "sort">;
}

export function tracesOf(service: string, name: string, hasErrors: boolean): Finding["search"] {
  const q = `service:${quoteIfNeeded(service)} ${conditionText("name", name, false)}`;
  return hasErrors ? { q: `${q} status:error`, sort: undefined } : { q, sort: "-duration" };
}

function statusOf({ verdict, now, before }: Compared, health: Health | undefined): string {
  if (health && (isAbnormal(health) || health.state === "recovered")) {
    return health.state;
  }
  if (verdict === "unknown" && now.errors > 0) {
    return "errors";
  }
  // A state forgets a recovery after 15 minutes, and a range can be longer.
  const isOver =
    health?.state === "normal" &&
    2 * health.current.errorRatio < errorShare(now) + errorShare(before);
  return verdict !== "failing" ? verdict : isOver ? "recovered" : "more errors";
}

/** Sorted by status, and then in the server's order. Omits unchanged operations. */
export function findingsOf(
  { operations, coverage }: Pick<Changes, "operations" | "coverage">,
  states: ReadonlyMap<string, Health> | undefined,
): Finding[] {
  return operations
    .map((change): Finding => {
      const compared = compare(
        change.service,
        together([change.now]),
        together([change.before]),
        coverage,
      );
      const health = states?.get(operationId(change));
      const status = statusOf(compared, health);
      return {
        ...compared,
        change,
        health,
        status,
        hasBaseline: compared.verdict !== "new" && compared.verdict !== "unknown",
        search: tracesOf(
          change.service,
          change.name,
          compared.verdict === "failing" || status === "failing",
        ),
      };
    })
    .filter((one) => ORDER.includes(one.status))
    .sort((a, b) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status));
}
