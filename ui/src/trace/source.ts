import { createContext, useContext } from "react";
import type { ResourceSpansJson } from "../api/generated/opentelemetry/proto/trace/v1/trace_pb";
import { findSpans, type AttributeMatch } from "../api/findSpans";
import type { HttpClient } from "../api/http";
import { getSpans, readResourceSpans, type SpanDetails } from "../api/spans";
import { unixNanos } from "../time/units";
import { callWorker } from "./loadTrace";
import type { Skeleton } from "./skeleton";

/** The source of a trace's span details. */
export interface TraceSource {
  /** Tells sources apart in the keys of queries. */
  readonly key: string;
  /** The server that knows more about the trace; undefined for one from a file. */
  readonly http: HttpClient | undefined;
  /** IDs of spans with an attribute. */
  readonly find: (
    trace: Skeleton,
    wanted: AttributeMatch,
    signal?: AbortSignal,
  ) => Promise<string[]>;
  readonly spans: (
    traceId: string,
    spanIds: readonly string[],
    signal?: AbortSignal,
  ) => Promise<SpanDetails[]>;
}

export function serverSource(http: HttpClient): TraceSource {
  return {
    key: `tenant ${http.tenant}`,
    http,
    spans: (traceId, spanIds, signal) => getSpans(http, traceId, spanIds, signal),
    find: ({ traceId, start, duration }, wanted, signal) =>
      findSpans(
        http,
        traceId,
        wanted,
        { start, end: unixNanos(start + BigInt(Math.ceil(duration)) + 1n) },
        signal,
      ),
  };
}

async function fileSpans(traceId: string, spanIds: readonly string[]): Promise<SpanDetails[]> {
  const { resourceSpans } = await callWorker("spansFromFile", { traceId, spanIds });
  return readResourceSpans(resourceSpans as readonly ResourceSpansJson[]);
}

/** Spans of files that were opened in this page. */
export const fileSource: TraceSource = {
  key: "file",
  http: undefined,
  spans: fileSpans,
  find: async ({ traceId }, { key, value }) => {
    const spans = await fileSpans(traceId, []);
    return spans
      .filter((span) =>
        [...span.attributes, ...span.resource].some((one) => one.key === key && one.text === value),
      )
      .map((span) => span.spanId);
  },
};

export const SourceContext = createContext<TraceSource>(fileSource);

export function useSource(): TraceSource {
  return useContext(SourceContext);
}
