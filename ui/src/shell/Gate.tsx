import type { QueryClient } from "@tanstack/react-query";
import { Activity, lazy, Suspense, useSyncExternalStore } from "react";
import { followIdentity, knownIdentity, refreshIdentity } from "../api/identity";
import { hearOfSession } from "../api/sessionNews";
import { visit } from "../app/visit";

/** A server that asks for no login never has it loaded. */
const Login = lazy(() => import("../access/Login"));

/** The pages, or the login in their place. Behind it they keep what was typed, but ask for nothing and hear no key. */
export function Gate({ children }: { readonly children: React.ReactNode }) {
  const phase = useSyncExternalStore(visit.follow, visit.phase);
  return (
    <>
      {(phase === "open" || phase === "ended") && (
        <Activity mode={phase === "open" ? "visible" : "hidden"}>{children}</Activity>
      )}
      {phase !== "open" && phase !== "left" && (
        <Suspense>
          <Login phase={phase} />
        </Suspense>
      )}
    </>
  );
}

/** Asks who is there, now and whenever that may have changed, and treats the cached answers accordingly. */
export function followSession(queries: QueryClient): void {
  visit.follow(() => {
    const phase = visit.phase();
    if (phase === "ended") {
      // A page whose answers were gone would come back empty, and without its forms.
      queries
        .getQueryCache()
        .findAll({ type: "active" })
        .forEach((query) => query.setOptions({ ...query.options, gcTime: Infinity }));
    } else if (phase === "open") {
      void queries.invalidateQueries();
    } else {
      queries.clear();
    }
  });
  followIdentity(() => {
    const identity = knownIdentity();
    if (identity && visit.phase() !== "left") {
      visit.meet(identity);
      // Workers and modules have answers too: only a new document has none.
      if (visit.phase() === "left") {
        location.reload();
      }
    }
  });
  hearOfSession(() => void refreshIdentity());
  // Going back can bring a document to life again as it was.
  addEventListener(
    "pageshow",
    ({ persisted }) =>
      persisted && (visit.phase() === "left" ? location.reload() : void refreshIdentity()),
  );
  void refreshIdentity();
}
