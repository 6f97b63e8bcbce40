import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { included } from "../api/completeness";
import { querySpanSeries, type SpanSeries } from "../api/spanSeries";
import { useSession } from "../app/session";
import { countedVersions } from "../traces/countedVersions";
import { deploysOf, VERSIONS_QUERY } from "../traces/deploys";
import { heatStep } from "../traces/heat";
import { serviceFiguresQuery } from "./useServiceFigures";

/**
 * The number of spans up to which versions are read from the spans. Span metrics cost the same at any volume, but lag
 * behind and omit late spans.
 */
const SCANNED_SPANS_MAX = 2_000_000;

/** The deploys in the session's range, and the versions that each service ran last. */
export function useVersions() {
  const session = useSession();
  const queries = useQueryClient();
  const { http, range, listKey } = session;
  return useQuery({
    queryKey: ["versions", ...listKey],
    queryFn: async ({ signal }) => {
      const { spanCount, services } = await included(
        signal,
        queries.fetchQuery(serviceFiguresQuery(session)),
      );
      const stepNanos = heatStep(range);
      const qualified = new Set(
        services.map(({ name }) => name).filter((name) => name.includes("/")),
      );
      const query =
        qualified.size > 0
          ? VERSIONS_QUERY.replace(") > 0", ", resource.service.namespace) > 0")
          : VERSIONS_QUERY;
      const counted =
        spanCount > SCANNED_SPANS_MAX ? await countedVersions(http, range, signal) : [];
      // Span metrics may be disabled.
      const found =
        counted.length > 0
          ? counted
          : (await querySpanSeries(http, { range, query, stepNanos }, signal)).series;
      const series = found.map((one) => {
        const [service, version, namespace] = one.labels;
        const text = `${one.labels.length > 2 && namespace.type === "str" ? namespace.text : ""}/${service.text}`;
        return qualified.has(text) ? { ...one, labels: [{ ...service, text }, version] } : one;
      });
      return { deploys: deploysOf(series, stepNanos), current: currentVersions(series) };
    },
    structuralSharing: false,
    placeholderData: keepPreviousData,
  });
}

/** The versions in each service's last step with spans: several during a rollout. */
export function currentVersions(series: readonly SpanSeries[]): Map<string, string[]> {
  const latest = new Map<string, { time: bigint; versions: string[] }>();
  for (const { labels, times } of series) {
    const [service, version] = labels.map((one) => one.text);
    const [time = 0n, known] = [times.at(-1), latest.get(service)];
    if (known === undefined || time > known.time) {
      latest.set(service, { time, versions: [version] });
    } else if (time === known.time) {
      known.versions.push(version);
    }
  }
  return new Map([...latest].map(([service, { versions }]) => [service, versions.sort()]));
}
