import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { Incident } from "../api/incidents";
import { labelRootCause, NO_ROOT_CAUSE } from "../api/rootCause";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import controls from "../controls/controls.module.css";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { Suspects } from "./Suspects";
import css from "./cause.module.css";

interface IncidentCauseProps {
  readonly incident: Incident;
  readonly shared: SharedSearch;
}

/** An incident's root cause, which the user can confirm or correct. */
export default function IncidentCause({ incident, shared }: IncidentCauseProps) {
  const { http } = useSession();
  const queries = useQueryClient();
  const [other, setOther] = useState("");
  const label = useMutation({
    mutationFn: (service: string) => labelRootCause(http, incident.id, service),
    onSuccess: () => queries.invalidateQueries({ queryKey: ["incident", http.tenant] }),
  });
  const trueCause = incident.rootCauseLabel?.service ?? "";
  const isOpen = trueCause === "";
  return (
    <section className={css.cause} aria-label="Root cause">
      <Suspects
        cause={incident.rootCause ?? NO_ROOT_CAUSE}
        shared={shared}
        onConfirm={isOpen ? label.mutate : undefined}
      />
      {isOpen ? (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            label.mutate(other.trim());
          }}
        >
          <input
            className={controls.input}
            value={other}
            onChange={(event) => setOther(event.target.value)}
            placeholder="Another service or dependency"
            aria-label="Another root cause"
            maxLength={200}
            required
          />
          <GuardedButton needs="write" type="submit">
            Set as cause
          </GuardedButton>
        </form>
      ) : (
        <div role="status">
          <span>
            A user identified <b>{plainText(trueCause)}</b> as the root cause.
          </span>
          <GuardedButton needs="write" variant="ghost" onClick={() => label.mutate("")}>
            Remove label
          </GuardedButton>
        </div>
      )}
      {label.error && (
        <p role="alert" className="errorText">
          {label.error.message}
        </p>
      )}
    </section>
  );
}
