import { useState, type FormEvent } from "react";
import {
  administersAll,
  AUDIT_TENANT,
  DEFAULT_TENANT,
  hasRight,
  RIGHTS,
  type Identity,
  type Right,
} from "../api/identity";
import { createToken, type CreatedToken } from "../api/tokens";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { Input, Select } from "../controls/fields";
import { ErrorMessage } from "../controls/states";
import { administeredTenants } from "./administration";
import { tokenOf, type TokenDraft } from "./tokenDraft";
import css from "./access.module.css";

const MEANINGS: Readonly<Record<Right, string>> = {
  ingest: "send telemetry",
  read: "query telemetry and read documents",
  write: "read, and change dashboards, rules, silences and labels",
  administer: "all of these, and manage tokens, secrets, receivers and deletions",
};
const ENDS = [
  [1, "In 1 day"],
  [7, "In 7 days"],
  [30, "In 30 days"],
  [90, "In 90 days"],
  [365, "In 1 year"],
  [0, "Never"],
] as const;

interface TokenFormProps {
  readonly identity: Identity;
  readonly made: (token: CreatedToken) => void;
}

/** Creates a token. Does not use a mutation, whose cache would keep the secret. */
export function TokenForm({ identity, made }: TokenFormProps) {
  const { http } = useSession();
  const administered = administeredTenants(identity);
  const isHere = http.tenant !== AUDIT_TENANT && hasRight(identity, "administer", http.tenant);
  const [draft, setDraft] = useState<TokenDraft>({
    name: "",
    rights: ["ingest"],
    tenants: (isHere ? http.tenant : administered[0]) || DEFAULT_TENANT,
    allTenants: false,
    days: 90,
  });
  const [failure, setFailure] = useState<string>();
  const [isSubmitting, setSubmitting] = useState(false);
  const change = (part: Partial<TokenDraft>) => setDraft({ ...draft, ...part });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const wanted = tokenOf(draft, Date.now());
    if (typeof wanted === "string") {
      setFailure(wanted);
      return;
    }
    setFailure(undefined);
    setSubmitting(true);
    void createToken(http, wanted)
      .then(made, (error: Error) => setFailure(error.message))
      .finally(() => setSubmitting(false));
  };
  return (
    <form className={css.form} onSubmit={submit} aria-label="New token">
      <label>
        Name
        <Input
          value={draft.name}
          maxLength={100}
          placeholder="Application or purpose"
          change={(value) => change({ name: value })}
        />
      </label>
      <fieldset>
        <legend>Permissions</legend>
        {RIGHTS.map((right) => (
          <div key={right} className={css.right}>
            <label>
              <input
                type="checkbox"
                checked={draft.rights.includes(right)}
                onChange={(event) =>
                  change({
                    rights: event.target.checked
                      ? [...draft.rights, right]
                      : draft.rights.filter((one) => one !== right),
                  })
                }
              />
              {right}
            </label>
            <span className="text3">{MEANINGS[right]}</span>
          </div>
        ))}
      </fieldset>
      <label>
        Tenants, separated by commas
        <Input
          value={draft.tenants}
          disabled={draft.allTenants}
          change={(value) => change({ tenants: value })}
        />
      </label>
      {administersAll(identity) ? (
        <div className={css.row}>
          <label>
            <input
              type="checkbox"
              checked={draft.allTenants}
              onChange={(event) => change({ allTenants: event.target.checked })}
            />
            All tenants, including future ones
          </label>
        </div>
      ) : (
        <p className="text3">You administer {administered.join(", ")}.</p>
      )}
      <label>
        Restrict to teams
        <Input
          value={draft.teams ?? ""}
          placeholder="None: all services"
          change={(value) => change({ teams: value })}
        />
      </label>
      <label>
        Expires
        <Select options={ENDS} value={draft.days} change={(days) => change({ days })} />
      </label>
      <ErrorMessage error={failure} />
      <div>
        <Button variant="primary" type="submit" disabled={isSubmitting}>
          Create token
        </Button>
      </div>
    </form>
  );
}
