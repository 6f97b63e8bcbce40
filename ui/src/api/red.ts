import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import type {
  OperationMetrics_StepJson,
  SpanMetricsJson,
} from "./generated/heliograph/v1/trace_pb";
import {
  readDurationHistogram,
  readGraphNode,
  type DurationHistogram,
  type GraphNode,
} from "./generated/readers/trace";
import type { HttpClient } from "./http";
import { readStatistics, type Statistics } from "./statistics";
import { timeRangeJson } from "./traces";
import { readEnumName, readCount, readText, readTime } from "./wire";

export type { DurationHistogram, GraphNode };

/** Span count, error count and durations. */
export interface SpanFigures {
  /** Weighted by the sampler's adjusted count, as are the other fields. */
  readonly spanCount: number;
  /** Not weighted. */
  readonly storedSpanCount: number;
  readonly errorCount: number;
  readonly durationNanos: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly histogram: DurationHistogram | undefined;
}

export function readFigures(json: SpanMetricsJson | undefined): SpanFigures {
  const histogram = json?.histogram;
  return {
    spanCount: readCount(json?.spanCount),
    storedSpanCount: readCount(json?.storedSpanCount),
    errorCount: readCount(json?.errorCount),
    durationNanos: readCount(json?.durationNanos),
    p50: readCount(json?.p50Nanos),
    p90: readCount(json?.p90Nanos),
    p99: readCount(json?.p99Nanos),
    histogram: histogram && readDurationHistogram(histogram),
  };
}

const KINDS = ["unspecified", "internal", "server", "client", "producer", "consumer"] as const;
export type SpanKind = (typeof KINDS)[number];

export function readKind(kind: string | number | undefined): SpanKind {
  return readEnumName(kind, "SPAN_KIND_", KINDS);
}

export interface FiguresStep {
  readonly start: UnixNanos;
  readonly figures: SpanFigures;
}

export function readSteps(steps: readonly OperationMetrics_StepJson[] = []): FiguresStep[] {
  return steps.map((step) => ({
    start: readTime(step.startUnixNano),
    figures: readFigures(step.metrics),
  }));
}

export interface ServiceFigures {
  readonly name: string;
  /** The spans with which work enters the service, or else its runs. */
  readonly requests: SpanFigures;
  readonly requestKinds: readonly SpanKind[];
  /** Whether only the root spans of those kinds count, as for the runs of a job. */
  readonly requestsAreRoots: boolean;
  /** Whether no work enters it. */
  readonly isJob: boolean;
  /** The span names of the requests, if their kinds include other operations. */
  readonly requestOperations?: readonly string[] | undefined;
  /** The operations whose durations are left out. */
  readonly streamOperations?: readonly string[] | undefined;
  /** What to change if the number of requests is in doubt. */
  readonly requestAdvice?: string | undefined;
  /** The requests by step, if the query has one. Steps without spans are omitted. */
  readonly steps: readonly FiguresStep[];
}

interface ServicesRequest {
  readonly range: ResolvedRange;
  readonly stepNanos?: number;
  readonly withHistograms?: boolean;
  /** Default: all. */
  readonly service?: string;
  /** Several services. Default: all. */
  readonly names?: readonly string[];
  /** A `service.version`. Default: all. */
  readonly version?: string;
}

export interface AllServiceFigures {
  readonly services: readonly ServiceFigures[];
  /** The number of stored spans of all kinds. */
  readonly spanCount: number;

  readonly statistics: Statistics;
}

export async function listServiceFigures(
  http: HttpClient,
  { range, stepNanos = 0, withHistograms = false, service, names, version }: ServicesRequest,
  signal?: AbortSignal,
): Promise<AllServiceFigures> {
  const json = await http.call(
    "TraceService/ListServices",
    {
      range: timeRangeJson(range),
      withMetrics: true,
      stepNanos: String(stepNanos),
      withHistograms,
      service,
      services: names,
      version,
    },
    signal,
  );
  const services = json.services ?? [];
  return {
    services: services.map((one) => ({
      name: readText(one.name),
      requests: readFigures(one.requests),
      requestKinds: (one.requestKinds ?? []).map(readKind),
      requestsAreRoots: one.requestsAreRoots ?? false,
      isJob: one.isJob ?? false,
      requestOperations: one.requestOperations,
      streamOperations: one.streamOperations,
      requestAdvice: one.requestAdvice,
      steps: readSteps(one.steps),
    })),
    spanCount: services.reduce((sum, one) => sum + readCount(one.spanCount), 0),

    statistics: readStatistics(json.statistics),
  };
}

/** The environments of one or all services, sorted, regardless of the selected one. */
export async function listEnvironments(
  http: HttpClient,
  range: ResolvedRange,
  service: string | undefined,
  signal: AbortSignal,
) {
  const request = {
    range: timeRangeJson(range),
    service,
    withMetrics: true,
    onlyEnvironments: true,
  };
  return (await http.call("TraceService/ListServices", request, signal)).environments ?? [];
}

/** The requests of one service, with histograms; no service if it has no spans. */
export async function getServiceFigures(
  http: HttpClient,
  request: ServicesRequest & { readonly service: string },
  signal?: AbortSignal,
) {
  const found = await listServiceFigures(http, { ...request, withHistograms: true }, signal);
  // The server reads an empty name as all services.
  const service = found.services.find((one) => one.name === request.service);
  return { service, statistics: found.statistics };
}

export interface OperationFigures {
  readonly service: string;
  readonly name: string;
  readonly kind: SpanKind;
  /** Those with spans, in order. */
  readonly steps: readonly FiguresStep[];
}

export interface OperationsRequest {
  /** Empty: all. */
  readonly service: string;
  readonly range: ResolvedRange;
  /** 0: the range is one step. */
  readonly stepNanos: number;
  readonly limit: number;
  /** Default: true. */
  readonly withHistograms?: boolean;
  /** A `service.version`. Default: all. */
  readonly version?: string;
}

export interface Operations {
  /** Those whose spans took most time first. */
  readonly operations: readonly OperationFigures[];
  readonly statistics: Statistics;
}

export async function getOperationFigures(
  http: HttpClient,
  request: OperationsRequest,
  signal?: AbortSignal,
): Promise<Operations> {
  const body = {
    service: request.service,
    range: timeRangeJson(request.range),
    stepNanos: String(request.stepNanos),
    limit: request.limit,
    withHistograms: request.withHistograms ?? true,
    version: request.version,
  };
  const json = await http.call("TraceService/GetOperationMetrics", body, signal);
  return {
    operations: (json.operations ?? []).map((one) => ({
      service: readText(one.service),
      name: readText(one.name),
      kind: readKind(one.kind),
      steps: readSteps(one.steps),
    })),
    statistics: readStatistics(json.statistics),
  };
}

/** The calls from one node to another, as the caller saw them. */
export interface ServiceCalls {
  readonly from: GraphNode;
  readonly to: GraphNode;
  readonly figures: SpanFigures;
}

export interface ServiceGraph {
  readonly calls: readonly ServiceCalls[];
  /** The totals of the nodes that are not services. */
  readonly dependencies: readonly { readonly node: GraphNode; readonly figures: SpanFigures }[];
  /** The number of edges with the fewest calls that were not returned. */
  readonly omitted: number;
  readonly statistics: Statistics;
}

const EDGES_MAX = 10_000;

export async function getServiceGraph(
  http: HttpClient,
  range: ResolvedRange,
  signal?: AbortSignal,
  service?: string,
): Promise<ServiceGraph> {
  const json = await http.call(
    "TraceService/GetServiceGraph",
    { range: timeRangeJson(range), service, withNodes: true, compactCalls: true, limit: EDGES_MAX },
    signal,
  );
  return {
    calls: (json.calls ?? []).map((one) => ({
      from: readGraphNode(one.from),
      to: readGraphNode(one.to),
      figures: readFigures(one.metrics),
    })),
    dependencies: (json.nodes ?? []).map((one) => ({
      node: readGraphNode(one.node),
      figures: readFigures(one.metrics),
    })),
    omitted: readCount(json.omittedCalls),
    statistics: readStatistics(json.statistics),
  };
}
