import { useChange } from "../alerts/useAlertDocuments";
import { acknowledgeIncident, type Incident } from "../api/incidents";
import { useSession } from "../app/session";
import { GuardedButton } from "../controls/GuardedButton";
import { ErrorMessage } from "../controls/states";
import { useIncidentOwners } from "./useIncidentOwners";

/** Acknowledges an incident, or withdraws its acknowledgement. */
export function AcknowledgeButton({ incident }: { readonly incident: Incident }) {
  const { http } = useSession();
  const isAcknowledged = incident.acknowledgement?.principal !== undefined;
  const change = useChange<void>(() => acknowledgeIncident(http, incident.id, isAcknowledged));
  const { toAcknowledge } = useIncidentOwners(incident);
  return (
    <>
      <ErrorMessage error={change.error} />
      <GuardedButton needs="write" owner={toAcknowledge} onClick={() => change.mutate()}>
        {isAcknowledged ? "Withdraw acknowledgement" : "Acknowledge"}
      </GuardedButton>
    </>
  );
}
