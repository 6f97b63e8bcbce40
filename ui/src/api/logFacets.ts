import { inWholeSlices, type ResolvedRange } from "../time/range";
import { typeOf, valueText, type AttributeType } from "./attribute";
import { accuracyOf } from "./completeness";
import type { AttributeLevelJson } from "./generated/heliograph/v1/common_pb";
import type { LogFacetJson } from "./generated/heliograph/v1/log_pb";
import { readAttributeKey } from "./generated/readers/common";
import { type LogPattern as LogPatternMessage, readLogPattern } from "./generated/readers/log";
import type { HttpClient } from "./http";
import { readLogBatch, type LogRecord } from "./logs";
import { timeRangeJson, type KnownKey } from "./traces";
import { readCount, readText } from "./wire";

interface FacetValue {
  readonly text: string;
  readonly type: AttributeType;
  readonly count: number;
}

/** A field that matching records have, with its most frequent values. */
export interface LogFacet {
  /** As the search box names it. */
  readonly field: string;
  readonly level: AttributeLevelJson | undefined;
  readonly records: number;
  readonly distinct: number;
  /** Whether `distinct` is only a lower bound. */
  readonly isAtLeast: boolean;
  readonly values: readonly FacetValue[];
}

export interface LogFacets {
  /** Those that most records have come first. */
  readonly facets: readonly LogFacet[];
  readonly total: number;
  /** The records that were read if the counts are estimates; else 0. */
  readonly sampledRecords: number;
}

interface LogSelection {
  readonly range: ResolvedRange;
  readonly query: string;
}

/** Facets and patterns use a sample by default, and have no accuracy. */
const exactness = (signal: AbortSignal | undefined) =>
  accuracyOf(signal) === "ACCURACY_UNSPECIFIED" ? { exact: true } : {};

/** @param fields by their names in the search box; none for all */
export async function getLogFacets(
  http: HttpClient,
  selection: LogSelection,
  fields: readonly string[],
  limit: number,
  signal?: AbortSignal,
): Promise<LogFacets> {
  const request = { range: timeRangeJson(selection.range), query: selection.query, fields, limit };
  const json = await http.call(
    "LogService/GetLogFacets",
    { ...request, ...exactness(signal) },
    signal,
  );
  return {
    facets: (json.facets ?? []).map(readFacet),
    total: readCount(json.total),
    sampledRecords: readCount(json.sampledRecords),
  };
}

function readFacet(json: LogFacetJson): LogFacet {
  return {
    field: json.intrinsic ?? readText(json.attribute),
    level: json.intrinsic === undefined ? json.level : undefined,
    records: readCount(json.records),
    distinct: readCount(json.distinct),
    isAtLeast: readCount(json.undercount) > 0,
    values: (json.values ?? []).map((one) => ({
      text: valueText(one.value),
      type: typeOf(one.value),
      count: readCount(one.count),
    })),
  };
}

/** The attribute keys of the log records in a time range. */
export async function listLogFields(
  http: HttpClient,
  range: ResolvedRange,
  signal?: AbortSignal,
): Promise<KnownKey[]> {
  const json = await http.call("LogService/ListLogFields", { range: timeRangeJson(range) }, signal);
  return (json.fields ?? []).map(readAttributeKey);
}

/** Log records whose messages share a template. */
export interface LogPattern extends LogPatternMessage {
  readonly example: LogRecord | undefined;
}

export interface LogPatterns {
  /** The most frequent first. */
  readonly patterns: readonly LogPattern[];
  readonly kinds: number;
  readonly total: number;
}

/** @param selection its query is for the search box, or in LogQL if `isLogql` */
export async function getLogPatterns(
  http: HttpClient,
  selection: LogSelection & { readonly isLogql: boolean },
  limit: number,
  buckets: number,
  signal?: AbortSignal,
): Promise<LogPatterns> {
  const query = selection.isLogql ? { logql: selection.query } : { query: selection.query };
  const range = inWholeSlices(selection.range, buckets, Date.now());
  const request = { range: timeRangeJson(range), ...query, limit, buckets };
  const json = await http.call(
    "LogService/GetLogPatterns",
    { ...request, ...exactness(signal) },
    signal,
  );
  const examples = new Map(readLogBatch(json.examples).map((one) => [one.id, one]));
  return {
    patterns: (json.patterns ?? []).map((one) => ({
      ...readLogPattern(one),
      example: examples.get(readText(one.exampleId)),
    })),
    kinds: readCount(json.kinds),
    total: readCount(json.total),
  };
}
