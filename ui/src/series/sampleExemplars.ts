import type { MetricExemplar } from "../api/metrics";
import type { ResolvedRange } from "../time/range";

/**
 * Keeps the largest exemplar in each interval of a range, so that outliers are visible and
 * clickable.
 */
export function sampleExemplars(
  exemplars: readonly MetricExemplar[],
  range: ResolvedRange,
  intervals: number,
): MetricExemplar[] {
  const greatest = new Map<number, MetricExemplar>();
  const length = Number(range.end - range.start) / intervals;
  for (const one of exemplars) {
    const interval = Math.floor(Number(one.time - range.start) / length);
    const before = greatest.get(interval);
    if (before === undefined || one.value > before.value) {
      greatest.set(interval, one);
    }
  }
  return [...greatest.values()];
}
