import { BellOff } from "lucide-react";
import { useState } from "react";
import { saveAlertDocument, deleteAlertDocument, silenceOf } from "../api/alerting";
import type { Incident } from "../api/incidents";
import { useAlertDocuments, useChange } from "../alerts/useAlertDocuments";
import { useSession } from "../app/session";
import { useOwner } from "../app/useOwner";
import { OwnerField } from "../controls/Owner";
import { ErrorMessage } from "../controls/states";
import { Popover } from "../controls/Popover";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { DAY, HOUR, unixNanosOfMillis } from "../time/units";
import { useIncidentOwners } from "./useIncidentOwners";
import css from "./incidents.module.css";

const LENGTHS = [
  ["1 hour", HOUR],
  ["4 hours", 4 * HOUR],
  ["1 day", DAY],
  ["1 week", 7 * DAY],
] as const;
/** The `alertname` of incidents from anomaly detection, as silences and receivers see it. */
const LEARNED_NAME = "Incident";

/** Creates or expires a silence for an incident and others with the same labels. */
export function SilenceMenu({
  incident,
  service,
}: {
  readonly incident: Incident;
  readonly service: string;
}) {
  const { http } = useSession();
  const [isOpen, setOpen] = useState(false);
  const { team, toAcknowledge } = useIncidentOwners(incident);
  const owner = useOwner("write", { services: team ? [] : [service], stored: team });
  // A silence for one of the affected services would not cover the others.
  const isOfService = (incident.origin?.kind ?? "service") === "service";
  const change = useChange(async (nanos: number) => {
    const { rule } = incident;
    const labels: Readonly<Record<string, string>> = rule
      ? { ...rule.labels, alertname: rule.name }
      : { alertname: LEARNED_NAME, ...(isOfService ? { service } : { incident_id: incident.id }) };
    await saveAlertDocument(http, "alert-silence", {
      ...owner.member,
      ...silenceOf(
        rule?.name ?? (isOfService ? service || "All incidents" : `Incident ${incident.id}`),
        labels,
        unixNanosOfMillis(Date.now()),
        nanos,
      ),
    });
    setOpen(false);
  });
  if (incident.silence !== "") {
    return <ExpireButton name={incident.silence} />;
  }
  return (
    <Popover
      label="Silence"
      className={css.menu}
      align="end"
      open={isOpen}
      setOpen={setOpen}
      renderTrigger={(button) => (
        <GuardedButton {...button} needs="write" owner={toAcknowledge}>
          <BellOff size={13} aria-hidden="true" />
          Silence
        </GuardedButton>
      )}
    >
      <p>
        Mute notifications about{" "}
        {incident.rule
          ? "this alert"
          : !isOfService
            ? "this incident"
            : service === ""
              ? "all detected incidents"
              : `incidents that start in ${plainText(service)}`}{" "}
        for
      </p>
      {!team && <OwnerField owner={owner} />}
      {LENGTHS.map(([name, nanos]) => (
        <button
          key={name}
          type="button"
          disabled={change.isPending}
          onClick={() => change.mutate(nanos)}
        >
          {name}
        </button>
      ))}
      <ErrorMessage error={change.error} />
    </Popover>
  );
}

function ExpireButton({ name }: { readonly name: string }) {
  const { http } = useSession();
  const silences = useAlertDocuments("alert-silence");
  const info = silences.data?.find((one) => one.info.key.name === name)?.info;
  const expire = useChange(async () => info && deleteAlertDocument(http, info));
  return (
    <>
      <ErrorMessage error={expire.error ?? silences.error} />
      <GuardedButton
        needs="write"
        owner={info?.team ?? ""}
        disabled={!info || expire.isPending}
        onClick={() => expire.mutate(undefined)}
      >
        <BellOff size={13} aria-hidden="true" />
        Expire silence
      </GuardedButton>
    </>
  );
}
