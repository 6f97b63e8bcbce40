import type { CallTotals, ComparedCall } from "../../api/comparison";

/** How much longer a trace took in a call than the others did, in nanoseconds; negative where it took less. */
export function selfDifference({ trace, others }: ComparedCall): number {
  return (trace?.self ?? 0) - (others?.self ?? 0);
}

export function totalDifference({ trace, others }: ComparedCall): number {
  return (trace?.duration ?? 0) - (others?.duration ?? 0);
}

/** The calls by how much their own time differs, the greatest difference first; those that don't differ are left out. */
export function byDifference(calls: readonly ComparedCall[]): ComparedCall[] {
  return calls
    .filter((call) => selfDifference(call) !== 0)
    .sort((a, b) => Math.abs(selfDifference(b)) - Math.abs(selfDifference(a)));
}

/** How many spans a call has: `×48`, nothing for one, and a mean with one digit. */
export function spanCountText(totals: CallTotals | undefined): string {
  if (totals === undefined) {
    return "–";
  }
  return Number.isInteger(totals.spanCount)
    ? String(totals.spanCount)
    : totals.spanCount.toFixed(1);
}
