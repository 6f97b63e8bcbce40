import { useMutation } from "@tanstack/react-query";
import { useImperativeHandle, useState, type Ref } from "react";
import { saveAlertDocument, storeSecret, testReceiver, type AlertDocument } from "../api/alerting";
import { useSession } from "../app/session";
import { useOwner } from "../app/useOwner";
import { Button } from "../controls/Button";
import { Select } from "../controls/fields";
import { GuardedButton } from "../controls/GuardedButton";
import { OwnerField } from "../controls/Owner";
import { ErrorMessage } from "../controls/states";
import {
  isWhole,
  KINDS,
  namesSecret,
  receiverDraftOf,
  receiverOf,
  routeDraftOf,
  unnamedSecret,
  type ReceiverDraft,
  type ReceiverKind,
} from "./receiverDraft";
import { RouteFields } from "./RouteFields";
import { TestResponse } from "./TestResponse";
import { TextField } from "./TextField";
import { useChange } from "./useAlertDocuments";
import css from "./receivers.module.css";

/** Lets a dialog save the receiver that is being edited in it. */
export interface UnsavedReceiver {
  /** Rejects if the receiver is incomplete or the server refuses it. */
  readonly save: () => Promise<void>;
}

interface ReceiverFormProps {
  readonly ref?: Ref<UnsavedReceiver>;
  /** The receiver being edited; undefined for a new one. */
  readonly stored?: AlertDocument<"alert-receiver">;
  /** The owner of a new receiver, if the user cannot choose it. */
  readonly team?: string;
  readonly done: () => void;
}

/**
 * Edits and tests a receiver and its routes. Not a form element, because it can be nested in one.
 */
export function ReceiverForm({ ref, stored, team = stored?.info.team, done }: ReceiverFormProps) {
  const { http } = useSession();
  // A refetched document must not become the base of changes that were made to an older one.
  const [base] = useState(stored?.info);
  const [draft, setDraft] = useState(() => receiverDraftOf(stored?.json ?? {}));
  const owner = useOwner("administer", { stored: team });
  const { kind, routes } = draft;
  const change = (part: Partial<ReceiverDraft>) => {
    setDraft({ ...draft, ...part });
    trial.reset();
  };
  const trial = useMutation({
    mutationFn: () => testReceiver(http, { unsaved: receiverOf(draft) }),
  });
  const secret = unnamedSecret(draft);
  // A team can keep a secret of the tenant, but neither test it nor send it elsewhere.
  const hasTenantSecret = /\$\{secret:(?!team\.)/.test(JSON.stringify(draft));
  const store = async () => {
    if (owner.error || !isWhole(draft)) {
      throw new Error(
        owner.error ?? "The new receiver is incomplete. Fill in its fields, or cancel it.",
      );
    }
    const named = secret
      ? {
          ...draft,
          [secret]: await storeSecret(
            http,
            owner.team,
            receiverOf(draft).title ?? "",
            draft[secret],
          ),
        }
      : draft;
    // If the server rejects the receiver, a retry must not create a second secret.
    setDraft(named);
    await saveAlertDocument(
      http,
      "alert-receiver",
      { ...receiverOf(named), ...owner.member },
      base,
    );
    done();
  };
  const save = useChange(store);
  useImperativeHandle(ref, () => ({ save: store }));
  return (
    <div className={css.receiver} role="group" aria-label="Receiver">
      <div className={css.fields}>
        <label>
          Type
          <Select
            aria-label="Receiver type"
            autoFocus
            options={Object.entries(KINDS).map(([type, { name }]) => [type as ReceiverKind, name])}
            value={kind}
            change={(type) => change({ kind: type, url: "", key: "" })}
          />
        </label>
        <TextField
          label="Receiver name"
          value={draft.title}
          change={(title) => change({ title })}
        />
        <DestinationFields draft={draft} change={change} />
      </div>
      {team === undefined && <OwnerField owner={owner} />}
      {secret && (
        <p className="text3">
          {secret === "url"
            ? "The address"
            : kind === "TYPE_EMAIL"
              ? "The credential"
              : "The routing key"}{" "}
          is saved as a secret and cannot be viewed later.
        </p>
      )}
      {routes.map((route, place) => (
        <RouteFields
          key={place}
          route={route}
          number={place + 1}
          isGrouped={kind !== "TYPE_ALERTMANAGER"}
          change={(changed) =>
            change({ routes: routes.flatMap((one, at) => (at === place ? (changed ?? []) : one)) })
          }
        />
      ))}
      <div className={css.fields}>
        <Button onClick={() => change({ routes: [...routes, routeDraftOf({})] })}>
          Add a route
        </Button>
        <p className="text3">
          {routes.length === 0
            ? "Without routes, this receiver gets every alert."
            : "The first matching route applies. Alerts that match no route are not sent."}
        </p>
      </div>
      <label className={css.check}>
        <input
          type="checkbox"
          checked={draft.isFallback}
          onChange={(event) => change({ isFallback: event.target.checked })}
        />
        Fallback: only alerts that no other receiver matches by label
      </label>
      <div className={css.fields}>
        <GuardedButton
          needs="administer"
          owner={hasTenantSecret ? "" : owner.team}
          disabled={!isWhole(draft) || trial.isPending}
          onClick={() => trial.mutate()}
        >
          Test
        </GuardedButton>
        <GuardedButton
          needs="administer"
          owner={hasTenantSecret && draft.url !== (stored?.json.url ?? "") ? "" : owner.team}
          variant="primary"
          disabled={!isWhole(draft) || save.isPending}
          onClick={() => save.mutate(undefined)}
        >
          Save receiver
        </GuardedButton>
        <Button variant="ghost" onClick={done}>
          Cancel
        </Button>
      </div>
      <TestResponse trial={trial} />
      <ErrorMessage error={save.error} />
    </div>
  );
}

function DestinationFields({
  draft,
  change,
}: {
  readonly draft: ReceiverDraft;
  readonly change: (part: Partial<ReceiverDraft>) => void;
}) {
  const { kind } = draft;
  const isOAuth = draft.tokenUrl.trim() !== "";
  const key = (label: string) => (
    <TextField
      label={label}
      value={draft.key}
      change={(text) => change({ key: text })}
      type={namesSecret(draft.key) ? "text" : "password"}
    />
  );
  return (
    <>
      {kind === "TYPE_PAGERDUTY" && key("Routing key")}
      <TextField
        label={
          kind === "TYPE_EMAIL"
            ? "Mail server"
            : kind === "TYPE_PAGERDUTY"
              ? "Address (optional)"
              : "Address"
        }
        value={draft.url}
        change={(url) => change({ url })}
        example={KINDS[kind].example}
        isWide
      />
      {kind === "TYPE_EMAIL" && (
        <>
          <TextField
            label="To"
            value={draft.to}
            change={(to) => change({ to })}
            example="team@example.com, duty@example.com"
            isWide
          />
          <TextField
            label="From"
            value={draft.from}
            change={(from) => change({ from })}
            example="alerts@example.com"
          />
          <TextField label="User" value={draft.user} change={(user) => change({ user })} />
          <TextField
            label="OAuth token URL, for Microsoft 365"
            value={draft.tokenUrl}
            change={(tokenUrl) => change({ tokenUrl })}
            example="https://login.microsoftonline.com/TENANT/oauth2/v2.0/token"
            isWide
          />
          {isOAuth && (
            <TextField
              label="Client ID"
              value={draft.clientId}
              change={(clientId) => change({ clientId })}
            />
          )}
          {key(isOAuth ? "Client secret" : "Password")}
        </>
      )}
    </>
  );
}
