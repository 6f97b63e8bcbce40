import { setErrorStatus, type ErrorGroupDetails, type ErrorStatus } from "../api/errorGroups";
import { useServiceAccess } from "../app/useOwner";
import { GuardedButton } from "../controls/GuardedButton";
import { SaveError } from "./SaveError";
import { useErrorChange } from "./useErrorGroups";

interface Change {
  readonly status: ErrorStatus;
  readonly inNextVersion?: boolean;
}

/** Resolves, ignores or reopens a group. */
export function StatusActions({ details }: { readonly details: ErrorGroupDetails }) {
  const { group, shared } = details;
  const { missingOwner } = useServiceAccess();
  const owner = shared ? "" : missingOwner(group.versions.map((one) => one.service));
  const change = useErrorChange((http, { status, inNextVersion = false }: Change) =>
    setErrorStatus(http, group.id, status, inNextVersion),
  );
  const isClosed = group.status === "resolved" || group.status === "ignored";
  // The first button stays mounted, so that it keeps the focus.
  return (
    <>
      {shared && <span className="text3">Also occurs outside your scope</span>}
      <SaveError error={change.error} />
      <GuardedButton
        needs="write"
        owner={owner}
        variant={isClosed ? "plain" : "primary"}
        title={isClosed ? undefined : "A later exception reopens the group"}
        onClick={() => change.mutate({ status: isClosed ? "open" : "resolved" })}
      >
        {isClosed ? "Reopen" : "Resolve"}
      </GuardedButton>
      {!isClosed && group.versions.some((one) => one.version !== "") && (
        <GuardedButton
          needs="write"
          owner={owner}
          title="Only an exception in a version that is not listed here reopens the group"
          onClick={() => change.mutate({ status: "resolved", inNextVersion: true })}
        >
          Resolve in the next version
        </GuardedButton>
      )}
      {!isClosed && (
        <GuardedButton
          needs="write"
          owner={owner}
          title="Hide the group and never notify of it"
          onClick={() => change.mutate({ status: "ignored" })}
        >
          Ignore
        </GuardedButton>
      )}
    </>
  );
}
