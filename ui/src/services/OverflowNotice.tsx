import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { andOneOf } from "../api/filtered";
import { queryMetrics } from "../api/metrics";
import { BACKGROUND } from "../app/queries";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { grouped } from "../rows/grouped";
import { MINUTE } from "../time/units";
import { plainNamesOf } from "./serviceSpans";

/** Each limited kind of name, its metric, and the label that has the service. */
const LIMITS = [
  ["operations", "traces_spanmetrics_calls_total", "service"],
  ["versions", "traces_spanmetrics_versions_total", "service"],
  ["instances", "traces_spanmetrics_instance_log_duration_count", "service"],
  ["error patterns", "traces_spanmetrics_error_patterns_total", "service"],
  ["callees", "traces_service_graph_request_total", "client"],
];
const NAMED_MAX = 3;

/** Says which services reached a limit of span metrics in the range's last 15 minutes. */
export default function OverflowNotice({ service }: { readonly service?: string }) {
  const { http, range, listKey } = useSession();
  const names = service === undefined ? [] : plainNamesOf(service);
  const query = LIMITS.map(
    ([kind, metric, label]) =>
      `label_replace(group by (${label}, ${label}_namespace) (increase(${metric}{otel_metric_overflow="true"${andOneOf(label, names)}}[15m]) > 0), "limit", "${kind}", "", "")`,
  ).join(" or ");
  const { data } = useQuery({
    queryKey: ["overflow", service, ...listKey],
    queryFn: ({ signal }) =>
      queryMetrics(http, query, { start: range.end, stepNanos: MINUTE, steps: 1 }, signal),
    meta: BACKGROUND,
    placeholderData: keepPreviousData,
  });
  const found = (data?.labels ?? []).filter(
    (one) =>
      one.limit &&
      (service === undefined ||
        [one.client, one.service, `${one.service_namespace ?? ""}/${one.service}`].includes(
          service,
        )),
  );
  const parts = [...grouped(found, (one) => one.limit)].map(([kind, all]) => {
    const first = all.slice(0, NAMED_MAX).map((one) => one.service ?? one.client);
    return `${kind} of ${first.join(", ")}${all.length > NAMED_MAX ? ` and ${all.length - NAMED_MAX} more` : ""}`;
  });
  return (
    parts.length > 0 && (
      <Strip>
        Span metrics reached their limit for the {plainText(parts.join("; "))}. Further names count
        as (other), and anomaly detection does not monitor them. Remove IDs from the names, or give
        the server a larger heap.
      </Strip>
    )
  );
}
