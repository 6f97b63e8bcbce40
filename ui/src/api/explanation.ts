import { typeOf, valueText, type AttributeType } from "./attribute";
import type { AttributeLevelJson } from "./generated/heliograph/v1/common_pb";
import type {
  ExplainRequestJson,
  ValueDifferenceJson,
} from "./generated/heliograph/v1/correlation_pb";
import type { HttpClient } from "./http";
import { readStatistics, type Statistics } from "./statistics";
import { readCount, readText } from "./wire";

/** Two sets of spans or of log records, as the API takes them. */
export type ComparedSets = Pick<ExplainRequestJson, "spans" | "logRecords">;

export type ComparedValue =
  | { readonly kind: "value"; readonly type: AttributeType; readonly text: string }
  /** Numbers from lower to below upper. */
  | { readonly kind: "range"; readonly lower: number; readonly upper: number };

export interface ValueDifference {
  readonly value: ComparedValue;
  readonly selectionCount: number;
  readonly baselineCount: number;
}

/** An attribute, or a field of the item itself, whose values are distributed differently in the two sets. */
export interface AttributeDifference {
  readonly key: string;
  /** Undefined for a field of the item. */
  readonly level: AttributeLevelJson | undefined;
  /** 0, the same distribution, to 1, no value in common. */
  readonly difference: number;
  /** Items that have it. */
  readonly selectionCount: number;
  readonly baselineCount: number;
  readonly values: readonly ValueDifference[];
}

export interface Explanation {
  /** Those that differ most first. */
  readonly attributes: readonly AttributeDifference[];
  /** Items that were looked at. */
  readonly selectionCount: number;
  readonly baselineCount: number;
  /** Of the matching items, above 0 to 1. */
  readonly sampledShare: number;
  /** The span names to which both sets were limited; empty for all. */
  readonly operations: readonly string[];
  readonly statistics: Statistics;
}

export async function explain(
  http: HttpClient,
  sets: ComparedSets,
  limits: { limit: number; valueLimit: number },
  signal?: AbortSignal,
): Promise<Explanation> {
  const json = await http.call("CorrelationService/Explain", { ...sets, ...limits }, signal);
  return {
    attributes: (json.attributes ?? []).map((one) => ({
      key: one.intrinsic ?? readText(one.attribute),
      level: one.intrinsic === undefined ? (one.level ?? "ATTRIBUTE_LEVEL_UNSPECIFIED") : undefined,
      difference: Number(one.difference ?? 0),
      selectionCount: readCount(one.selectionCount),
      baselineCount: readCount(one.baselineCount),
      values: (one.values ?? []).map(readValue),
    })),
    selectionCount: readCount(json.selectionCount),
    baselineCount: readCount(json.baselineCount),
    operations: json.operations ?? [],
    sampledShare: Number(json.sampledShare ?? 1),
    statistics: readStatistics(json.statistics),
  };
}

function readValue(json: ValueDifferenceJson): ValueDifference {
  return {
    value: json.range
      ? {
          kind: "range",
          lower: Number(json.range.lower ?? 0),
          upper: Number(json.range.upper ?? 0),
        }
      : { kind: "value", type: typeOf(json.value), text: valueText(json.value) },
    selectionCount: readCount(json.selectionCount),
    baselineCount: readCount(json.baselineCount),
  };
}
