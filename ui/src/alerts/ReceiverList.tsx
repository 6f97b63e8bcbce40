import { useMutation } from "@tanstack/react-query";
import { Plus } from "lucide-react";
import { useState } from "react";
import {
  saveAlertDocument,
  deleteAlertDocument,
  testReceiver,
  type AlertDocument,
} from "../api/alerting";
import { useSession } from "../app/session";
import { GuardedButton } from "../controls/GuardedButton";
import { OwnerNote } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import { ErrorMessage, Failure, LoadingBar } from "../controls/states";
import { useLongList } from "../controls/useLongList";
import { FailingReceivers } from "./FailingReceivers";
import { kindOf, KINDS, routesText } from "./receiverDraft";
import { ReceiverForm } from "./ReceiverForm";
import { TestResponse } from "./TestResponse";
import { useChange, useAlertDocuments } from "./useAlertDocuments";
import css from "./receivers.module.css";

/** The receivers of notifications. */
export function ReceiverList() {
  const receivers = useAlertDocuments("alert-receiver");
  const [isAdding, setAdding] = useState(false);
  const { rows, field, footer } = useLongList(
    receivers.data ?? [],
    "receivers",
    ({ info, json }) => [info.title, info.team, KINDS[kindOf(json)].name, routesText(json)],
  );
  if (!receivers.data) {
    return receivers.error ? (
      <Failure what="Could not load the receivers" query={receivers} />
    ) : (
      <LoadingBar on />
    );
  }
  return (
    <div className={css.page} tabIndex={0} role="region" aria-label="Receivers">
      <FailingReceivers />
      <p>
        Receivers are notified, according to their routes, when an incident opens, an alert fires,
        or either resolves. All alerts also go to the receivers in the server settings{" "}
        <code className="mono">alerts.webhooks</code> and{" "}
        <code className="mono">alerts.alertmanagers</code>.
      </p>
      <div className={css.add}>
        {isAdding ? (
          <ReceiverForm done={() => setAdding(false)} />
        ) : (
          <GuardedButton needs="administer" onClick={() => setAdding(true)}>
            <Plus size={13} aria-hidden="true" />
            New receiver
          </GuardedButton>
        )}
      </div>
      {field && <p>{field}</p>}
      {rows.map((one) => (
        <ReceiverLine key={one.info.key.name} stored={one} />
      ))}
      {footer}
    </div>
  );
}

function ReceiverLine({ stored }: { readonly stored: AlertDocument<"alert-receiver"> }) {
  const { http } = useSession();
  const { info, json } = stored;
  const where = [json.email?.to?.join(", ") ?? json.routingKey ?? json.url, routesText(json)]
    .filter(Boolean)
    .join(" · ");
  const [isEdited, setEdited] = useState(false);
  const trial = useMutation({ mutationFn: () => testReceiver(http, { saved: info.key }) });
  const change = useChange(async (isRemoved: boolean) =>
    isRemoved
      ? deleteAlertDocument(http, info)
      : saveAlertDocument(http, "alert-receiver", { ...json, paused: !json.paused }, info),
  );
  return (
    <div className={css.line}>
      <span className="cut">
        <b className="medium">{plainText(info.title)}</b>
        <OwnerNote team={info.team} problem={info.problem} />
      </span>
      <span className="text2">{KINDS[kindOf(json)].name}</span>
      <span className="mono text2 cut" title={where}>
        {json.paused && <span className="warnText">paused </span>}
        {plainText(where)}
      </span>
      <span>
        <GuardedButton
          needs="administer"
          owner={info.team}
          disabled={trial.isPending}
          onClick={() => trial.mutate()}
        >
          Test
        </GuardedButton>
        <GuardedButton
          needs="administer"
          owner={info.team}
          variant="ghost"
          disabled={change.isPending}
          onClick={() => setEdited(!isEdited)}
          aria-expanded={isEdited}
        >
          Edit
        </GuardedButton>
        <GuardedButton
          needs="administer"
          owner={info.team}
          variant="ghost"
          // A pause is a new version, with which the open form's save would conflict.
          disabled={change.isPending || isEdited}
          onClick={() => change.mutate(false)}
        >
          {json.paused ? "Resume" : "Pause"}
        </GuardedButton>
        <GuardedButton
          needs="administer"
          owner={info.team}
          variant="ghost"
          disabled={change.isPending}
          onClick={() => change.mutate(true)}
        >
          Delete
        </GuardedButton>
      </span>
      <TestResponse trial={trial} />
      <ErrorMessage error={change.error} />
      {isEdited && <ReceiverForm stored={stored} done={() => setEdited(false)} />}
    </div>
  );
}
