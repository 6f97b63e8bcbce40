import type { ResolvedRange } from "../time/range";
import type { SearchTracesRequestJson } from "./generated/heliograph/v1/trace_pb";
import { readSearchTracesResponse } from "./generated/readers/trace";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";

/** The maximum number of spans that a search returns. */
const FOUND_SPANS_MAX = 1_000;

export interface AttributeMatch {
  readonly key: string;
  /** As text; numbers and booleans are found by it too. */
  readonly value: string;
}

/** IDs of a trace's spans that have an attribute on any level, the first ones by start. */
export async function findSpans(
  http: HttpClient,
  traceId: string,
  wanted: AttributeMatch,
  range: ResolvedRange,
  signal?: AbortSignal,
): Promise<string[]> {
  const request: SearchTracesRequestJson = {
    range: timeRangeJson(range),
    query: `{ trace:id = "${traceId}" && (${conditionsOf(wanted).join(" || ")}) }`,
    spansPerSpanset: FOUND_SPANS_MAX,
    limit: 1,
  };
  const json = await http.call("TraceService/SearchTraces", request, signal);
  return readSearchTracesResponse(json).traces.flatMap((trace) =>
    trace.spansets.flatMap((set) => set.spans.map((span) => span.spanId)),
  );
}

/** TraceQL is typed, so a numeric-looking value is searched both as a string and as a number. */
function conditionsOf({ key, value }: AttributeMatch): string[] {
  const field = /^[\w./-]+$/.test(key) ? `.${key}` : `.${JSON.stringify(key)}`;
  const literals = [
    JSON.stringify(value),
    ...(/^(-?\d+(\.\d+)?|true|false)$/.test(value) ? [value] : []),
  ];
  return literals.map((literal) => `${field} = ${literal}`);
}
