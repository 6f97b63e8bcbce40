import { type RequestSpans, serviceCondition } from "../services/serviceSpans";
import type { RuleQuery } from "./ruleDraft";

const labelsOf = (service: string) => (service.includes(",") ? "" : `service=${service}`);

/**
 * Queries for the errors, duration and rate of a service or one of its operations, in that order.
 *
 * @param requests the spans that are the service's requests; by default, server and consumer spans
 */
export function operationQueries(
  service: string,
  operation = "",
  requests?: RequestSpans,
): readonly RuleQuery[] {
  if (operation === "" && requests?.requestsAreRoots) {
    return runQueries(service, serviceCondition(service, requests));
  }
  const own = [
    `service=${JSON.stringify(service)}`,
    ...(operation === "" ? requestMatchers(requests) : [`span_name=${JSON.stringify(operation)}`]),
  ].join(",");
  const calls = (labels: string) => `sum(rate(traces_spanmetrics_calls_total{${labels}}[5m]))`;
  const name = operation || service;
  const labels = labelsOf(service);
  return [
    {
      name: `Errors of ${name}`,
      summary: "{{ $value | humanizePercentage }} of calls fail",
      labels,
      language: "promql",
      text: `(${calls(`${own},status_code="STATUS_CODE_ERROR"`)} or vector(0)) / ${calls(own)}`,
    },
    {
      name: `p99 of ${name}`,
      summary: "p99 latency is {{ $value | humanizeDuration }}",
      labels,
      language: "promql",
      text: `histogram_quantile(0.99, sum by (le) (rate(traces_spanmetrics_latency_bucket{${own}}[5m])))`,
    },
    {
      name: `Calls of ${name}`,
      summary: "{{ $value | humanize }} calls per second",
      labels,
      language: "promql",
      text: `${calls(own)} or vector(0)`,
    },
  ];
}

/** A rule outlives the range of the page, so it includes the usual kinds that did not occur there. */
function requestMatchers(requests: RequestSpans | undefined): string[] {
  const seen = requests?.requestKinds ?? [];
  const kinds = requests?.isJob ? seen : [...new Set(["server", "consumer", ...seen])];
  const hasSteps = seen.some((kind) => kind !== "server" && kind !== "consumer");
  const names = (hasSteps ? (requests?.requestOperations ?? []) : []).map((name) =>
    name.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&"),
  );
  return [
    `span_kind=~"SPAN_KIND_(${kinds.join("|").toUpperCase()})"`,
    'span_role!="nested"',
    ...(names.length > 0 ? [`span_name=~${JSON.stringify(names.join("|"))}`] : []),
  ];
}

/** Span metrics cannot tell a job's runs from their steps, so these queries read spans. */
function runQueries(service: string, runs: string): readonly RuleQuery[] {
  const shared = { language: "traceql", labels: labelsOf(service) } as const;
  return [
    {
      ...shared,
      name: `Failed runs of ${service}`,
      summary: "{{ $value | humanize }} runs failed",
      text: `{ ${runs} && status = error } | count_over_time()`,
      limit: "0",
    },
    {
      ...shared,
      name: `Longest run of ${service}`,
      summary: "A run took {{ $value | humanizeDuration }}",
      text: `{ ${runs} } | max_over_time(duration)`,
    },
    { ...shared, name: `Runs of ${service}`, text: `{ ${runs} } | count_over_time()` },
  ];
}
