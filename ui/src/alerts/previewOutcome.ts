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
  const covered = Array.from({ length: steps }, (_, step) => step).filter((step) =>
    series.some((values) => !Number.isNaN(values[step])),
  ).length;
  if (covered === 0) {
    return ", which has no results";
  }
  return steps - covered > MISSING_SHARE_MAX * steps
    ? `, with only ${formatWhole(covered * stepNanos)} of results`
    : "";
}
