import { MINUTE, unixNanos, type UnixNanos } from "../time/units";
import type { SearchTracesRequestJson } from "./generated/heliograph/v1/trace_pb";
import { readSearchTracesResponse } from "./generated/readers/trace";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";

const LOOK_BACK_NANOS = BigInt(10 * MINUTE);
const TRACES = 6;

/** A span of the same operation, possibly in the trace that is being viewed. */
export interface SameOperation {
  readonly traceId: string;
  readonly spanId: string;
  readonly start: UnixNanos;
  readonly durationNanos: number;
}

/** The latest spans of an operation before a time, one per trace, newest first. */
export async function lastOfOperation(
  http: HttpClient,
  operation: { readonly service: string; readonly name: string },
  before: UnixNanos,
  signal?: AbortSignal,
): Promise<SameOperation[]> {
  const request: SearchTracesRequestJson = {
    range: timeRangeJson({ start: unixNanos(before - LOOK_BACK_NANOS), end: before }),
    query: `{ resource.service.name = ${JSON.stringify(operation.service)} && name = ${JSON.stringify(operation.name)} }`,
    spansPerSpanset: 1,
    limit: TRACES,
  };
  const json = await http.call("TraceService/SearchTraces", request, signal);
  return readSearchTracesResponse(json).traces.flatMap(({ traceId, spansets }) =>
    spansets
      .flatMap((set) => set.spans)
      .slice(0, 1)
      .map(({ spanId, start, durationNanos }) => ({ traceId, spanId, start, durationNanos })),
  );
}
