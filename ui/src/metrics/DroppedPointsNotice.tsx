import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { getStatus, isDroppingPoints } from "../api/status";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { formatCount } from "../time/format";
import { unixNanosOfMillis } from "../time/units";

const REFRESH_MILLIS = 30_000;

/** Warns that results may lack series, while the tenant loses points at a series limit. */
export function DroppedPointsNotice({ shared }: { readonly shared: SharedSearch }) {
  const { http } = useSession();
  const result = useQuery({
    queryKey: ["status", http.tenant],
    queryFn: ({ signal }) => getStatus(http, signal),
    refetchInterval: REFRESH_MILLIS,
  });
  if (!result.data || !isDroppingPoints(result.data, unixNanosOfMillis(result.dataUpdatedAt))) {
    return null;
  }
  const dropping = result.data.stores.metrics.limitedMetrics.filter(
    (one) => one.refusedPointCount > 0,
  );
  const names = dropping
    .slice(0, 3)
    .map((one) => plainText(one.name) || "other metrics")
    .join(", ");
  const points = dropping.reduce((sum, one) => sum + one.refusedPointCount, 0);
  return (
    <Strip>
      Series limit reached: {formatCount(points)} points of new series were dropped since the server
      started, mostly of {names}. Results may lack these series.{" "}
      <Link to="/settings/$section" params={{ section: "storage" }} search={shared}>
        Affected metrics
      </Link>
    </Strip>
  );
}
