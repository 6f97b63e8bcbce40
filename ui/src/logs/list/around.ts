import type { HttpClient } from "../../api/http";
import { getLogContext, searchLogs, type LogRecord } from "../../api/logs";
import type { FilterJson } from "../../api/generated/heliograph/v1/common_pb";
import { attributeText } from "../../api/attribute";
import { nanosBetween, SECOND, unixNanos, type UnixNanos } from "../../time/units";

export type Context = "service" | "host" | "trace" | "everything";

export interface AroundRecord {
  readonly record: LogRecord;
  readonly distanceNanos: number;
  readonly isItself: boolean;
}

/** The time window in which other services' records are searched. */
const WINDOW_NANOS = BigInt(60 * SECOND);

const HOST_KEYS = ["host.name", "k8s.node.name", "host.id"] as const;

/** The contexts that a record has neighbours in. */
export function contextsOf(record: LogRecord): Context[] {
  return [
    ...(record.id === "" ? [] : ["service" as const]),
    ...(HOST_KEYS.some((key) => attributeText(record.resource, key)) ? ["host" as const] : []),
    ...(record.traceId === "" ? [] : ["trace" as const]),
    "everything",
  ];
}

/** Records before and after one, newest first. */
export async function recordsAround(
  http: HttpClient,
  record: LogRecord,
  context: Context,
  count: number,
  signal?: AbortSignal,
): Promise<AroundRecord[]> {
  const found =
    context === "service"
      ? (await getLogContext(http, record.id, count, signal)).records
      : await searchAround(http, record, context, count, signal);
  return [...found]
    .reverse()
    .map((one) => ({
      record: one,
      distanceNanos: nanosBetween(record.time, one.time),
      isItself: one.id === record.id,
    }));
}

/** Whether either side has reached its limit of `count` records, so that there may be more. */
export function isCutOff(records: readonly AroundRecord[], count: number): boolean {
  const earlier = records.filter((one) => one.distanceNanos < 0).length;
  return Math.max(earlier, records.length - earlier) >= count;
}

/** Two searches that meet at the record's time, so that nothing between them is missed or found twice. */
async function searchAround(
  http: HttpClient,
  record: LogRecord,
  context: Context,
  count: number,
  signal?: AbortSignal,
): Promise<LogRecord[]> {
  const filter =
    context === "host"
      ? hostFilter(record)
      : context === "trace"
        ? equals({ intrinsic: "trace_id" }, record.traceId)
        : undefined;
  const search = (start: bigint, end: bigint, oldestFirst: boolean) =>
    searchLogs(
      http,
      {
        range: { start: unixNanos(start), end: unixNanos(end) },
        query: "",
        filter,
        limit: count,
        oldestFirst,
      },
      "",
      signal,
    );
  const time: UnixNanos = record.time;
  const [before, after] = await Promise.all([
    search(time - WINDOW_NANOS, time, false),
    search(time, time + WINDOW_NANOS, true),
  ]);
  return [...[...before.records].reverse(), ...after.records];
}

function hostFilter(record: LogRecord): FilterJson | undefined {
  const key = HOST_KEYS.find((one) => attributeText(record.resource, one));
  return (
    key &&
    equals(
      { attribute: key, level: "ATTRIBUTE_LEVEL_RESOURCE" },
      attributeText(record.resource, key) ?? "",
    )
  );
}

function equals(field: object, value: string): FilterJson {
  return { condition: { ...field, comparison: "COMPARISON_EQUAL", value: { stringValue: value } } };
}
