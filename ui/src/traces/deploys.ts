import type { SpanSeries } from "../api/spanSeries";
import type { UnixNanos } from "../time/units";

/** A service version that started sending spans after another version. */
export interface Deploy {
  readonly service: string;
  readonly version: string;
  readonly before: string;
  /** Whether the version ran before the one that it replaces, or has a lower number. */
  readonly isRollback: boolean;
  /** Whether it is a Kubernetes rollout without a new version. Then `version` is only a label. */
  readonly isRollout?: boolean;
  readonly time: UnixNanos;
}

/** Counts spans per service and version, in as few series as possible. */
export const VERSIONS_QUERY =
  "{ resource.service.version != nil } | count_over_time() by (resource.service.name, resource.service.version) > 0";

/**
 * Finds version changes. A version that returns after another had fully replaced it counts again; one that was only
 * idle for a while does not, and neither does a canary with few calls.
 */
export function deploysOf(series: readonly SpanSeries[], stepNanos: number): Deploy[] {
  const services = new Map<string, { version: string; times: readonly UnixNanos[] }[]>();
  for (const one of series) {
    const [service, version] = [one.labels[0]?.text ?? "", one.labels[1]?.text ?? ""];
    services.set(service, [...(services.get(service) ?? []), { version, times: one.times }]);
  }
  const deploys = [...services].flatMap(([service, versions]) =>
    changesOf(service, versions, BigInt(stepNanos)),
  );
  return deploys.sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
}

/** The number of steps that another version must run alone before a return counts as a rollback. */
const ALONE_STEPS = 3;

/** Such as `4.2.1` or `v17`, but not a commit hash. */
const NUMBERED = /^v?\d+(\.\d+)+$|^v\d+$/;

function changesOf(
  service: string,
  versions: readonly { version: string; times: readonly UnixNanos[] }[],
  step: bigint,
): Deploy[] {
  const all = versions
    .flatMap(({ version, times }) => times.map((time) => ({ version, time })))
    .sort((a, b) => Number(a.time - b.time));
  return versions.flatMap(({ version, times }) => {
    const others = all.filter((one) => one.version !== version);
    const starts = times.flatMap((time, index) => {
      const alone = others.filter((one) => one.time < time && one.time > (times[index - 1] ?? 0n));
      return alone.length >= (index ? ALONE_STEPS : 1)
        ? [{ index, before: alone[alone.length - 1].version }]
        : [];
    });
    return starts.flatMap(({ index, before }, run): Deploy[] => {
      const replaced = versions.find((one) => one.version === before)?.times ?? [];
      const takesOver = times
        .slice(index, starts[run + 1]?.index)
        .some((time) => !replaced.includes(time));
      const isRollback =
        NUMBERED.test(version) && NUMBERED.test(before)
          ? version.localeCompare(before, "en", { numeric: true }) < 0
          : times[0] < replaced[0];
      // A sample's timestamp is the end of its step.
      const time = (times[index] - step) as UnixNanos;
      return index === 0 || takesOver ? [{ service, version, before, isRollback, time }] : [];
    });
  });
}
