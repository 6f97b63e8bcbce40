import { DB_STATUS, HTTP_STATUS, RPC_STATUS } from "../api/generated/conventions";
import type { TracesSearch } from "../app/search";
import type { TraceOrder, TraceSummary } from "../api/traces";
import type { FilterJson } from "../api/generated/heliograph/v1/common_pb";
import { servicesOf, type Selection } from "../explain/selection";
import { narrowed, spanCondition } from "../query/traceql";
import {
  chosenValues,
  serverQuery,
  spansOf,
  withToggledValue,
  type TraceQuery,
} from "../query/traceQuery";
import type { ResolvedRange } from "../time/range";
import { boxCondition, readBox, type Box } from "./box";
import { heatStep, measureOf, wholeSteps } from "./heat";
import type { ValueAxis } from "./plotScale";

export type PlotKind = "heatmap" | "rate" | "percentiles" | "table";
export type ListKind = "traces" | "groups" | "patterns";

const ROOTS = "span:parentID = nil";

/** The state of the trace search page, read from its URL. */
export interface TraceView {
  readonly query: TraceQuery;
  readonly order: TraceOrder;
  readonly plot: PlotKind;
  readonly axis: ValueAxis;
  /** Whether the plot has root spans only. */
  readonly rootsOnly: boolean;
  readonly list: ListKind;
  readonly by: string;
  readonly box: Box | undefined;
  readonly group: string;
  /** The subject of the explanation: the selection, or failed spans. */
  readonly explaining: "marked" | "errors" | undefined;
}

export function viewOf(search: TracesSearch): TraceView {
  const query: TraceQuery = { language: search.lang ?? "filter", text: search.q ?? "" };
  return {
    query,
    order: search.sort === "-duration" ? "duration" : "newest",
    plot: search.plot ?? "heatmap",
    axis: search.axis ?? "log",
    // A namespace or team that only others call has no root spans.
    rootsOnly:
      search.spans === undefined
        ? !(query.text || search.ns || search.team)
        : search.spans === "roots",
    list: search.view ?? "traces",
    by: search.by ?? "service",
    box: readBox(search.box),
    group: search.group ?? "",
    explaining: search.explain === "on" ? "marked" : search.explain,
  };
}

/**
 * The range of the page's plot, facets, lists and explanations. The server extends the plot's query
 * to whole steps, so all of them must use whole steps to count the same spans.
 */
export function countedRange(range: ResolvedRange): ResolvedRange {
  const whole = wholeSteps(range);
  // The extended range may need longer steps.
  return heatStep(whole) === heatStep(range) ? whole : countedRange(whole);
}

/** Spans as TraceQL, and when they start. */
export interface Spans {
  readonly range: ResolvedRange;
  readonly query: string;
  /** Whether they represent their traces. */
  readonly areRoots?: boolean;
}

/** The spans that the plot shows. */
export function plotted(view: TraceView, range: ResolvedRange): Spans {
  const spans = spansOf(view.query);
  return view.rootsOnly
    ? { range, query: narrowed(spans, ROOTS), areRoots: true }
    : { range, query: spans };
}

/** The spans that the lists are about: those in the box, or all of the plot. */
export function listed(view: TraceView, range: ResolvedRange): Spans {
  const { query } = plotted(view, range);
  const condition = view.box ? boxCondition(view.box, measureOf(query, view.rootsOnly)) : "";
  return {
    range: view.box ? { start: view.box.start, end: view.box.end } : range,
    query: condition === "" ? query : narrowed(query, condition),
  };
}

/** The request for the list of traces. */
export interface ListRequest {
  readonly range: ResolvedRange;
  readonly filter: FilterJson | undefined;
  readonly query: string;
}

export function listRequest(view: TraceView, range: ResolvedRange): ListRequest {
  return view.box
    ? { ...listed(view, range), filter: undefined }
    : { range, ...serverQuery(view.query) };
}

/**
 * The selections to explain: a group against the other groups, or the box against the rest of the plot.
 *
 * @param traces the loaded traces in the box
 */
export function selectionsOf(
  view: TraceView,
  range: ResolvedRange,
  traces: readonly TraceSummary[],
): Selection[] {
  if (view.explaining === "errors") {
    return failuresOf(view.query, range, traces);
  }
  if (view.list === "groups" && view.group !== "") {
    const whole = listed(view, range);
    const part = {
      range: whole.range,
      query: narrowed(whole.query, spanCondition(view.group, "short")),
    };
    return [
      {
        items: "spans",
        part,
        whole,
        apart:
          view.by === "service"
            ? ["service", "service.name"]
            : [view.by.replace(/^(?:resource|scope|span|event|link)\./, "")],
      },
    ];
  }
  if (view.box === undefined) {
    return [];
  }
  const { query } = plotted(view, range);
  const apart = view.box.durations ? ["duration", "trace_duration"] : [];
  const marked: Selection = {
    items: "spans",
    part: listed(view, range),
    whole: { range, query },
    apart,
  };
  return view.rootsOnly ? [marked, ...servicesOf(traces, range, apart)] : [marked];
}

/** Whether a query selects failed spans. */
export function selectsErrors(query: TraceQuery): boolean {
  return chosenValues(query, "status", ["error"]).includes("error");
}

/** The same query, restricted to failed spans. */
export function withErrors(query: TraceQuery): TraceQuery {
  return selectsErrors(query) ? query : withToggledValue(query, "status", "error");
}

/** Keys that failures have by definition, which would trivially explain them. */
const OF_FAILURES = [
  "status",
  "status_message",
  "event_name",
  "error",
  "error.type",
  "error.message",
  "exception.type",
  "exception.message",
  "exception.stacktrace",
  "exception.escaped",
  "otel.status_code",
  "otel.status_description",
  ...HTTP_STATUS,
  ...RPC_STATUS,
  ...DB_STATUS,
];

/** Failures against all other spans that the query matches without its status condition. */
function failuresOf(
  query: TraceQuery,
  range: ResolvedRange,
  traces: readonly TraceSummary[],
): Selection[] {
  const whole = spansOf(selectsErrors(query) ? withToggledValue(query, "status", "error") : query);
  const failed: Selection = {
    items: "spans",
    part: { range, query: narrowed(whole, "status = error") },
    whole: { range, query: whole },
    apart: OF_FAILURES,
  };
  return [failed, ...servicesOf(traces, range, OF_FAILURES)];
}
