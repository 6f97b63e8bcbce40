import { useState, type FormEvent } from "react";
import { DEFAULT_TENANT, readableTenants, useIdentity } from "../api/identity";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { useSession } from "../app/session";
import css from "../app/shell.module.css";

interface TenantFormProps {
  /** An empty name selects the default tenant. */
  readonly choose: (tenant: string) => void;
  readonly children: React.ReactNode;
}

/** Lists the user's tenants, with a field for any other if the user can read all tenants. */
export function TenantForm({ choose, children }: TenantFormProps) {
  const { tenant } = useSession().http;
  const identity = useIdentity();
  const [name, setName] = useState(tenant);
  const owned = readableTenants(identity);
  const isFree =
    !identity?.requiresAuthentication || identity.grants.some((grant) => grant.allTenants);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    choose(name.trim());
  };
  return (
    <form onSubmit={submit}>
      {owned.length > 0 && (
        <div className={css.presets} role="group" aria-label="Your tenants">
          {owned.map((one) => (
            <button
              key={one}
              type="button"
              className="cut"
              aria-pressed={one === (tenant || DEFAULT_TENANT)}
              onClick={() => choose(one)}
            >
              {one}
            </button>
          ))}
        </div>
      )}
      {isFree && (
        <label>
          Tenant
          <Input value={name} placeholder={DEFAULT_TENANT} change={setName} />
        </label>
      )}
      <p>
        {isFree
          ? "Sent as x-scope-orgid with every request. Exporters select their tenant with the same header."
          : owned.length > 0
            ? "You have read permission in these tenants."
            : "You do not have read permission in any tenant."}
      </p>
      {children}
      {isFree && (
        <Button variant="primary" type="submit">
          Switch
        </Button>
      )}
    </form>
  );
}
