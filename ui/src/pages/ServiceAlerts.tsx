import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { BellOff, CircleAlert, CircleCheck } from "lucide-react";
import { useOpenIncidents } from "../services/useOpenIncidents";
import { listIncidents } from "../api/incidents";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { formatClock } from "../time/format";
import { namesakesOf } from "../services/serviceSpans";
import css from "../services/services.module.css";

const INCIDENTS_MAX = 100;
const SHOWN = 3;

interface ServiceAlertsProps {
  readonly service: string;
  readonly shared: SharedSearch;
}

/** A service's open incidents, including those of alerts, then its resolved ones in the time range. */
export default function ServiceAlerts({ service, shared }: ServiceAlertsProps) {
  const { http, range, key } = useSession();
  const open = useOpenIncidents(service);
  const inRange = useQuery({
    queryKey: ["incidents", http.tenant, "in range", service, ...key],
    queryFn: ({ signal }) => listIncidents(http, range, INCIDENTS_MAX, signal, service),
    placeholderData: keepPreviousData,
  });
  const resolved = (inRange.data?.incidents ?? []).filter((one) => one.closed >= range.start);
  const lines = [...(open.data?.incidents ?? []), ...resolved].filter(
    (one) => one.services.includes(service) || namesakesOf(service, one.services).length > 0,
  );
  const emptyText =
    open.isError || inRange.isError
      ? "Incidents and alerts are unavailable"
      : open.data && inRange.data && "No incidents or firing alerts";
  return (
    <section className={css.alerts} aria-label="Incidents and alerts">
      {lines.length === 0 && <p className="text3">{emptyText}</p>}
      {lines.slice(0, SHOWN).map(({ id, title, state, silence, start, end }) => {
        const Icon = state !== "ongoing" ? CircleCheck : silence ? BellOff : CircleAlert;
        const tone = Icon === CircleAlert ? "errorText" : "text3";
        const shown = Icon === BellOff ? "silenced" : state;
        return (
          <Link
            key={id + state}
            to="/incidents/$id"
            params={{ id }}
            search={shared}
            data-state={shown}
          >
            <Icon size={14} className={tone} aria-hidden="true" />
            <span className={tone}>{shown}</span>
            <span className="cut medium" title={plainText(title)}>
              {plainText(title)}
            </span>
            <span className="text2 number">
              {end > 0n
                ? `${formatClock(start)} to ${formatClock(end)}`
                : `since ${formatClock(start)}`}
            </span>
          </Link>
        );
      })}
      {lines.length > SHOWN && (
        <Link to="/incidents" search={{ ...shared, service }} className="accentText">
          {lines.length - SHOWN}
          {[open, inRange].some(({ data }) => data && data.total > data.incidents.length) &&
            "+"}{" "}
          more
        </Link>
      )}
    </section>
  );
}
