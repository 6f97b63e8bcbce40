import type { ResolvedRange } from "../time/range";
import type { DependencyJson } from "./generated/heliograph/v1/dependency_pb";
import {
  readExampleSpan,
  readNPlusOnePattern,
  type ExampleSpan,
  type NPlusOnePattern,
} from "./generated/readers/dependency";
import { readGraphNode } from "./generated/readers/trace";
import type { HttpClient } from "./http";
import { readFigures, readSteps, type FiguresStep, type GraphNode, type SpanFigures } from "./red";
import { readStatistics, type Statistics } from "./statistics";
import { timeRangeJson } from "./traces";
import { enumJson, readCount, readText } from "./wire";

export type { ExampleSpan, NPlusOnePattern };

/** The calls of one service to a dependency, or its messages from a queue. */
export interface ServiceShare {
  readonly service: string;
  readonly figures: SpanFigures;
}

/** A database, queue or external host. */
export interface Dependency {
  readonly node: GraphNode;
  readonly figures: SpanFigures;
  readonly callers: readonly ServiceShare[];
  readonly consumers: readonly ServiceShare[];
  /** In a list that was requested with steps: those that have calls. */
  readonly steps: readonly FiguresStep[];
}

/** Selects one dependency. */
export interface DependencyRequest {
  readonly type: GraphNode["type"];
  readonly name: string;
  readonly range: ResolvedRange;
}

export interface RankedStatement {
  readonly text: string;
  readonly figures: SpanFigures;
  /** Of the total duration of all statements, 0 to 1. */
  readonly share: number;
  readonly services: readonly string[];
  readonly slowest: ExampleSpan;
}

export interface StatementRanking {
  readonly statements: readonly RankedStatement[];
  readonly patterns: readonly NPlusOnePattern[];
  /** The number of statements, including those that were not returned. */
  readonly total: number;
  readonly isSampled: boolean;
  readonly examinedCalls: number;
  readonly statistics: Statistics;
}

export interface QueueDelay {
  /** The durations in the figures are delays. */
  readonly consumers: readonly (ServiceShare & { readonly steps: readonly FiguresStep[] })[];
  readonly isSampled: boolean;
  readonly statistics: Statistics;
}

export async function listDependencies(
  http: HttpClient,
  {
    range,
    stepNanos,
    names,
  }: {
    readonly range: ResolvedRange;
    readonly stepNanos: number;
    readonly names?: readonly string[];
  },
  signal?: AbortSignal,
) {
  const json = await http.call(
    "DependencyService/ListDependencies",
    { range: timeRangeJson(range), stepNanos: String(stepNanos), names },
    signal,
  );
  return {
    dependencies: (json.dependencies ?? []).map(readDependency),
    total: readCount(json.total),
    statistics: readStatistics(json.statistics),
  };
}

export async function getDependency(
  http: HttpClient,
  request: DependencyRequest,
  stepNanos: number,
  signal?: AbortSignal,
) {
  const json = await http.call(
    "DependencyService/GetDependency",
    { ...requestJson(request), stepNanos: String(stepNanos) },
    signal,
  );
  return {
    dependency: readDependency(json.dependency),
    steps: readSteps(json.steps),
    statistics: readStatistics(json.statistics),
  };
}

export async function rankStatements(
  http: HttpClient,
  request: DependencyRequest,
  exact: boolean,
  signal?: AbortSignal,
): Promise<StatementRanking> {
  const json = await http.call(
    "DependencyService/RankStatements",
    { ...requestJson(request), exact },
    signal,
  );
  return {
    statements: (json.statements ?? []).map((one) => ({
      text: readText(one.text),
      figures: readFigures(one.metrics),
      share: readCount(one.durationShare),
      services: one.services ?? [],
      slowest: readExampleSpan(one.slowest),
    })),
    patterns: (json.patterns ?? []).map(readNPlusOnePattern),
    total: readCount(json.total),
    isSampled: json.sampled ?? false,
    examinedCalls: readCount(json.examinedCalls),
    statistics: readStatistics(json.statistics),
  };
}

export async function getQueueDelay(
  http: HttpClient,
  { name, range }: DependencyRequest,
  stepNanos: number,
  signal?: AbortSignal,
): Promise<QueueDelay> {
  const json = await http.call(
    "DependencyService/GetQueueDelay",
    { name, range: timeRangeJson(range), stepNanos: String(stepNanos) },
    signal,
  );
  return {
    consumers: (json.consumers ?? []).map((one) => ({
      service: readText(one.service),
      figures: readFigures(one.delay),
      steps: readSteps(one.steps),
    })),
    isSampled: json.sampled ?? false,
    statistics: readStatistics(json.statistics),
  };
}

function requestJson({ type, name, range }: DependencyRequest) {
  return { type: enumJson("TYPE_", type), name, range: timeRangeJson(range) };
}

function readDependency(json: DependencyJson | undefined): Dependency {
  const shares = (edges: DependencyJson["callers"], end: "from" | "to") =>
    (edges ?? []).map((edge) => ({
      service: readText(edge[end]?.name),
      figures: readFigures(edge.metrics),
    }));
  return {
    node: readGraphNode(json?.node),
    figures: readFigures(json?.metrics),
    callers: shares(json?.callers, "from"),
    consumers: shares(json?.consumers, "to"),
    steps: readSteps(json?.steps),
  };
}
