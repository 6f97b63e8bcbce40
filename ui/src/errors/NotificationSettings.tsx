import { setErrorNotifications, type ErrorNotifications } from "../api/errorGroups";
import { usePermissionError } from "../app/rights";
import { SaveError } from "./SaveError";
import { useErrorChange } from "./useErrorGroups";
import css from "./errors.module.css";

const EVENTS = [
  ["onNew", "New errors"],
  ["onRegression", "Regressions"],
] as const;

/** The events that notify the tenant's receivers. */
export function NotificationSettings({ stored }: { readonly stored: ErrorNotifications }) {
  const change = useErrorChange(setErrorNotifications);
  const permissionError = usePermissionError("write", "");
  const shown = { ...stored, ...(change.isPending ? change.variables : {}) };
  return (
    <div
      className={css.notify}
      role="group"
      aria-label="Notify receivers of"
      title={permissionError}
    >
      <span className="text3">Notify receivers of</span>
      {EVENTS.map(([event, name]) => (
        <label key={event}>
          <input
            type="checkbox"
            checked={shown[event]}
            disabled={permissionError !== undefined}
            onChange={({ target }) => change.mutate({ [event]: target.checked })}
          />
          {name}
        </label>
      ))}
      <SaveError error={change.error} />
    </div>
  );
}
