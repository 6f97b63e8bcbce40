import { useState } from "react";
import {
  saveAlertDocument,
  deleteAlertDocument,
  silenceOf,
  type AlertDocument,
} from "../api/alerting";
import { usePermissionError } from "../app/rights";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import controls from "../controls/controls.module.css";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar } from "../controls/states";
import { formatMinute } from "../time/format";
import { DAY, HOUR, unixNanos, unixNanosOfMillis } from "../time/units";
import { matchersText } from "./matchers";
import { badLabel, labelsOf } from "./ruleDraft";
import { useChange, useAlertDocuments } from "./useAlertDocuments";
import css from "./receivers.module.css";

/** The active silences. Every silence expires. */
export function SilenceList() {
  const silences = useAlertDocuments("alert-silence");
  const refusal = usePermissionError("write");
  if (!silences.data) {
    return silences.error ? (
      <Failure
        what="Could not load the silences"
        error={silences.error}
        retry={() => void silences.refetch()}
      />
    ) : (
      <LoadingBar on />
    );
  }
  const now = unixNanosOfMillis(silences.dataUpdatedAt);
  const active = silences.data.filter((one) => BigInt(one.json.endUnixNano ?? "0") > now);
  return (
    <div className={css.page} tabIndex={0} role="region" aria-label="Silences">
      <p>
        Incidents and alerts that match all labels of a silence are still listed, but send no
        notifications. Incidents from anomaly detection have the labels{" "}
        <code className="mono">alertname=Incident</code> and <code className="mono">service</code>.
      </p>
      {refusal ? (
        <p>You cannot create or expire silences. {refusal}</p>
      ) : (
        <div className={css.add}>
          <SilenceForm />
        </div>
      )}
      {active.map((one) => (
        <SilenceLine key={one.info.key.name} stored={one} />
      ))}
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
      <b className="medium cut">{plainText(info.title)}</b>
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
      {end.error && (
        <p role="alert" className="errorText">
          {end.error.message}
        </p>
      )}
    </div>
  );
}

const LENGTHS = [
  ["1 hour", HOUR],
  ["4 hours", 4 * HOUR],
  ["1 day", DAY],
  ["1 week", 7 * DAY],
  ["4 weeks", 28 * DAY],
] as const;

function SilenceForm() {
  const { http } = useSession();
  const [text, setText] = useState("");
  const [why, setWhy] = useState("");
  const [nanos, setNanos] = useState<number>(HOUR);
  const wrong = badLabel(text);
  const save = useChange(async () => {
    await saveAlertDocument(
      http,
      "alert-silence",
      silenceOf(why.trim() || text.trim(), labelsOf(text), unixNanosOfMillis(Date.now()), nanos),
    );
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
      <select
        className={controls.input}
        aria-label="Duration"
        value={nanos}
        onChange={(event) => setNanos(Number(event.target.value))}
      >
        {LENGTHS.map(([name, length]) => (
          <option key={name} value={length}>
            {name}
          </option>
        ))}
      </select>
      <input
        className={controls.input}
        aria-label="Labels"
        value={text}
        onChange={(event) => setText(event.target.value)}
        placeholder="service=ledger, severity=warning"
        aria-invalid={wrong !== undefined}
      />
      <input
        className={controls.input}
        aria-label="Comment"
        value={why}
        onChange={(event) => setWhy(event.target.value)}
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
      {wrong !== undefined && (
        <p className="errorText" role="alert">
          Invalid label: {wrong} (expected: name=value)
        </p>
      )}
      {save.error && (
        <p className="errorText" role="alert">
          {save.error.message}
        </p>
      )}
    </form>
  );
}
