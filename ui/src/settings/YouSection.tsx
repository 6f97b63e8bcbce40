import { useIdentity } from "../api/identity";
import { setPrincipal, usePrincipal } from "../app/principal";
import { Input } from "../controls/fields";
import { plainText } from "../controls/plainText";
import css from "../controls/sections.module.css";

/** The user name that is recorded for changes from this browser. */
export function YouSection() {
  const name = usePrincipal();
  if (useIdentity()?.requiresAuthentication) {
    return (
      <div className={css.text}>
        <h1>Profile</h1>
        <p>
          You are logged in as <b className="medium">{plainText(name)}</b>. Your changes are
          recorded under this name, and only you can see your private searches. Click your name in
          the top bar to see your permissions.
        </p>
      </div>
    );
  }
  return (
    <div className={css.text}>
      <h1>Profile</h1>
      <label className={css.name}>
        <span>Your name</span>
        <Input defaultValue={name} maxLength={200} autoComplete="name" change={setPrincipal} />
      </label>
      <p>
        This name is stored in your browser. It is shown on the dashboards and searches that you
        save, and it owns your private searches. Authentication is disabled, so anyone who enters
        the same name can see them.
      </p>
    </div>
  );
}
