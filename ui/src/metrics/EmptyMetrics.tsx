import { Link } from "@tanstack/react-router";
import { useSession } from "../app/session";
import { Message } from "../controls/states";
import { formatAge, formatDuration, formatWall } from "../time/format";
import { unixNanosOfMillis } from "../time/units";
import { useStatus } from "../traces/useTraceSearch";

/** Why there is no metric: none ever, expired, or none in this range. */
export function EmptyMetrics() {
  const { range, nowMillis } = useSession();
  const store = useStatus().data?.stores.metrics;
  if (store?.itemCount === 0) {
    return (
      <Message
        title="No data point has ever arrived"
        actions={
          <Link to="/send" className="accentText">
            Send your first data
          </Link>
        }
      >
        <p>
          Metrics come over OTLP, or from Prometheus by remote write. SDKs export them every 60
          seconds.
        </p>
      </Message>
    );
  }
  if (store && store.oldest > 0n && range.end <= store.oldest) {
    return (
      <Message title="This range has passed its retention time">
        <p>
          {store.retentionNanos > 0
            ? `Metrics are kept for ${formatDuration(store.retentionNanos)}. `
            : ""}
          The oldest point here is of {formatWall(store.oldest)}.
        </p>
      </Message>
    );
  }
  return (
    <Message title="No metric in this range">
      {store && store.newest > 0n && (
        <p>
          The newest point came {formatAge(Number(unixNanosOfMillis(nowMillis) - store.newest))}.
        </p>
      )}
    </Message>
  );
}
