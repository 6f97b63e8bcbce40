import { Link } from "@tanstack/react-router";
import { VARIABLES, type Language, type Need } from "./languages";
import css from "./home.module.css";

/** What a guarded server asks of a client, and where the lines above expect it. No secret is ever on this page. */
export function Needs({
  language,
  needs,
}: {
  readonly language: Language;
  readonly needs: readonly Need[];
}) {
  const places = language.places ?? VARIABLES;
  return (
    needs.length > 0 && (
      <p className={css.note} role="note">
        {needs.includes("token") && (
          <>
            First put a{" "}
            <Link to="/tokens" className="accentText">
              token
            </Link>{" "}
            with the right to {language.name === "Grafana" ? "read" : "ingest"} into {places.token};
            one that is for a single tenant chooses it.{" "}
          </>
        )}
        {needs.includes("tls") && (
          <>
            The certificate of this server&apos;s authority, as PEM, is expected in {places.tls}; if
            the system trusts that authority, leave out what names it.{" "}
          </>
        )}
        {needs.includes("certificate") && (
          <>This port asks for a client&apos;s certificate and key: {places.certificate}.</>
        )}
      </p>
    )
  );
}
