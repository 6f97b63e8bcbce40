import type { UsualValues } from "../api/expectation";
import type { Labels, TimeGrid } from "../api/queried";
import { MINUTE, unixNanos } from "../time/units";
import type { Band } from "./band";
import type { Line } from "./chartData";

/**
 * The times for which it is asked what is usual: whole minutes around a chart's, and as many to come as make up for the wait
 * until it is asked again. The server learns it anew for each answer, and a live chart moves on every few seconds.
 */
export function askedGrid({ start, stepNanos, steps }: TimeGrid): TimeGrid {
  const more = Math.max(1, Math.ceil(MINUTE / stepNanos));
  const length = BigInt(more) * BigInt(stepNanos);
  // Not all charts begin at a multiple of their step.
  const phase = start % BigInt(stepNanos);
  return {
    start: unixNanos(((start - phase) / length) * length + phase),
    stepNanos,
    steps: steps + 2 * more,
  };
}

/**
 * The bands of lines with the places at which these left them.
 *
 * @param labels of the series that each query has answered
 * @param usual what is usual for the series of each query, as far as it is known
 */
export function bandsOf(
  lines: readonly Line[],
  grid: TimeGrid,
  labels: readonly (readonly Labels[])[],
  usual: readonly (UsualValues | undefined)[],
): readonly Band[] {
  const known = labels.flatMap((all, query) => {
    const answer = usual[query]?.grid.stepNanos === grid.stepNanos ? usual[query] : undefined;
    const series = new Map(answer?.series.map((one) => [keyOf(one.labels), one]));
    return all.map((one) => ({ answer, found: series.get(keyOf(one)) }));
  });
  return lines.flatMap(({ series, colour, values }): Band[] => {
    const { answer, found } = known[series ?? -1] ?? {};
    if (!answer || !found) {
      return [];
    }
    const shift = Number(grid.start - answer.grid.start) / grid.stepNanos;
    const [low, high] = [found.low, found.high].map((all) =>
      Float64Array.from(values, (_, k) => all[k + shift] ?? NaN),
    );
    const left = [...values.keys()].filter((k) => values[k] < low[k] || values[k] > high[k]);
    return [{ low, high, colour: lines.length > 1 ? colour : undefined, left }];
  });
}

function keyOf(labels: Labels): string {
  return JSON.stringify(Object.entries(labels).sort());
}
