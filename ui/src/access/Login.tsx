import { useLocation, useRouter } from "@tanstack/react-router";
import { useEffect, useRef, useState, type FormEvent } from "react";
import { BASE_PATH } from "../api/base";
import { ApiError } from "../api/http";
import { knownIdentity, refreshIdentity, useIdentity } from "../api/identity";
import { beginSession, LOGIN_ERROR, providerLink, withoutLoginError } from "../api/login";
import { Logo } from "../app/Logo";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { ErrorMessage } from "../controls/states";
import controls from "../controls/controls.module.css";
import { loginErrorText } from "./accessText";
import css from "./access.module.css";

const NOTICE_DELAY_MILLIS = 2_000;

/** Replaces every page, keeping its URL, until the user logs in. */
export default function Login({ phase }: { readonly phase: "unknown" | "out" | "ended" }) {
  return (
    <main className={css.login}>
      {phase === "unknown" ? <Unknown /> : <LoginForm hasEnded={phase === "ended"} />}
    </main>
  );
}

function Unknown() {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), NOTICE_DELAY_MILLIS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <p role="status" className="text2">
      {isLate && "Checking your session."}
    </p>
  );
}

function LoginForm({ hasEnded }: { readonly hasEnded: boolean }) {
  const hasProvider = useIdentity()?.hasProvider ?? false;
  const { history } = useRouter();
  const { href, searchStr } = useLocation();
  const field = useRef<HTMLInputElement>(null);
  const [failure, setFailure] = useState(() =>
    loginErrorText(new URLSearchParams(searchStr).get(LOGIN_ERROR)),
  );
  const [isSubmitting, setSubmitting] = useState(false);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const token = field.current?.value.trim() ?? "";
    event.currentTarget.reset();
    if (withoutLoginError(href) !== href) {
      history.replace(BASE_PATH + withoutLoginError(href));
    }
    setFailure(undefined);
    setSubmitting(true);
    setFailure(await logIn(token));
    setSubmitting(false);
    field.current?.focus();
  };
  return (
    <form className={css.card} onSubmit={(event) => void submit(event)}>
      <Logo />
      <h1>Log in</h1>
      <p className="text2">
        {hasEnded
          ? "Your session has ended. Log in to continue where you left off."
          : "This Heliograph server requires authentication."}
      </p>
      <ErrorMessage error={failure} />
      {hasProvider && (
        <a className={`${controls.button} ${controls.primary}`} href={providerLink(href)} autoFocus>
          Log in with SSO
        </a>
      )}
      {hasProvider && hasEnded && (
        <p className="text2">
          SSO login reloads the page. To keep unsaved form input,{" "}
          <a className={controls.outside} href={providerLink("/")} target="_blank" rel="noreferrer">
            use another tab
          </a>{" "}
          and come back.
        </p>
      )}
      <label>
        Token
        <Input
          ref={field}

          type="password"
          autoComplete="off"
          required
          autoFocus={!hasProvider}
        />
      </label>
      <Button variant={hasProvider ? "plain" : "primary"} type="submit" disabled={isSubmitting}>
        Log in
      </Button>
      <p className="text3">
        The browser does not store the token. A new server writes its first token to{" "}
        <code className="mono">admin.token</code> in its data directory.
      </p>
    </form>
  );
}

/** @returns an error message if the login failed */
async function logIn(token: string): Promise<string | undefined> {
  if (!/^[ -~]+$/.test(token)) {
    return "The token is empty or contains invalid characters.";
  }
  try {
    await beginSession(token);
  } catch (error) {
    return error instanceof ApiError && error.httpStatus === 401
      ? "The server rejected this token. It is mistyped, revoked or expired."
      : (error as Error).message;
  }
  await refreshIdentity();
  return knownIdentity()?.principal
    ? undefined
    : "The token is valid, but no session was created. Check that your browser accepts cookies from this server.";
}
