/*
 * One thing is measured under several names: those of older conventions, in other units, as a native or a classic histogram.
 * A measure gives a query for each of these spellings, all with times in seconds, so that they can stand in one chart.
 *
 * A source is a selector with the metric's name in PromQL, such as `jvm_memory_used_bytes{jvm_memory_type="heap"}`; a
 * histogram's name is without suffix. With several pairs of braces it has the series that any of them selects.
 */

import { aggregated, currentNames } from "./aggregation";

/** A query, and the metrics that must exist for it to run. */
export interface Spelling {
  readonly text: string;
  readonly needs: readonly string[];
  /** A preferred metric with the same data. */
  readonly unless?: string | undefined;
}

/** Which series, as matchers, and by which labels. */
interface Grouping {
  readonly where: string;
  /** A label list, see `aggregation`. */
  readonly by: string;
  /** Further labels that identify a measured device. Series that agree in all of them are duplicates. */
  readonly device?: string;
}

export type Measure = (grouping: Grouping) => Spelling[];

interface Source {
  readonly name: string;
  readonly select: () => string;
  readonly rate: (suffix?: string) => string;
  /** The PromQL suffix that converts its values to seconds. */
  readonly toSeconds: string;
}

function measure(
  spell: (source: Source, grouping: Grouping) => Spelling[],
): (...sources: string[]) => Measure {
  return (...sources) =>
    (grouping) =>
      sources.flatMap((text) => {
        const [name, ...own] = text.replaceAll("}", "").split("{");
        const choices = (own.length > 0 ? own : [""]).map((one) =>
          [grouping.where, one].filter(Boolean).join(", "),
        );
        const selectors = (suffix = "") =>
          choices.map((one) => `${name}${suffix}${one && `{${one}}`}`);
        const select = () => selectors().join(" or ");
        const toSeconds = name.includes("_milliseconds")
          ? " / 1e3"
          : name.includes("_nanoseconds")
            ? " / 1e9"
            : "";
        return spell(
          {
            name,
            select,
            rate: (suffix) =>
              selectors(suffix)
                .map((one) => `rate(${one}[$__rate_interval])`)
                .join(" or "),
            toSeconds,
          },
          grouping,
        );
      });
}

/**
 * OTLP histograms are always native, whatever their buckets; histograms scraped by Prometheus have
 * only the classic series.
 */
function histogram(name: string, native: string, suffix: string, classic: string): Spelling[] {
  return [
    { text: native, needs: [name] },
    { text: classic, needs: [name + suffix], unless: name },
  ];
}

function sum({ by, device }: Grouping, series: string): string {
  return device === undefined
    ? aggregated("sum", by, series)
    : aggregated("sum", currentNames(by).join(" "), aggregated("max", `${by} ${device}`, series));
}

export const level = measure(({ name, select, toSeconds }, grouping) => [
  { text: sum(grouping, select()) + toSeconds, needs: [name] },
]);

export const highest = measure(({ name, select, toSeconds }, { by }) => [
  { text: aggregated("max", by, select()) + toSeconds, needs: [name] },
]);

/** The per-second rate of counters. */
export const rate = measure((source, grouping) => [
  { text: sum(grouping, source.rate()) + source.toSeconds, needs: [source.name] },
]);

/** The per-second rate of counters that several processes may report, counted once. */
export const highestRate = measure((source, { by }) => [
  { text: aggregated("max", by, source.rate()) + source.toSeconds, needs: [source.name] },
]);

/** The per-second rate of histogram observations. */
export const observed = measure((source, grouping) =>
  histogram(
    source.name,
    sum(grouping, `histogram_count(${source.rate()})`),
    "_count",
    sum(grouping, source.rate("_count")),
  ),
);

/** The share of time that the durations of histograms add up to. */
export const timeIn = measure((source, grouping) =>
  histogram(
    source.name,
    sum(grouping, `histogram_sum(${source.rate()})`) + source.toSeconds,
    "_sum",
    sum(grouping, source.rate("_sum")) + source.toSeconds,
  ),
);

export const p95 = measure((source, { by }) =>
  histogram(
    source.name,
    `histogram_quantile(0.95, ${aggregated("sum", by, source.rate())})${source.toSeconds}`,
    "_bucket",
    `histogram_quantile(0.95, ${aggregated("sum", `${by} le`, source.rate("_bucket"))})${source.toSeconds}`,
  ),
);

/**
 * Adds up a host's devices, and counts each once however many processes report it.
 *
 * @param device the label list that identifies a device
 */
export function overDevices(device: string, of: Measure): Measure {
  return (grouping) => of({ ...grouping, device });
}

/** Combines two measures pairwise. Both must list their variants in the same order. */
export function combined(
  first: Measure,
  second: Measure,
  text: (a: string, b: string) => string,
): Measure {
  return (grouping) => {
    const others = second(grouping);
    return first(grouping).map((one, index) => ({
      ...one,
      text: text(one.text, others[index].text),
      needs: [...new Set([...one.needs, ...others[index].needs])],
    }));
  };
}

/** The ratio of two measures; 0 where only the second has series. */
export function fraction(some: Measure, whole: Measure): Measure {
  return combined(some, whole, (part, all) => `(${part} or 0 * ${all}) / ${all}`);
}

/** The fraction of all series that the sources' matchers select. */
export function share(of: (...sources: string[]) => Measure, ...sources: string[]): Measure {
  return fraction(of(...sources), of(...sources.map((one) => one.split("{")[0])));
}

/** The spellings of several measures. Where two have a value for the same labels, the first one counts. */
export function either(...measures: Measure[]): Measure {
  return (grouping) => measures.flatMap((one) => one(grouping));
}
