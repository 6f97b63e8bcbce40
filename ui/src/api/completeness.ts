import type { ResolvedRange } from "../time/range";
import type { AccuracyJson, QueryStatisticsJson } from "./generated/heliograph/v1/common_pb";
import { readStatistics, type Statistics } from "./statistics";

/*
 * A page turns several responses into one result, and can lose their statistics on the way. So the
 * statistics travel beside the data. `HttpClient` reports those of each response to the request's
 * abort signal, which all requests of one load share, and the load's result is marked with them.
 *
 * For example, the Traces plot sends two queries with one signal. One is complete, and the other
 * stops at a limit after 11:40 to 12:00. The function that builds the heatmap looks at neither
 * status, but `coverageOf(statisticsOf(heatmap))` is partial and covers 11:40 to 12:00.
 *
 * The accuracy travels the other way: `HttpClient` adds that of the signal's load to each request.
 */

/** How much of the requested data some responses have read. */
export interface Coverage {
  /** Whether any response is not complete, for either of the next two reasons. */
  readonly isPartial: boolean;
  /** Whether data is missing, so that counts are lower bounds. */
  readonly isTruncated: boolean;
  /** Whether values outside `covered` come from a sample, so that they may be too high or too low. */
  readonly isEstimate: boolean;
  /** Whether a query could not use a sample, so that its steps outside `covered` have no value yet. */
  readonly isPending: boolean;
  /** Identifies the estimates that the responses are or replace; empty if there are none. */
  readonly origin: string;
  /**
   * The range whose steps are exact; it can be empty. Undefined if the result is complete, or if
   * any step may lack data, as with corrupt files or an unavailable shard.
   */
  readonly covered: ResolvedRange | undefined;
  /** A complete result can have warnings too, such as about data that retention rules removed. */
  readonly warnings: readonly string[];
}

const ofLoads = new WeakMap<AbortSignal, { list: Statistics[]; accuracy?: AccuracyJson }>();
const ofResults = new WeakMap<object, readonly Statistics[]>();

/** Adds to a list the statistics of the responses to all later requests with this signal. */
export function collect(
  signal: AbortSignal,
  list: Statistics[],
  accuracy?: AccuracyJson,
): AbortSignal {
  ofLoads.set(signal, { list, accuracy });
  return signal;
}

/** The accuracy that a signal's load asks for; undefined if the load never uses estimates. */
export function accuracyOf(signal: AbortSignal | undefined): AccuracyJson | undefined {
  return signal && ofLoads.get(signal)?.accuracy;
}

/** Adds statistics to the load that a signal belongs to. */
export function report(signal: AbortSignal | undefined, statistics: readonly Statistics[]): void {
  if (signal) {
    ofLoads.get(signal)?.list.push(...statistics);
  }
}

export function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** Attaches statistics to a result, unless it is a primitive value. */
export function marked<T>(result: T, statistics: readonly Statistics[]): T {
  if (isObject(result)) {
    ofResults.set(result, statistics);
  }
  return result;
}

export function isMarked(result: unknown): boolean {
  return ofResults.has(result as object);
}

/** The statistics of the responses behind a result. */
export function statisticsOf(result: unknown): readonly Statistics[] {
  return ofResults.get(result as object) ?? [];
}

/** Runs a load outside the query cache, and marks its result. */
export async function tracked<T>(
  load: (signal: AbortSignal) => Promise<T>,
  signal = new AbortController().signal,
  accuracy?: AccuracyJson,
): Promise<T> {
  const statistics: Statistics[] = [];
  return marked(await load(collect(signal, statistics, accuracy)), statistics);
}

/** Makes the result of another load, such as a cached query, a part of the load with this signal. */
export async function included<T>(signal: AbortSignal, other: Promise<T>): Promise<T> {
  const result = await other;
  report(signal, statisticsOf(result));
  return result;
}

interface ResponseJson {
  readonly statistics?: QueryStatisticsJson;
  /** The last message of Correlate, or the sentence of GetProfile. */
  readonly summary?: ResponseJson | string;
  /** The series of a LogQL query. */
  readonly metrics?: ResponseJson;
  readonly warnings?: string[];
  readonly warningKinds?: QueryStatisticsJson["warningKinds"];
}

/** These responses have warnings, but no field `complete`. */
const PROMQL_PATH = /\/prometheus\/|\/MetricService\/(Query|ListSeries|ListLabel)/;
/** The warnings of a PromQL result that has read all stored data. */
const NOT_PARTIAL = new Set<unknown>(["WARNING_KIND_ANNOTATION", "WARNING_KIND_THINNED"]);

/** Reads the completeness of a response, or of one message of a stream; empty if it states none. */
export function readCompleteness(path: string, json: ResponseJson): Statistics[] {
  if (PROMQL_PATH.test(path)) {
    const { warnings = [], warningKinds } = json;
    const complete = warnings.every((one) => NOT_PARTIAL.has(warningKinds?.[one]));
    return [readStatistics({ complete, warnings, warningKinds })];
  }
  const { statistics } = isObject(json.summary) ? json.summary : json;
  // Log facets and patterns also report an estimate in a warning.
  const warnings = [...(statistics?.warnings ?? []), ...(json.metrics?.warnings ?? [])].filter(
    (one) => !(statistics?.estimate && statistics.warningKinds?.[one] === "WARNING_KIND_SAMPLED"),
  );
  return statistics ? [readStatistics({ ...statistics, warnings })] : [];
}

/** Whether a warning only says that a sample is smaller. A strip for it would move the page during the refinement. */
export const isReduction = (statistics: Statistics, warning: string) =>
  statistics.warningKinds[warning] === "WARNING_KIND_SAMPLE_REDUCED";

/** The coverage of a result that needs all of these responses. */
export function coverageOf(all: readonly Statistics[]): Coverage {
  const partial = all.filter((one) => !one.complete);
  const ranges = partial.map((one) => one.covered);
  const isKnown = ranges.length > 0 && ranges.every((one) => one.end > 0n);
  return {
    isPartial: partial.length > 0,
    isTruncated: partial.some((one) => !one.estimate),
    isEstimate: all.some((one) => one.estimate),
    isPending: all.some(
      ({ estimate }) => estimate?.sampledItems === 0 && estimate.representedItems > 0,
    ),
    origin: [...new Set(all.flatMap((one) => one.origin ?? []))].join(),
    covered: isKnown ? ranges.reduce(intersection) : undefined,
    warnings: [
      ...new Set(
        [...partial, ...all].flatMap((one) =>
          one.warnings.filter((text) => !(one.estimate && isReduction(one, text))),
        ),
      ),
    ],
  };
}

function intersection(a: ResolvedRange, b: ResolvedRange): ResolvedRange {
  const start = a.start > b.start ? a.start : b.start;
  const end = a.end < b.end ? a.end : b.end;
  return { start: start < end ? start : end, end };
}

export function coverageOfResult(result: unknown): Coverage {
  return coverageOf(statisticsOf(result));
}

export function isPartial(result: unknown): boolean {
  return statisticsOf(result).some((one) => !one.complete);
}

/** Whether the result is exact in the time from `start` to `end`. */
export function covers(coverage: Coverage, start: bigint, end: bigint): boolean {
  const { covered } = coverage;
  return covered ? start >= covered.start && end <= covered.end : !coverage.isPartial;
}
