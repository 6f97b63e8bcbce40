import { BellOff } from "lucide-react";
import { useState } from "react";
import {
  getAlertDocument,
  saveAlertDocument,
  deleteAlertDocument,
  silenceOf,
} from "../api/alerting";
import type { Incident } from "../api/incidents";
import { useChange } from "../alerts/useAlertDocuments";
import { usePermissionError } from "../app/rights";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { ErrorMessage } from "../controls/states";
import { Popover } from "../controls/Popover";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { DAY, HOUR, unixNanosOfMillis } from "../time/units";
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
  const refusal = usePermissionError("write");
  const [isOpen, setOpen] = useState(false);
  const change = useChange(async (nanos: number) => {
    if (nanos === 0) {
      await deleteAlertDocument(
        http,
        (await getAlertDocument(http, "alert-silence", incident.silence)).info,
      );
    } else {
      const { rule } = incident;
      const labels: Readonly<Record<string, string>> = rule
        ? { ...rule.labels, alertname: rule.name }
        : { alertname: LEARNED_NAME, service };
      await saveAlertDocument(
        http,
        "alert-silence",
        silenceOf(
          rule?.name ?? (service || "All incidents"),
          labels,
          unixNanosOfMillis(Date.now()),
          nanos,
        ),
      );
      setOpen(false);
    }
  });
  if (incident.silence !== "") {
    return (
      <GuardedButton needs="write" disabled={change.isPending} onClick={() => change.mutate(0)}>
        <BellOff size={13} aria-hidden="true" />
        Expire silence
      </GuardedButton>
    );
  }
  return (
    <Popover
      label="Silence"
      className={css.menu}
      align="end"
      open={isOpen}
      setOpen={setOpen}
      renderTrigger={(button) => (
        <Button
          {...button}

          disabled={refusal !== undefined}
          title={refusal}
        >
          <BellOff size={13} aria-hidden="true" />
          Silence
        </Button>
      )}
    >
      <p>
        Mute notifications about{" "}
        {incident.rule
          ? "this alert"
          : service === ""
            ? "all detected incidents"
            : `incidents that start in ${plainText(service)}`}{" "}
        for
      </p>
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
