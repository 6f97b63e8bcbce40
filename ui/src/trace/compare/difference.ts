import type { CallTotals, ComparedCall } from "../../api/comparison";

/**
 * The trace's self time in a call minus that of the others, in nanoseconds; negative if the trace
 * was faster. A call is the spans with the same service, name, kind and caller. The others are one
 * other trace, or the mean of a cohort.
 */
export function selfDifference({ trace, others }: ComparedCall): number {
  return (trace?.selfTimeNanos ?? 0) - (others?.selfTimeNanos ?? 0);
}

export function totalDifference({ trace, others }: ComparedCall): number {
  return (trace?.durationNanos ?? 0) - (others?.durationNanos ?? 0);
}

/**
 * The calls by absolute self time difference, largest first. Calls without a difference are
 * omitted.
 *
 * A slow call also lengthens the callers that wait for it, so durations do not show where the time
 * went. For example, a database query that takes 30 ms longer adds 30 ms to the duration of each
 * such caller, but only to its own self time.
 */
export function byDifference(calls: readonly ComparedCall[]): ComparedCall[] {
  return calls
    .filter((call) => selfDifference(call) !== 0)
    .sort((a, b) => Math.abs(selfDifference(b)) - Math.abs(selfDifference(a)));
}

/** Formats a call's span count: `48`, `1.5` for a fractional mean, and `–` without the call. */
export function spanCountText(totals: CallTotals | undefined): string {
  if (totals === undefined) {
    return "–";
  }
  return Number.isInteger(totals.spanCount)
    ? String(totals.spanCount)
    : totals.spanCount.toFixed(1);
}
