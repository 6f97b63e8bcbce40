import type { CallTotals, ComparedCall } from "../../api/comparison";

/** The trace's self time in a call minus that of the others, in nanoseconds; negative if the trace was faster. */
export function selfDifference({ trace, others }: ComparedCall): number {
  return (trace?.selfTimeNanos ?? 0) - (others?.selfTimeNanos ?? 0);
}

export function totalDifference({ trace, others }: ComparedCall): number {
  return (trace?.durationNanos ?? 0) - (others?.durationNanos ?? 0);
}

/** The calls by self time difference, largest first. Calls without a difference are omitted. */
export function byDifference(calls: readonly ComparedCall[]): ComparedCall[] {
  return calls
    .filter((call) => selfDifference(call) !== 0)
    .sort((a, b) => Math.abs(selfDifference(b)) - Math.abs(selfDifference(a)));
}

/** Formats a call's span count: `×48`, empty for one, and a mean with one decimal. */
export function spanCountText(totals: CallTotals | undefined): string {
  if (totals === undefined) {
    return "–";
  }
  return Number.isInteger(totals.spanCount)
    ? String(totals.spanCount)
    : totals.spanCount.toFixed(1);
}
