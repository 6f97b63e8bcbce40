import type {
  AttributeDifference,
  ComparedValue,
  Explanation,
  ValueDifference,
} from "../api/explanation";
import { formatRough, formatShort } from "../time/format";

/** A value of an attribute or field to filter for or filter out. */
export interface ValueChoice {
  readonly field: Pick<AttributeDifference, "key" | "level">;
  readonly value: ComparedValue;
  readonly negated: boolean;
  /** Of which service, if not of any. */
  readonly service?: string;
}

/** The shares of two sets that have something, 0 to 1. */
export interface Shares {
  readonly selection: number;
  readonly rest: number;
}

interface ValueShares extends Shares {
  readonly value: ComparedValue;
  readonly text: string;
}

export interface Difference {
  readonly field: ValueChoice["field"];
  /** The service whose spans differ; undefined: the selected items themselves. */
  readonly service: string | undefined;
  readonly operations: Explanation["operations"];
  /** 0, the same distribution, to 1, no value in common. */
  readonly score: number;
  /** Of the items that have the attribute at all. */
  readonly presence: Shares;
  readonly values: readonly ValueShares[];
}

export interface Differences {
  readonly selectionCount: number;
  readonly restCount: number;
  readonly list: readonly Difference[];
}

/**
 * The server compares a selection with the whole set that contains it. The UI compares it with the rest: the whole set
 * minus the selection. This scales every score by the same factor, so the order is unchanged.
 *
 * @param apart keys that define the selection and would trivially explain it
 */
export function differencesOf(
  explanation: Explanation,
  apart: readonly string[],
  service?: string,
): Differences {
  const { selectionCount, baselineCount } = explanation;
  const restCount = Math.max(0, baselineCount - selectionCount);
  const shares = (one: Pick<ValueDifference, "selectionCount" | "baselineCount">): Shares => ({
    selection: one.selectionCount / Math.max(1, selectionCount),
    rest: Math.min(1, Math.max(0, one.baselineCount - one.selectionCount) / Math.max(1, restCount)),
  });
  const list = explanation.attributes
    .filter((one) => one.difference > 0 && !apart.includes(one.key))
    .map((one): Difference => ({
      field: { key: one.key, level: one.level },
      service,
      operations: explanation.operations,
      score: Math.min(1, (one.difference * baselineCount) / Math.max(1, restCount)),
      presence: shares(one),
      values: inOrder(one.values).map((value) => ({
        ...shares(value),
        value: value.value,
        text: valueText(one.key, value.value),
      })),
    }));
  return { selectionCount, restCount, list };
}

/** Merges several lists by score. A difference that many services share, such as the host, appears once. */
export function joined(parts: readonly Differences[]): Differences {
  const list = parts.flatMap((one) => one.list).sort((a, b) => b.score - a.score);
  const names = list.map(({ field, values }) => JSON.stringify([field, values[0]?.text]));
  return { ...parts[0], list: list.filter((_, index) => names.indexOf(names[index]) === index) };
}

/** Ranges of numbers from low to high, values as they come. */
function inOrder(values: readonly ValueDifference[]): readonly ValueDifference[] {
  const lower = ({ value }: ValueDifference) => (value.kind === "range" ? value.lower : 0);
  return values.some((one) => one.value.kind === "range")
    ? [...values].sort((a, b) => lower(a) - lower(b))
    : values;
}

function valueText(key: string, value: ComparedValue): string {
  if (value.kind === "value") {
    return value.text;
  }
  const [lower, upper] = [value.lower, value.upper].map(
    key === "duration" ? formatRough : numberText,
  );
  const unit = / [^ ]+$/.exec(upper)?.[0] ?? "";
  return `${unit !== "" && lower.endsWith(unit) ? lower.slice(0, -unit.length) : lower} to ${upper}`;
}

function numberText(value: number): string {
  return Number.isInteger(value) ? formatShort(value) : String(Number(value.toPrecision(3)));
}

/** `97 %`, `2.6 %`, `0.02 %`: enough digits to distinguish the share from zero. */
export function shareText(share: number): string {
  const percent = 100 * share;
  return `${percent === 0 ? "0" : percent < 0.1 ? percent.toFixed(2) : percent < 10 ? percent.toFixed(1) : percent.toFixed(0)} %`;
}
