import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useIdentity } from "../api/identity";
import { isScoped } from "../api/scope";
import { getStatus, isDroppingPoints, type ServerStatus, type SignalName } from "../api/status";
import { useSession } from "../app/session";
import { formatAge, formatShort } from "../time/format";
import { unixNanosOfMillis } from "../time/units";
import type { Feed } from "./useIngestFeed";
import css from "./home.module.css";

const REFRESH_MILLIS = 2_000;
const SIGNALS: readonly {
  readonly signal: SignalName;
  readonly name: string;
  readonly items: string;
  readonly waiting: string;
}[] = [
  { signal: "traces", name: "Traces", items: "spans", waiting: "Waiting for the first span" },
  { signal: "logs", name: "Logs", items: "records", waiting: "Waiting for the first record" },
  {
    signal: "metrics",
    name: "Metrics",
    items: "points",
    waiting: "Waiting for the first export; SDKs send every 60 s",
  },
];

/** Polls the server status, so that the indicators turn green soon after the first item. */
export function useLiveStatus() {
  const { http } = useSession();
  return useQuery({
    queryKey: ["status", http.tenant],
    queryFn: ({ signal }) => getStatus(http, signal),
    refetchInterval: REFRESH_MILLIS,
  });
}

interface StatusLightsProps {
  readonly status: ServerStatus | undefined;
  /** When the status was fetched. */
  readonly fetchedMillis: number;
  readonly feed: Feed | undefined;
  /** A signal without items since this time is off. By default, any item counts. */
  readonly sinceMillis?: number;
}

/** One indicator per signal: off, amber if data was rejected, or green. */
export function StatusLights({ status, fetchedMillis, feed, sinceMillis = 0 }: StatusLightsProps) {
  // The counts include other teams' data, so they say nothing about a member's exporters.
  const isMember = isScoped(useIdentity(), "read", useSession().http.tenant);
  return (
    <div className={css.lamps}>
      {SIGNALS.map(({ signal, name, items, waiting }) => {
        const store = status?.stores[signal];
        const count = store?.itemCount ?? 0;
        const rejected =
          feed?.entries
            .filter((one) => one.signal === signal)
            .reduce((sum, one) => sum + one.rejected, 0) ?? 0;
        const isDropping =
          signal === "metrics" &&
          status !== undefined &&
          isDroppingPoints(status, unixNanosOfMillis(fetchedMillis));
        const isOn = count > 0 && (store?.newest ?? 0n) >= unixNanosOfMillis(sinceMillis);
        const state = store?.failure || isDropping || rejected > 0 ? "warn" : isOn ? "on" : "off";
        return (
          (state === "warn" || !isMember) && (
            <section key={signal} className={css.lamp} data-state={state}>
              <h2>
                <i aria-hidden="true" />
                {name}
                {isMember && " of all teams"}
              </h2>
              <p>
                {count > 0 ? `${formatShort(count)} ${items}` : waiting}
                {rejected > 0 && (
                  <span className="warnText">, {formatShort(rejected)} rejected</span>
                )}
              </p>
              <p className="text3">
                {store && store.newest > 0n
                  ? `newest ${formatAge(Math.max(0, Number(unixNanosOfMillis(fetchedMillis) - store.newest)))}`
                  : "listening"}
              </p>
              {store?.failure && <p className="errorText">{store.failure}</p>}
              {isDropping && <p className="warnText">Series limit reached: points are dropped</p>}
              {count > 0 && signal !== "metrics" && (
                <Link to={signal === "traces" ? "/traces" : "/logs"}>
                  {signal === "traces" ? "Open the newest traces" : "Open the newest logs"}
                </Link>
              )}
            </section>
          )
        );
      })}
    </div>
  );
}
