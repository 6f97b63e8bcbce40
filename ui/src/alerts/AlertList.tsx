import { Link } from "@tanstack/react-router";
import { BellOff } from "lucide-react";
import type { Incident } from "../api/incidents";
import type { SharedSearch } from "../app/search";
import controls from "../controls/controls.module.css";
import { plainText } from "../controls/plainText";
import { formatAge } from "../time/format";
import { nanosBetween, unixNanosOfMillis } from "../time/units";
import { groupTitle, since, summaryOf, type PlacedRule } from "./board";
import { RuleState } from "./RuleState";
import { servicesOfIncident, servicesOfRule, type AlertGroup, type AlertRow } from "./rows";
import css from "./alerts.module.css";

interface AlertListProps {
  readonly groups: readonly AlertGroup[];
  readonly shared: SharedSearch;
  /** The row with the keyboard cursor. */
  readonly active: AlertRow | undefined;
  /** The rule that is open beside the list. */
  readonly chosen: string | undefined;
  readonly choose: (rule: PlacedRule) => void;
  readonly nowMillis: number;
}

/** Incidents, which have pages of their own, and rules, which open beside them. */
export function AlertList({ groups, shared, active, chosen, choose, nowMillis }: AlertListProps) {
  return (
    <section className={css.list} aria-label="Alerts">
      <div className={css.head}>
        <span>State</span>
        <span>Alert</span>
        <span>Severity</span>
        <span>Service</span>
        <span className="number">Since</span>
        <span>Source</span>
      </div>
      <div className={css.rules} tabIndex={0} role="region" aria-label="List of alerts">
        {groups.map(({ title, rows }) => (
          <section key={title} aria-label={title}>
            <h2 className={controls.groupHead}>
              {title} <span className={controls.count}>{rows.length}</span>
            </h2>
            {rows.map((row) =>
              row.kind === "incident" ? (
                <IncidentLine
                  key={row.incident.id}
                  incident={row.incident}
                  shared={shared}
                  isActive={row === active}
                  nowMillis={nowMillis}
                />
              ) : (
                <RuleLine
                  key={row.placed.key}
                  placed={row.placed}
                  isChosen={row.placed.key === chosen}
                  choose={choose}
                  nowMillis={nowMillis}
                />
              ),
            )}
          </section>
        ))}
      </div>
    </section>
  );
}

function IncidentLine({
  incident,
  shared,
  isActive,
  nowMillis,
}: {
  readonly incident: Incident;
  readonly shared: SharedSearch;
  readonly isActive: boolean;
  readonly nowMillis: number;
}) {
  const { id, summary, start, end, closed, severity, rule, label, silence } = incident;
  const isOpen = end === 0n;
  const state = isOpen ? "open" : closed === 0n ? "recovered" : "resolved";
  return (
    <Link
      to="/incidents/$id"
      params={{ id }}
      search={shared}
      className={css.rule}
      data-state={isOpen && silence === "" ? "firing" : undefined}
      data-active={isActive || undefined}
      title={plainText(summary)}
    >
      {silence !== "" ? (
        <span className="text2">
          <BellOff size={12} aria-hidden="true" /> silenced
        </span>
      ) : (
        <span className={isOpen ? "errorText" : "text2"}>
          <i className={`${controls.dot} ${isOpen ? controls.dotError : controls.dotHollow}`} />{" "}
          {label && label.source !== "rule" ? label.verdict : state}
        </span>
      )}
      <span className="cut medium">{plainText(summary)}</span>
      <span className="text2 cut">{plainText(severity)}</span>
      <span className="text2 cut">{plainText(servicesOfIncident(incident).join(", "))}</span>
      <span className="number text3">
        {formatAge(nanosBetween(start, unixNanosOfMillis(nowMillis)))}
      </span>
      <span className="text3 cut">{rule ? plainText(rule.name) : "anomaly detection"}</span>
    </Link>
  );
}

function RuleLine({
  placed,
  isChosen,
  choose,
  nowMillis,
}: {
  readonly placed: PlacedRule;
  readonly isChosen: boolean;
  readonly choose: (rule: PlacedRule) => void;
  readonly nowMillis: number;
}) {
  const { rule, group } = placed;
  const start = since(rule);
  return (
    <button
      type="button"
      className={css.rule}
      data-state={rule.state}
      aria-pressed={isChosen}
      onClick={() => choose(placed)}
    >
      <RuleState rule={rule} />
      <span className="cut">
        <b className="medium">{plainText(rule.name)}</b>{" "}
        <span className="text3">{plainText(summaryOf(rule))}</span>
      </span>
      <span className="text2 cut">{plainText(rule.labels.severity ?? "")}</span>
      <span className="text2 cut">{plainText(servicesOfRule(rule).join(", "))}</span>
      <span className="number text3">
        {Number.isFinite(start) && formatAge((nowMillis - start) * 1e6)}
      </span>
      <span className="text3 cut">{plainText(groupTitle(group))}</span>
    </button>
  );
}
