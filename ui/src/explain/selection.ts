import type { TraceSummary } from "../api/traces";
import { quoteIfNeeded } from "../query/syntax";
import { quoted, spanCondition } from "../query/traceql";
import type { ResolvedRange } from "../time/range";
import { unixNanos } from "../time/units";

interface Items {
  readonly range: ResolvedRange;
  /** A TraceQL query for spans, or a query of the log search. */
  readonly query: string;
}

/** The subset to explain, and the whole set that contains it. */
export interface Selection {
  readonly items: "spans" | "log records";
  readonly part: Items;
  readonly whole: Items;
  /** Keys that define the selection and would trivially explain it. */
  readonly apart: readonly string[];
  /** The service whose spans are compared, where that is not all there is to compare. */
  readonly service?: string;
}

const TRACES_MAX = 200;
const SERVICES_MAX = 6;

/**
 * Root spans do not show what happens inside a trace, so each service's spans in the selected traces are compared with
 * that service's other spans. Services that occur often, fail or take long come first.
 *
 * @param apart keys that define the selection: slow traces trivially have slow spans
 */
export function servicesOf(
  traces: readonly TraceSummary[],
  range: ResolvedRange,
  apart: readonly string[],
): Selection[] {
  const marked = traces.slice(0, TRACES_MAX);
  const scores = new Map<string, number>();
  for (const { services, durationNanos, rootService } of marked) {
    for (const one of services.filter(({ service }) => service !== rootService)) {
      const score =
        1 + Math.sign(one.errorCount) + one.criticalPathNanos / Math.max(1, durationNanos);
      scores.set(one.service, (scores.get(one.service) ?? 0) + score);
    }
  }
  const ids = marked.map((one) => `trace:id = ${quoted(one.traceId)}`).join(" || ");
  const start = marked.reduce((least, one) => (one.start < least ? one.start : least), range.end);
  const end = marked.reduce(
    (most, one) =>
      one.start + BigInt(one.durationNanos) > most ? one.start + BigInt(one.durationNanos) : most,
    0n,
  );
  return [...scores]
    .sort((a, b) => b[1] - a[1])
    .slice(0, SERVICES_MAX)
    .map(([service]) => {
      const own = spanCondition(`service:${quoteIfNeeded(service)}`, "short");
      return {
        items: "spans",
        service,
        apart: ["service", "service.name", ...apart],
        part: { range: { start, end: unixNanos(end + 1n) }, query: `{ ${own} && (${ids}) }` },
        whole: { range, query: `{ ${own} }` },
      };
    });
}
