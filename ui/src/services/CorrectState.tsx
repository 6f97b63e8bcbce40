import { useMutation, useQueryClient } from "@tanstack/react-query";
import { correctState, type Health } from "../api/states";
import { useSession } from "../app/session";
import { GuardedButton } from "../controls/GuardedButton";
import { ErrorMessage } from "../controls/states";
import { isAbnormal } from "./health";

interface CorrectStateProps {
  /** That of the service. */
  readonly health: Health | undefined;
  readonly operation: { readonly name: string; readonly kind: string } | undefined;
}

/** Changes whether an operation counts in its service's state, or else accepts that state. */
export default function CorrectState({ health, operation }: CorrectStateProps) {
  const { http } = useSession();
  const queries = useQueryClient();
  const isWork =
    operation !== undefined && health?.ignoredOperations.includes(operation.name) === true;
  const change = useMutation({
    mutationFn: (service: string) =>
      correctState(http, service, operation && { name: operation.name, isWork }),
    onSuccess: () => queries.invalidateQueries({ queryKey: ["health"] }),
  });
  // An incident has its own label for an expected change, and calls are not work.
  const applies = operation
    ? isWork || !["client", "producer"].includes(operation.kind)
    : isAbnormal(health) && health?.incidentIds.length === 0 && health.current.errorRatio <= 0.5;
  const [label, title] = !operation
    ? ["Accept", "The change is intended: make it the baseline"]
    : isWork
      ? ["Count as work", "It now counts as a probe, a poll or housekeeping"]
      : ["Ignore in state", "Treat it as a probe or as housekeeping"];
  return (
    health &&
    applies && (
      <>
        <ErrorMessage error={change.error} />
        <GuardedButton
          needs="write"
          rpc="StateService/CorrectState"
          title={title}
          onClick={() => change.mutate(health.node.name)}
        >
          {label}
        </GuardedButton>
      </>
    )
  );
}
