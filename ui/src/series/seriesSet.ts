import { summaryInterval, type Interval } from "../api/intervals";
import { bandOf, intervalIn, valuesOf, type Labels, type SeriesFrame } from "../api/queried";

/**
 * Series with their distinguishing names and summary statistics, one entry per series. Immutable.
 */
export interface SeriesSet {
  readonly frame: SeriesFrame;
  /** Each series' display name, built from the labels that differ between the series. */
  readonly names: readonly string[];
  readonly last: Float64Array;
  readonly min: Float64Array;
  readonly max: Float64Array;
  readonly mean: Float64Array;
}

export function seriesSetOf(frame: SeriesFrame): SeriesSet {
  const count = frame.labels.length;
  const set = {
    frame,
    names: namesOf(frame.labels),
    last: new Float64Array(count),
    min: new Float64Array(count),
    max: new Float64Array(count),
    mean: new Float64Array(count),
  };
  for (let series = 0; series < count; series++) {
    const values = valuesOf(frame, series);
    const { last, min, max, mean } = summaryOf(values);
    // A sample misses the steps with few items, so the minimum and mean of the others are too high.
    const isSparse = frame.lower !== undefined && hasGaps(values);
    set.last[series] = last;
    set.min[series] = isSparse ? NaN : min;
    set.max[series] = max;
    set.mean[series] = isSparse ? NaN : mean;
  }
  return set;
}

function hasGaps(values: Float64Array): boolean {
  return values
    .subarray(values.findIndex(Number.isFinite), values.findLastIndex(Number.isFinite))
    .some(Number.isNaN);
}

export function intervalOf(
  { frame }: SeriesSet,
  series: number,
  column: Column,
): Interval | undefined {
  const band = bandOf(frame, series);
  return column === "last"
    ? intervalIn(band, valuesOf(frame, series).findLastIndex(Number.isFinite))
    : summaryInterval(band?.low, band?.high);
}

function summaryOf(values: Float64Array) {
  let last = NaN;
  let min = Infinity;
  let max = -Infinity;
  let sum = 0;
  let count = 0;
  for (const value of values) {
    if (!Number.isNaN(value)) {
      last = value;
      min = Math.min(min, value);
      max = Math.max(max, value);
      sum += value;
      count++;
    }
  }
  return count === 0
    ? { last, min: NaN, max: NaN, mean: NaN }
    : { last, min, max, mean: sum / count };
}

const NAME = "__name__";

/**
 * Names each series by the metric name and `label=value` pairs that differ. A single series gets
 * all its labels.
 */
function namesOf(all: readonly Labels[]): string[] {
  const keys = [...new Set(all.flatMap(Object.keys))].sort();
  const distinguishing =
    all.length === 1 ? keys : keys.filter((key) => all.some((one) => one[key] !== all[0][key]));
  return all.map((labels) => {
    const rest = distinguishing
      .filter((key) => key !== NAME && labels[key] !== undefined)
      .map((key) => (distinguishing.length === 1 ? labels[key] : `${key}=${labels[key]}`));
    return (
      [...(distinguishing.includes(NAME) && labels[NAME] ? [labels[NAME]] : []), ...rest].join(
        " ",
      ) ||
      labels[NAME] ||
      "value"
    );
  });
}

/** A unique key for each series. Equal labels, as from several queries, are numbered. */
export function keysOf(all: readonly Labels[]): string[] {
  const counts = new Map<string, number>();
  return all.map((labels) => {
    const text = JSON.stringify(Object.entries(labels).sort());
    const before = counts.get(text) ?? 0;
    counts.set(text, before + 1);
    return `${text} ${before}`;
  });
}

/** Formats a legend: replaces each `{{label}}` with the label's value, as Grafana does. */
export function legendOf(template: string, labels: Labels): string {
  return template.replace(/\{\{\s*([\w.]+)\s*\}\}/g, (_, name: string) => labels[name] ?? "");
}

export type Column = "last" | "min" | "max" | "mean";

/** Returns the series indexes sorted by a column. Series without values come last. */
export function orderedBy(
  set: SeriesSet,
  column: Column | "name",
  isAscending: boolean,
): Uint32Array {
  const order = Uint32Array.from(set.names, (_, index) => index);
  const sign = isAscending ? 1 : -1;
  const compare =
    column === "name"
      ? (a: number, b: number) => (set.names[a] < set.names[b] ? -sign : sign)
      : (a: number, b: number) =>
          Number.isNaN(set[column][a])
            ? 1
            : Number.isNaN(set[column][b])
              ? -1
              : sign * (set[column][a] - set[column][b]);
  return order.sort((a, b) => compare(a, b) || a - b);
}
