import { useState } from "react";
import {
  saveAlertDocument,
  deleteAlertDocument,
  silenceOf,
  type AlertDocument,
} from "../api/alerting";
import { usePermissionError } from "../app/rights";
import { useSession } from "../app/session";
import { useOwner } from "../app/useOwner";
import { Button } from "../controls/Button";
import { Input, Select } from "../controls/fields";
import { GuardedButton } from "../controls/GuardedButton";
import { OwnerField, OwnerNote } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import { ErrorMessage, Failure, LoadingBar } from "../controls/states";
import { useLongList } from "../controls/useLongList";
import { formatMinute } from "../time/format";
import { DAY, HOUR, unixNanos, unixNanosOfMillis } from "../time/units";
import { matchersText } from "./matchers";
import { badLabel, labelsOf } from "./ruleDraft";
import { useChange, useAlertDocuments } from "./useAlertDocuments";
import css from "./receivers.module.css";

/** The active silences, the newest first. Every silence expires. */
export function SilenceList() {
  const silences = useAlertDocuments("alert-silence");
  const permissionError = usePermissionError("write");
  const now = unixNanosOfMillis(silences.dataUpdatedAt);
  const active = (silences.data ?? [])
    .filter((one) => BigInt(one.json.endUnixNano ?? "0") > now)
    .sort((a, b) => Number(b.info.changed - a.info.changed));
  const { rows, field, footer } = useLongList(active, "silences", ({ info, json }) => [
    info.title,
    info.team,
    info.principal,
    matchersText(json.matchers ?? []),
  ]);
  if (!silences.data) {
    return silences.error ? (
      <Failure what="Could not load the silences" query={silences} />
    ) : (
      <LoadingBar on />
    );
  }

  return (
    <div className={css.page} tabIndex={0} role="region" aria-label="Silences">
      <p>
        Incidents and alerts that match all labels of a silence are still listed, but send no
        notifications. Incidents from anomaly detection have the labels{" "}
        <code className="mono">alertname=Incident</code> and <code className="mono">service</code>.
      </p>
      {permissionError ? (
        <p>You cannot create or expire silences. {permissionError}</p>
      ) : (
        <div className={css.add}>
          <SilenceForm />
        </div>
      )}
      {field && <p>{field}</p>}
      {rows.map((one) => (
        <SilenceLine key={one.info.key.name} stored={one} />
      ))}
      {footer}
      {active.length === 0 && <p>No active silences.</p>}
    </div>
  );
}

function SilenceLine({
  stored: { info, json },
}: {
  readonly stored: AlertDocument<"alert-silence">;
}) {
  const { http } = useSession();
  const end = useChange(() => deleteAlertDocument(http, info));
  return (
    <div className={css.line}>
      <span className="cut">
        <b className="medium">{plainText(info.title)}</b>
        <OwnerNote team={info.team} problem={info.problem} />
      </span>
      <span className="text3 cut">{plainText(info.principal)}</span>
      <span className="mono text2 cut">{plainText(matchersText(json.matchers ?? []))}</span>
      <span>
        <span className="text2">
          until {formatMinute(unixNanos(BigInt(json.endUnixNano ?? "0")))}
        </span>
        <GuardedButton
          needs="write"
          owner={info.team}
          variant="ghost"
          disabled={end.isPending}
          onClick={() => end.mutate(undefined)}
        >
          Expire
        </GuardedButton>
      </span>
      <ErrorMessage error={end.error} />
    </div>
  );
}

const LENGTHS = [
  [HOUR, "1 hour"],
  [4 * HOUR, "4 hours"],
  [DAY, "1 day"],
  [7 * DAY, "1 week"],
  [28 * DAY, "4 weeks"],
] as const;

function SilenceForm() {
  const { http } = useSession();
  const [text, setText] = useState("");
  const [why, setWhy] = useState("");
  const [nanos, setNanos] = useState<number>(HOUR);
  const wrong = badLabel(text);
  const owner = useOwner("write", { services: [labelsOf(text).service] });
  const save = useChange(async () => {
    await saveAlertDocument(http, "alert-silence", {
      ...silenceOf(why.trim() || text.trim(), labelsOf(text), unixNanosOfMillis(Date.now()), nanos),
      ...owner.member,
    });
    // Text that was typed during the request stays.
    setText((typed) => (typed === text ? "" : typed));
    setWhy((typed) => (typed === why ? "" : typed));
  });
  return (
    <form
      className={css.form}
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate(undefined);
      }}
    >
      <Select aria-label="Duration" options={LENGTHS} value={nanos} change={setNanos} />
      <Input
        aria-label="Labels"
        value={text}
        change={setText}
        placeholder="service=ledger, severity=warning"
        aria-invalid={wrong !== undefined}
      />
      <Input
        aria-label="Comment"
        value={why}
        change={setWhy}
        placeholder="Comment"
        maxLength={200}
      />
      <span>
        <Button
          type="submit"
          variant="primary"
          disabled={text.trim() === "" || wrong !== undefined || save.isPending}
        >
          Silence
        </Button>
      </span>
      <OwnerField owner={owner} />
      {wrong !== undefined && (
        <p className="errorText" role="alert">
          Invalid label: {wrong} (expected: name=value)
        </p>
      )}
      <ErrorMessage error={save.error} />
    </form>
  );
}
