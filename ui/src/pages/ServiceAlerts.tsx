import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { BellOff, CircleAlert, CircleCheck } from "lucide-react";
import { boardOf, ownLabels } from "../alerts/board";
import { servicesOfIncident, servicesOfRule } from "../alerts/rows";
import { useOpenIncidents } from "../services/useOpenIncidents";
import { listIncidents } from "../api/incidents";
import { listRules } from "../api/prometheus";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { formatClock } from "../time/format";
import { unixNanosOfMillis } from "../time/units";
import css from "../services/services.module.css";

const REFRESH_MILLIS = 15_000;
const INCIDENTS_MAX = 100;
const SHOWN = 3;

interface Line {
  readonly key: string;
  readonly state: "open" | "firing" | "silenced" | "resolved";
  readonly text: string;
  readonly time: string;
  /** An incident's ID, or else the key of a rule. */
  readonly target: { readonly id: string } | { readonly rule: string };
}

const ICONS = { open: CircleAlert, firing: CircleAlert, silenced: BellOff, resolved: CircleCheck };

interface ServiceAlertsProps {
  readonly service: string;
  readonly shared: SharedSearch;
}

/** A service's open incidents and firing alerts, then its resolved incidents in the time range. */
export default function ServiceAlerts({ service, shared }: ServiceAlertsProps) {
  const { lines, emptyText } = useLines(service);
  return (
    <section className={css.alerts} aria-label="Incidents and alerts">
      {lines.length === 0 && <p className="text3">{emptyText}</p>}
      {lines.slice(0, SHOWN).map(({ key, state, text, time, target }) => {
        const Icon = ICONS[state];
        const tone = Icon === CircleAlert ? "errorText" : "text3";
        const content = (
          <>
            <Icon size={14} className={tone} aria-hidden="true" />
            <span className={tone}>{state}</span>
            <span className="cut medium" title={plainText(text)}>
              {plainText(text)}
            </span>
            <span className="text2 number">{time}</span>
          </>
        );
        return "id" in target ? (
          <Link key={key} to="/incidents/$id" params={target} search={shared} data-state={state}>
            {content}
          </Link>
        ) : (
          <Link key={key} to="/alerts" search={{ ...shared, ...target }} data-state={state}>
            {content}
          </Link>
        );
      })}
      {lines.length > SHOWN && (
        <Link to="/incidents" search={{ ...shared, service }} className="accentText">
          {lines.length - SHOWN} more
        </Link>
      )}
    </section>
  );
}

function useLines(service: string): { readonly lines: Line[]; readonly emptyText: string } {
  const { http, range, key } = useSession();
  const open = useOpenIncidents();
  const inRange = useQuery({
    queryKey: ["incidents", http.tenant, "in range", ...key],
    queryFn: ({ signal }) => listIncidents(http, range, INCIDENTS_MAX, signal),
    placeholderData: keepPreviousData,
  });
  const groups = useQuery({
    queryKey: ["rules", http.tenant],
    queryFn: ({ signal }) => listRules(http, signal),
    refetchInterval: REFRESH_MILLIS,
  });
  // The label job has the service's namespace as a prefix.
  const isOwn = (names: readonly string[]) =>
    names.some((name) => name === service || name.endsWith(`/${service}`));
  const current = (open.data?.incidents ?? []).filter((one) => isOwn(servicesOfIncident(one)));
  const resolved = (inRange.data?.incidents ?? []).filter(
    (one) => one.closed >= range.start && isOwn(servicesOfIncident(one)),
  );
  const firing = boardOf(groups.data ?? [])
    .filter(({ group, rule }) =>
      current.every((one) => one.rule?.name !== rule.name || one.rule.group !== group.name),
    )
    .flatMap(({ key: ruleKey, rule }) =>
      rule.alerts
        .filter(
          (one) => one.state === "firing" && isOwn(servicesOfRule({ ...rule, alerts: [one] })),
        )
        .map((one, index): Line => ({
          key: `${ruleKey} ${index}`,
          state: "firing",
          text: `${rule.name}: ${one.annotations.summary ?? ownLabels(one, rule)}`,
          time: one.activeMillis ? `since ${formatClock(unixNanosOfMillis(one.activeMillis))}` : "",
          target: { rule: ruleKey },
        })),
    );
  const lines = [
    ...current.map(({ id, title, start, silence, rule }): Line => ({
      key: id,
      state: silence !== "" ? "silenced" : rule ? "firing" : "open",
      text: title,
      time: `since ${formatClock(start)}`,
      target: { id },
    })),
    ...firing,
    ...resolved.map(({ id, title, start, closed }): Line => ({
      key: `${id} resolved`,
      state: "resolved",
      text: title,
      time: `${formatClock(start)} to ${formatClock(closed)}`,
      target: { id },
    })),
  ];
  const results = [open, inRange, groups];
  const emptyText = results.some((one) => one.isError)
    ? "Incidents and alerts are unavailable"
    : results.some((one) => one.isPending)
      ? ""
      : "No incidents or firing alerts";
  return { lines, emptyText };
}
