import { report } from "../api/completeness";
import { readListRolloutsResponse, type Rollout } from "../api/generated/readers/pod";
import { ApiError, type HttpClient } from "../api/http";
import { readStatistics } from "../api/statistics";
import { timeRangeJson } from "../api/traces";
import type { ResolvedRange } from "../time/range";
import { MINUTE } from "../time/units";
import type { Deploy } from "../traces/deploys";

/** The longest time from a rollout to the first spans of its pods. */
const START_NANOS_MAX = 10 * MINUTE;
/** The longest time from a rollout to its first sample. */
const SCRAPE_NANOS_MAX = 2 * MINUTE;

/** The Kubernetes rollouts of one service, or of all. An error response becomes a warning, so that versions are still shown. */
export async function listRollouts(
  http: HttpClient,
  range: ResolvedRange,
  service: string | undefined,
  signal: AbortSignal,
): Promise<readonly Rollout[]> {
  try {
    const request = { service, range: timeRangeJson(range) };
    return readListRolloutsResponse(await http.call("PodService/ListRollouts", request, signal))
      .rollouts;
  } catch (error) {
    if (!(error instanceof ApiError)) {
      throw error;
    }
    const warnings = [`Could not load Kubernetes rollouts: ${error.message}`];
    report(signal, [readStatistics({ complete: true, warnings })]);
    return [];
  }
}

/**
 * Adds the rollouts that brought no new version. A version belongs to the nearest rollout of each workload: with
 * rollouts at 12:00 and 12:05, and the first spans of 4.2.1 at 12:06, only that of 12:00 is added.
 */
export function withRollouts(
  deploys: readonly Deploy[],
  rollouts: readonly Rollout[],
  stepNanos: number,
): Deploy[] {
  const versioned = new Set(deploys.flatMap((one) => rolloutsOf(one, rollouts, stepNanos)));
  const added = rollouts
    .filter((one) => !versioned.has(one))
    .map(({ service, replicaSet, time }) => ({
      service,
      version: `rollout ${replicaSet.split("-").at(-1)}`,
      before: "",
      isRollback: false,
      isRollout: true,
      time,
    }));
  return [...deploys, ...added].sort((a, b) => Number(a.time - b.time));
}

function rolloutsOf(deploy: Deploy, rollouts: readonly Rollout[], stepNanos: number): Rollout[] {
  const offset = (one: Rollout) => Number(one.time - deploy.time);
  const near = rollouts
    .filter((one) => one.service === deploy.service)
    .filter((one) => offset(one) >= -START_NANOS_MAX && offset(one) <= stepNanos + SCRAPE_NANOS_MAX)
    .sort((a, b) => Math.abs(offset(a)) - Math.abs(offset(b)));
  return near.filter(
    (one) => near.find((other) => other.workload === one.workload)?.replicaSet === one.replicaSet,
  );
}
