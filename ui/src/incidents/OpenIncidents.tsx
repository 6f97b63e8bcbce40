import { Link } from "@tanstack/react-router";
import { BellOff, CircleAlert, CircleCheck } from "lucide-react";
import type { Incident } from "../api/incidents";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import {
  acknowledgedText,
  partOf,
  SIGNAL_UNITS,
  signalText,
  symptomsOf,
  usualText,
} from "./findingText";
import { servicesOfIncident } from "../alerts/rows";
import { useOpenIncidents } from "../alerts/useIncidents";
import { formatQuantity } from "../series/quantity";
import { formatClock } from "../time/format";
import css from "./incidents.module.css";

const SHOWN = 5;
/** More symptoms would leave no room for the names of the operation and service. */
const SYMPTOMS_SHOWN = 2;

/**
 * One line per open incident, starting with its worst symptom. Renders nothing if there are
 * none.
 */
export function OpenIncidents({ shared }: { readonly shared: SharedSearch }) {
  const incidents = useOpenIncidents().data?.incidents ?? [];
  if (incidents.length === 0) {
    return null;
  }
  return (
    <section className={css.open} aria-label="Open incidents">
      {incidents.slice(0, SHOWN).map((incident) => (
        <OpenIncident key={incident.id} incident={incident} shared={shared} />
      ))}
      {incidents.length > SHOWN && (
        <Link to="/alerts" search={shared}>
          <span className="accentText">{incidents.length - SHOWN} more</span>
        </Link>
      )}
    </section>
  );
}

function OpenIncident({
  incident,
  shared,
}: {
  readonly incident: Incident;
  readonly shared: SharedSearch;
}) {
  const { id, summary, start, end, rule, silence, acknowledgedBy } = incident;
  const symptoms = symptomsOf(incident);
  const worst = symptoms.at(0);
  const others = servicesOfIncident(incident).filter((one) => one !== worst?.service);
  return (
    <Link
      to="/incidents/$id"
      params={{ id }}
      search={shared}
      title={plainText(summary)}
      data-silent={silence !== "" || undefined}
      data-recovered={end > 0n || undefined}
    >
      {end > 0n ? (
        <CircleCheck size={14} className="okText" aria-hidden="true" />
      ) : silence === "" ? (
        <CircleAlert size={14} className="errorText" aria-hidden="true" />
      ) : (
        <BellOff size={14} className="text3" aria-label="silenced" />
      )}
      {worst ? (
        <>
          <b className="cut">{plainText(partOf(worst) || worst.service) || "All services"}</b>
          <span className="text2 cut">{plainText(worst.service)}</span>
          {end === 0n &&
            symptoms.slice(0, SYMPTOMS_SHOWN).map((one) => (
              <span key={one.signal} className={one === worst ? css.seen : "cut"}>
                {signalText(one)} {partOf(one) !== partOf(worst) && `of ${plainText(partOf(one))} `}
                <b className="errorText">
                  {formatQuantity(one.seen, SIGNAL_UNITS[one.signal])}
                </b>{" "}
                <span className="text3">baseline {usualText(one)}</span>
              </span>
            ))}
          {end === 0n && symptoms.length > SYMPTOMS_SHOWN && (
            <span className="text3">and {symptoms.length - SYMPTOMS_SHOWN} more</span>
          )}
        </>
      ) : (
        <>
          <b className="cut">{plainText(rule?.name ?? summary)}</b>
          <span className="text2 cut">{plainText(rule?.annotations.summary ?? "")}</span>
        </>
      )}
      <span className="grow" />
      {worst && others.length > 0 && (
        <span className="text3 cut">also {plainText(others.join(", "))}</span>
      )}
      {acknowledgedBy !== undefined && (
        <span className="text2 cut">{acknowledgedText(acknowledgedBy)}</span>
      )}
      <span className="text2 number">
        {end > 0n ? `recovered at ${formatClock(end)}` : `since ${formatClock(start)}`}
      </span>
    </Link>
  );
}
