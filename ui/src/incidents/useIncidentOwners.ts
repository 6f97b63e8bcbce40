import type { Incident } from "../api/incidents";
import { useIdentity } from "../api/identity";
import { isScoped } from "../api/scope";
import { useSession } from "../app/session";
import { useServiceAccess } from "../app/useOwner";

/** The `owner` of the buttons that acknowledge an incident, and of those that give feedback on it. */
export function useIncidentOwners(incident: Incident) {
  const { missingOwner } = useServiceAccess();
  const isMember = isScoped(useIdentity(), "write", useSession().http.tenant);
  const { rule, findings } = incident;
  const team = isMember ? rule?.labels.heliograph_team : undefined;
  const services = rule
    ? [rule.labels.service ?? ""]
    : [...incident.services, ...findings.map((one) => one.service)];
  const ofAll = team ?? missingOwner(services);
  const hasOwn = !team && services.some((one) => missingOwner([one]) === undefined);
  return { team, toAcknowledge: hasOwn ? undefined : ofAll, toLabel: incident.shared ? "" : ofAll };
}
