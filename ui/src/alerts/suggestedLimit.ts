import { parseThreshold } from "../series/thresholdText";

/** A spike is short and rare. Anything longer, such as trading hours, is normal. */
const SPIKE_SHARE_MAX = 0.2;
const SPIKES_MAX = 2;

/**
 * An initial threshold that normal values do not reach: half of the current value or of the
 * maximum, if only a spike exceeds that, and otherwise 1.5 times the maximum. A ratio cannot
 * exceed 100%, so it gets at most half of the way there, and 1% if it is always 0.
 *
 * @param series the values of each series, with NaN where it has none
 */
export function suggestedLimit(series: readonly Float64Array[], unit = ""): number | undefined {
  const known = series.map((values) => values.filter(Number.isFinite));
  const most = maxOf(known.map(maxOf));
  if (most === -Infinity) {
    return undefined;
  }
  const current = maxOf(series.map((values) => values.at(-1) ?? NaN).filter(Number.isFinite));
  const belowSpike = [current, most]
    .map((spike) => rounded(spike / 2))
    .find((limit) => limit > 0 && isExceededOnlyBySpikes(known, limit));
  const whole = unit === "" ? undefined : parseThreshold("100%", unit);
  const above = rounded(most + Math.abs(most) / 2);
  if (belowSpike !== undefined || whole === undefined || most > whole) {
    return belowSpike ?? (above || 1);
  }
  return Math.min(above, rounded((most + whole) / 2), 0.99 * whole) || whole / 100;
}

function isExceededOnlyBySpikes(series: readonly Float64Array[], limit: number): boolean {
  let spikes = 0;
  for (const values of series) {
    if (values.filter((value) => value > limit).length > SPIKE_SHARE_MAX * values.length) {
      return false;
    }
    spikes += values.filter((value, k) => value > limit && !(values[k - 1] > limit)).length;
  }
  return spikes <= SPIKES_MAX;
}

function maxOf(values: Iterable<number>): number {
  return [...values].reduce((most, value) => Math.max(most, value), -Infinity);
}

const rounded = (value: number) => Number(value.toPrecision(2));
