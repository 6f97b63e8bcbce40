import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { included } from "../api/completeness";
import { querySpanSeries, type SpanSeries } from "../api/spanSeries";
import { useSession } from "../app/session";
import { countedVersions } from "../traces/countedVersions";
import { deploysOf, VERSIONS_QUERY } from "../traces/deploys";
import { heatStep } from "../traces/heat";
import { serviceFiguresQuery } from "./serviceFiguresQuery";
import { plainNamesOf } from "./serviceSpans";
import { mayBeWide, serviceGroupsQuery } from "../app/useServiceGroups";

/**
 * The number of spans up to which versions are read from the spans. Span metrics cost the same at any volume, but lag
 * behind and omit late spans.
 */
const SCANNED_SPANS_MAX = 2_000_000;

/** The deploys in the session's range, and the versions that each service, or only one, ran last. */
export function useVersions(only?: string) {
  const session = useSession();
  const queries = useQueryClient();
  const { http, range, listKey } = session;
  return useQuery({
    queryKey: ["versions", only, ...listKey],
    queryFn: async ({ signal }) => {
      const groups = await included(signal, queries.fetchQuery(serviceGroupsQuery(session)));
      const isLarge =
        mayBeWide(groups, http.tenant) ||
        (await included(signal, queries.fetchQuery(serviceFiguresQuery(session, only)))).spanCount >
          SCANNED_SPANS_MAX;
      const stepNanos = heatStep(range);
      const qualified = new Set(groups.services.filter((name) => name.includes("/")));
      const names = only === undefined ? [] : plainNamesOf(only);
      const query = versionsQuery(names, qualified.size > 0);
      const counted = isLarge ? await countedVersions(http, range, signal, names) : [];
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
      const { listRollouts, withRollouts } = await import("./rollouts");
      const rollouts = await listRollouts(http, range, only, signal);
      return {
        deploys: withRollouts(deploysOf(series, stepNanos), rollouts, stepNanos),
        current: currentVersions(series),
      };
    },
    structuralSharing: false,
    placeholderData: keepPreviousData,
  });
}

function versionsQuery(names: readonly string[], byNamespace: boolean): string {
  const query = byNamespace
    ? VERSIONS_QUERY.replace(") > 0", ", resource.service.namespace) > 0")
    : VERSIONS_QUERY;
  const own = names.map((name) => `resource.service.name = ${JSON.stringify(name)}`).join(" || ");
  return own === "" ? query : `{ (${own}) &&${query.slice(1)}`;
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
