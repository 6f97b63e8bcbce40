import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import { readAttributes, type Attribute } from "./attribute";
import type {
  GetChangesRequestJson,
  GetChangesResponseJson,
} from "./generated/heliograph/v1/correlation_pb";
import { readTimeRange } from "./generated/readers/common";
import type { HttpClient } from "./http";
import { readLogBatch, type LogRecord } from "./logs";
import { readFigures, readKind, type SpanFigures, type SpanKind } from "./red";
import { readSummary, timeRangeJson, type TraceSummary } from "./traces";
import { readCount, readText, readTime } from "./wire";

export interface OperationChange {
  readonly service: string;
  readonly name: string;
  readonly kind: SpanKind;
  readonly now: SpanFigures;
  readonly before: SpanFigures;
  /** The approximate start of the degradation, if it is ongoing. */
  readonly worseSince: UnixNanos | undefined;
}

/** A kind of log message that is new or more frequent. */
export interface PatternChange {
  readonly template: string;
  readonly count: number;
  /** 0 if the pattern is new; undefined if log records do not cover the baseline. */
  readonly countBefore: number | undefined;
  readonly isError: boolean;
  /** Its latest record, if the response includes it. */
  readonly example: LogRecord | undefined;
}

/** A series with a level shift. */
export interface SeriesChange {
  readonly metric: string;
  readonly unit: string;
  readonly resource: readonly Attribute[];
  readonly attributes: readonly Attribute[];
  readonly mean: number;
  readonly meanBefore: number;
  /** In standard deviations of the baseline. */
  readonly score: number;
}

/** How well spans cover the baseline. */
export interface Coverage {
  /** Whether the totals of all services are comparable. */
  readonly isComplete: boolean;
  /** The services that sent no spans at the start or the end of the baseline. */
  readonly incompleteServices: readonly string[];
}

/** Differences between a range and a baseline. Each list has the largest change first. */
export interface Changes {
  readonly range: ResolvedRange;
  readonly baseline: ResolvedRange;
  readonly coverage: Coverage;
  /** Whether log records cover the baseline. */
  readonly hasLogBaseline: boolean;
  readonly now: SpanFigures;
  readonly before: SpanFigures;
  readonly operations: readonly OperationChange[];
  readonly slowest: readonly TraceSummary[];
  readonly slowestTitle: string;
  readonly failed: readonly TraceSummary[];
  readonly patterns: readonly PatternChange[];
  readonly series: readonly SeriesChange[];
  /** The fraction of the series that was compared; undefined if all were. */
  readonly seriesSamplingRatio: number | undefined;
}

export type ChangesPart = "traces" | "logs" | "metrics";

export interface ChangesRequest {
  /** Empty: all services. */
  readonly service: string;
  readonly range: ResolvedRange;
  /** Undefined: the most recent healthy period before this one. */
  readonly baseline: ResolvedRange | undefined;
  readonly limit: number;
  /** Parts to leave out. Operations are always returned; they are the fastest to compute. */
  readonly without?: readonly ChangesPart[];
}

const FIRST_ERROR_RANGE = 5;

/** The slowest and the latest failed traces of all services, without a comparison. */
export async function getExampleTraces(
  http: HttpClient,
  range: ResolvedRange,
  limit: number,
  signal?: AbortSignal,
): Promise<Pick<Changes, "slowest" | "slowestTitle" | "failed">> {
  const body: GetChangesRequestJson = { range: timeRangeJson(range), limit, onlyTraces: true };
  return readTraces(await http.call("CorrelationService/GetChanges", body, signal));
}

function readTraces(json: GetChangesResponseJson) {
  return {
    slowest: (json.slowestTraces ?? []).map(readSummary),
    slowestTitle: json.slowestTracesSampled ? "Slowest traces of a sample" : "Slowest traces",
    failed: (json.failedTraces ?? []).map(readSummary),
  };
}

export async function getChanges(
  http: HttpClient,
  request: ChangesRequest,
  signal?: AbortSignal,
): Promise<Changes> {
  const body: GetChangesRequestJson = {
    service: request.service,
    range: timeRangeJson(request.range),
    limit: request.limit,
    withoutRootCause: true,
    withHistograms: true,
    ...(request.baseline
      ? { baseline: timeRangeJson(request.baseline) }
      : { healthyBaseline: true }),
    withoutTraces: request.without?.includes("traces") ?? false,
    withoutLogs: request.without?.includes("logs") ?? false,
    withoutMetrics: request.without?.includes("metrics") ?? false,
  };
  const json = await http.call("CorrelationService/GetChanges", body, signal);
  const examples = new Map(readLogBatch(json.examples).map((record) => [record.id, record]));
  return {
    range: readTimeRange(json.range),
    baseline: readTimeRange(json.baseline),
    coverage: {
      isComplete: !json.baselineIncomplete,
      incompleteServices: json.incompleteBaselineServices ?? [],
    },
    hasLogBaseline: !json.logBaselineIncomplete,
    now: readFigures(json.metrics),
    before: readFigures(json.baselineMetrics),
    operations: (json.operations ?? []).map((one) => ({
      service: readText(one.service),
      name: readText(one.name),
      kind: readKind(one.kind),
      now: readFigures(one.metrics),
      before: readFigures(one.baselineMetrics),
      worseSince: readTime(one.worseSinceUnixNano) || undefined,
    })),
    ...readTraces(json),
    patterns: (json.patterns ?? []).map(({ pattern, baselineCount }) => ({
      template: readText(pattern?.template),
      count: readCount(pattern?.count),
      countBefore: json.logBaselineIncomplete ? undefined : readCount(baselineCount),
      isError: (pattern?.severityCounts ?? [])
        .slice(FIRST_ERROR_RANGE)
        .some((count) => readCount(count) > 0),
      example: examples.get(readText(pattern?.exampleId)),
    })),
    series: (json.series ?? []).map((one) => ({
      metric: readText(one.metric),
      unit: readText(one.unit),
      resource: readAttributes(one.resource?.attributes),
      attributes: readAttributes(one.attributes),
      mean: Number(one.mean ?? 0),
      meanBefore: Number(one.baselineMean ?? 0),
      score: Number(one.score ?? 0),
    })),
    seriesSamplingRatio: Number(json.seriesSamplingRatio ?? 0) || undefined,
  };
}
