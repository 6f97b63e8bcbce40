import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { Incident } from "../api/incidents";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import css from "./incidents.module.css";

const SHOWN = 12;

interface AffectedServicesProps {
  readonly incident: Incident;
  readonly shared: SharedSearch;
}

/** The heading of the impact, and a link to each service, also to those without an anomaly of their own. */
export function AffectedServices({ incident: { id, services }, shared }: AffectedServicesProps) {
  const [isExpanded, setExpanded] = useState(false);
  if (services.length <= 1) {
    return (
      <h2>
        Impact <span className="text3 cut">{plainText(services[0] ?? "all services")}</span>
      </h2>
    );
  }
  const shown = isExpanded ? services.toSorted() : services.slice(0, SHOWN);
  return (
    <>
      <h2>
        Impact <span className="text3">{services.length} services</span>
        <span className="grow" />
        <Link to="/map" search={{ ...shared, incident: id }} className="accentText">
          Show on the map
        </Link>
      </h2>
      <div className={css.services}>
        {shown.map((service) => (
          <Link
            key={service}
            to="/services/$service"
            params={{ service }}
            search={shared}
            className="cut"
          >
            {plainText(service)}
          </Link>
        ))}
        {shown.length < services.length && (
          <button type="button" className="accentText" onClick={() => setExpanded(true)}>
            and {services.length - shown.length} more
          </button>
        )}
      </div>
    </>
  );
}
