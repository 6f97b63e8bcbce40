import { useState, type Ref } from "react";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { useFirst } from "../controls/ShowMore";
import { routesText } from "./receiverDraft";
import { ReceiverForm, type UnsavedReceiver } from "./ReceiverForm";
import { useAlertDocuments } from "./useAlertDocuments";
import css from "./ruleDialog.module.css";

interface ReceiverSummaryProps {
  /** The owner of the rule. */
  readonly team: string;
  readonly unsaved: Ref<UnsavedReceiver>;
}

/** Lists the receivers of a rule's alerts and lets the user add one, which the dialog must save through `unsaved`. */
export function ReceiverSummary({ team, unsaved }: ReceiverSummaryProps) {
  const receivers = useAlertDocuments("alert-receiver");
  const [isAdding, setAdding] = useState(false);
  const active = (receivers.data ?? []).filter(
    ({ info, json }) => !json.paused && ["", team].includes(info.team),
  );
  const [named, more] = useFirst(
    active.toSorted((a, b) => Number(b.info.team === team) - Number(a.info.team === team)),
    8,
  );
  return (
    <section className={css.notifications} aria-label="Notifications">
      <p>
        {receivers.error ? (
          <span className="errorText">{receivers.error.message}</span>
        ) : active.length > 0 ? (
          <>
            Notifies{" "}
            {named
              .map((one) =>
                plainText(
                  routesText(one.json)
                    ? `${one.info.title} (${routesText(one.json)})`
                    : one.info.title,
                ),
              )
              .join(", ")}
            {more}
          </>
        ) : (
          receivers.data && (
            <span className="warnText">
              No receivers: notifications go only to those in the server settings, if any
            </span>
          )
        )}
        {!isAdding && (
          <GuardedButton
            needs="administer"
            owner={team}
            variant="ghost"
            onClick={() => setAdding(true)}
          >
            Add a receiver
          </GuardedButton>
        )}
      </p>
      {isAdding && (
        <ReceiverForm key={team} team={team} ref={unsaved} done={() => setAdding(false)} />
      )}
    </section>
  );
}
