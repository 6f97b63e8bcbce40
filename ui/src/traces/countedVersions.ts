import type { HttpClient } from "../api/http";
import { queryMetrics } from "../api/metrics";
import { gridEnd, gridOf, valuesOf, type TimeGrid } from "../api/queried";
import type { SpanSeries } from "../api/spanSeries";
import type { ResolvedRange } from "../time/range";
import { SECOND, unixNanos } from "../time/units";
import { heatStep } from "./heat";
import { andOneOf } from "../api/filtered";
import { report } from "../api/completeness";
import { readStatistics } from "../api/statistics";

const SPAN_METRICS_STEP = 10 * SECOND;
const OVERFLOW = "(other)";
const OVERFLOW_WARNING =
  "Some deploys are not shown, because span metrics reached their limit of versions. A larger heap raises it.";

/**
 * The result of `VERSIONS_QUERY`, from span metrics. Without `services`, that of all. The steps of 600 services would
 * take megabytes, so a service that ran only one version then has a single step.
 */
export async function countedVersions(
  http: HttpClient,
  range: ResolvedRange,
  signal?: AbortSignal,
  services: readonly string[] = [],
): Promise<SpanSeries[]> {
  const grid = gridOf(range, Math.max(SPAN_METRICS_STEP, heatStep(range)));
  if (services.length > 0) {
    return countedIn(http, grid, services, signal);
  }
  const whole = { start: gridEnd(grid), stepNanos: grid.steps * grid.stepNanos, steps: 1 };
  const all = await countedIn(http, whole, [], signal);
  const names = all.map((one) => one.labels[0].text);
  const deployed = new Set(names.filter((name, index) => names.indexOf(name) < index));
  return [
    ...all.filter((one) => !deployed.has(one.labels[0].text)),
    ...(deployed.size > 0 ? await countedIn(http, grid, [...deployed], signal) : []),
  ];
}

async function countedIn(
  http: HttpClient,
  grid: TimeGrid,
  services: readonly string[],
  signal?: AbortSignal,
): Promise<SpanSeries[]> {
  const query = `sum by (service, service_version, service_namespace) (increase(traces_spanmetrics_versions_total{service_version!=""${andOneOf("service", services)}}[${grid.stepNanos / SECOND}s]))`;
  const frame = await queryMetrics(http, query, grid, signal);
  if (frame.labels.some((labels) => labels.service_version === OVERFLOW)) {
    report(signal, [readStatistics({ complete: true, warnings: [OVERFLOW_WARNING] })]);
  }
  return frame.labels.flatMap((labels, series) => {
    if (labels.service_version === OVERFLOW) {
      return [];
    }
    const steps = [...valuesOf(frame, series).entries()].filter(([, count]) => count > 0);
    return {
      labels: [
        "service",
        "service_version",
        ...(labels.service_namespace ? ["service_namespace"] : []),
      ].map((key) => ({ key, type: "str", text: labels[key] ?? "" })),
      times: steps.map(([step]) => unixNanos(grid.start + BigInt(step) * BigInt(grid.stepNanos))),
      values: steps.map(([, count]) => count),
      exemplars: [],
    };
  });
}
