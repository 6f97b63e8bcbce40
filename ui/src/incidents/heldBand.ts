import type { TimeGrid } from "../api/queried";
import type { UnixNanos } from "../time/units";

interface Band {
  readonly low: Float64Array;
  readonly high: Float64Array;
}

/**
 * Limits a baseline band to its highest values before an incident. The model keeps training during
 * the incident, so a band with little history would soon include the anomaly. Use it only for
 * signals without a daily pattern.
 */
export function heldBand({ low, high }: Band, grid: TimeGrid, start: UnixNanos): Band {
  const stepsBefore = Math.max(0, Math.floor(Number(start - grid.start) / grid.stepNanos));
  const held = (values: Float64Array) => {
    const known = values.slice(0, stepsBefore).filter((value) => !Number.isNaN(value));
    const most = Math.max(...known);
    return known.length === 0 ? values : values.map((value) => Math.min(value, most));
  };
  return { low: held(low), high: held(high) };
}
