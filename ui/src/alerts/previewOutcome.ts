import { formatWhole } from "../time/format";

/** An overview's first step can lack a value although the range is covered. */
const MISSING_SHARE_MAX = 0.02;

/**
 * Limits the claim that a rule would not have fired to the time that has data. Empty if the whole
 * range has.
 *
 * @param series the values of each series, with NaN where it has none
 */
export function missingDataClause(series: readonly Float64Array[], stepNanos: number): string {
  const steps = series.at(0)?.length ?? 0;
  const first = series
    .map((values) => values.findIndex((value) => !Number.isNaN(value)))
    .reduce((least, step) => (step < 0 ? least : Math.min(least, step)), steps);
  if (first === steps) {
    return ", which has no results";
  }
  return first > MISSING_SHARE_MAX * steps
    ? `, with only ${formatWhole((steps - first) * stepNanos)} of results`
    : "";
}
