import { useIdentity } from "../api/identity";
import { setPrincipal, usePrincipal } from "../app/principal";
import controls from "../controls/controls.module.css";
import { plainText } from "../controls/plainText";
import css from "../controls/sections.module.css";

/** The name that stands beside what is changed from this browser. */
export function YouSection() {
  const name = usePrincipal();
  if (useIdentity()?.requiresAuthentication) {
    return (
      <div className={css.text}>
        <h1>You</h1>
        <p>
          You are logged in as <b className="medium">{plainText(name)}</b>. This name stands beside
          what you change, and searches that you keep for it are yours alone. The button with it in
          the top bar shows your rights.
        </p>
      </div>
    );
  }
  return (
    <div className={css.text}>
      <h1>You</h1>
      <label className={css.name}>
        <span>Your name</span>
        <input
          className={controls.input}
          defaultValue={name}
          maxLength={200}
          autoComplete="name"
          onChange={(event) => setPrincipal(event.target.value)}
        />
      </label>
      <p>
        It stands beside the dashboards and searches that you save, and searches can be kept for it
        alone. This browser keeps it. There are no logins: nobody checks it, and whoever takes your
        name sees what you keep for yourself.
      </p>
    </div>
  );
}
