import { expect, test } from "vitest";
import { titleOf } from "./panelTitle";

test.each([
  ["lines", "promql", "sum by (job) (rate(orders_total[5m]))", "orders_total per second by job"],
  ["lines", "promql", "histogram_quantile(0.99, sum(rate(a_seconds[5m])))", "p99 of a_seconds"],
  ["heatmap", "promql", "sum(rate(a_seconds[$__interval] smoothed))", "a_seconds"],
  ["heatmap", "promql", "sum(rate(a_seconds[step()] smoothed))", "a_seconds"],
  ["stat", "promql", 'queue_size{job="$job"}', 'queue_size: job="$job"'],
  ["lines", "promql", "rate(a_total[5m]) / rate(b[5m])", "rate(a_total[5m]) / rate(b[5m])"],
  ["lines", "promql", " ", "Lines"],
  ["lines", "traceql", "{} | rate() by (name)", "Spans per second by name"],
  ["lines", "traceql", "{} | rate() with (extrapolate=true)", "Spans per second"],
  ["lines", "traceql", "{ span:parentID = nil } | rate()", "Traces per second"],
  ["lines", "traceql", "{} | quantile_over_time(duration, 0.5, 0.99)", "Span duration percentiles"],
  [
    "heatmap",
    "traceql",
    "{ status = error && span:parentID = nil } | histogram_over_time(traceDuration)",
    "Trace duration: status = error",
  ],
  ["lines", "traceql", "{} | max_over_time(span.size)", "{} | max_over_time(span.size)"],
  ["traces", "traceql", "{}", "Traces"],
  ["logs", "search", "service:ledger", "Log records: service:ledger"],
  ["text", "promql", "", ""],
] as const)("untitled %s of the %s query %s is called %s", (show, language, text, title) => {
  const queries = [{ language, text }];
  expect(titleOf({ title: "", show, queries })).toBe(title);
  expect(titleOf({ title: "Mine", show, queries })).toBe("Mine");
});
