import type { IntervalExample, LatencyAnalysis, LatencyHop } from "../api/latency";
import { narrowed } from "../query/traceql";
import { formatChartTime, formatDuration, formatStep } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { unixNanos } from "../time/units";
import { curvesOf, percentileName } from "./percentiles";

/** The traces behind one point of the view. */
export interface Listing {
  readonly title: string;
  readonly range: ResolvedRange;
  /** Intervals that the analysis names, under their headings. */
  readonly examples: readonly (readonly [string, readonly IntervalExample[]])[];
  /** TraceQL that lists further intervals. */
  readonly query?: string | undefined;
  /** TraceQL for all intervals, if Explain can compare the listed ones with them. */
  readonly whole?: string;
  readonly hop?: LatencyHop;
  /** Whether the range is one step of the chart over time. */
  readonly isStep?: boolean;
}

/** The values of the URL's `open` that name each kind of listing. */
export const LISTINGS = {
  incomplete: "incomplete",
  percentile: (curve: number, quantile: number) => `percentile:${curve}:${quantile}`,
  hop: (name: string) => `hop:${name}`,
  value: (condition: string, spanName: string) => `value:${spanName} ${condition}`,
  /** @param leastNanos lists only intervals that are at least this long */
  step: ({ start, end }: ResolvedRange, leastNanos?: number) =>
    `step:${start}:${end}:${leastNanos ?? ""}`,
};

/** Undefined if the analysis no longer has what `open` names. */
export function listingOf(open: string, analysis: LatencyAnalysis): Listing | undefined {
  const { overall, incomplete, tailAttributes } = analysis;
  const { range } = overall;
  const hop = overall.hops.find((one) => LISTINGS.hop(one.name) === open);
  if (hop) {
    const examples = [
      ["Longest in the tail", hop.tail?.examples ?? []],
      ["Typical", hop.typical?.examples ?? []],
    ] as const;
    return { title: hop.name, range, examples, hop };
  }
  const value = tailAttributes.find((one) => LISTINGS.value(one.condition, one.spanName) === open);
  if (value) {
    return { title: `The tail with ${value.condition}`, range, examples: [], query: value.query };
  }
  if (open === LISTINGS.incomplete && incomplete) {
    return {
      title: "Incomplete: started, but never ended",
      range,
      examples: [],
      query: incomplete.query,
    };
  }
  return percentileListing(open, analysis) ?? stepListing(open, overall.query);
}

function percentileListing(open: string, analysis: LatencyAnalysis): Listing | undefined {
  const curves = curvesOf(analysis);
  for (const [index, { name, distribution }] of curves.entries()) {
    const point = distribution.percentiles.find(
      (one) => LISTINGS.percentile(index, one.quantile) === open,
    );
    if (point) {
      const percentile = percentileName(point.quantile);
      return {
        title: `${curves.length > 1 ? `${name}: ` : ""}${percentile} and slower`,
        range: distribution.range,
        examples: [[`At ${percentile}`, point.example ? [point.example] : []]],
        query: point.query,
        whole: distribution.query,
      };
    }
  }
  return undefined;
}

function stepListing(open: string, whole: string): Listing | undefined {
  const [, from, to, least] = /^step:(\d{1,19}):(\d{1,19}):(-?\d{0,16})$/.exec(open) ?? [];
  if (from === undefined || BigInt(from) >= BigInt(to) || least === "-") {
    return undefined;
  }
  const range = { start: unixNanos(BigInt(from)), end: unixNanos(BigInt(to)) };
  const step = `${formatStep(Number(range.end - range.start))} from ${formatChartTime(range.start)}`;
  return {
    title: least === "" ? step : `${step}, ${formatDuration(Number(least))} and slower`,
    range,
    examples: [],
    query: least === "" ? whole : narrowed(whole, `interval >= ${least}ns`),
    whole,
    isStep: true,
  };
}
