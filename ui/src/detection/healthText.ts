import type { ServiceHealth } from "../api/detectionHealth";
import { formatQuantity } from "../series/quantity";
import { formatMinute } from "../time/format";

/** The signals that can open an incident now, and when that changes. */
export function detectsText({
  alertsFrom,
  trainingEnd,
}: Pick<ServiceHealth, "alertsFrom" | "trainingEnd">): string {
  return alertsFrom > 0n
    ? `nothing before ${formatMinute(alertsFrom)}`
    : trainingEnd > 0n
      ? `gross failures; training ends ${formatMinute(trainingEnd)}`
      : "all signals";
}

/** The threshold multiplier, in words. */
export function limitText({ limit }: Pick<ServiceHealth, "limit">): string {
  const times = Number((limit > 1 ? limit : 1 / limit).toPrecision(2));
  return times === 1 || !Number.isFinite(times)
    ? "default"
    : limit > 1
      ? `${times} times higher`
      : `${times} times lower`;
}

/** `error rate 2.1 %, calls 1.8 times slower`: smaller changes are indistinguishable from noise. */
export function smallestText({
  smallestErrorShare,
  smallestSlowdown,
}: Pick<ServiceHealth, "smallestErrorShare" | "smallestSlowdown">): string {
  return (
    [
      smallestErrorShare > 0 &&
        Number.isFinite(smallestErrorShare) &&
        `error rate ${formatQuantity(smallestErrorShare, "ratio")}`,
      smallestSlowdown > 1 &&
        Number.isFinite(smallestSlowdown) &&
        `calls ${Number(smallestSlowdown.toPrecision(2))} times slower`,
    ]
      .filter(Boolean)
      .join(", ") || "not known yet"
  );
}

const DRIFT = 1.25;

/** Model drift: whether prediction loss has grown. */
export function driftText({
  relearning,
  loss,
  earlierLoss,
}: Pick<ServiceHealth, "relearning" | "loss" | "earlierLoss">): string {
  return relearning !== ""
    ? `retraining: ${relearning}`
    : earlierLoss <= 0 || loss <= 0
      ? ""
      : loss > earlierLoss * DRIFT
        ? "drifting"
        : "stable";
}

/** Services with drift or retraining come first, then those with noise, then those with incidents. */
export function byAttention(a: ServiceHealth, b: ServiceHealth): number {
  const isUnstable = (one: ServiceHealth) => Number(!["", "stable"].includes(driftText(one)));
  return (
    isUnstable(b) - isUnstable(a) ||
    b.noiseCount - a.noiseCount ||
    b.incidentCount - a.incidentCount
  );
}
