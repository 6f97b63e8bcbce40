import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { keepTrace, listKeptTraces, releaseTrace, type KeptTrace } from "../../api/retention";
import type { SharedSearch } from "../../app/search";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { GuardedButton } from "../../controls/GuardedButton";
import { plainText } from "../../controls/plainText";
import { formatMinute } from "../../time/format";
import { MILLISECOND } from "../../time/units";
import { Table } from "../parts";
import css from "../usage.module.css";
import { periodOf } from "./ruleDraft";

const nameOf = (trace: KeptTrace) => plainText(trace.title || trace.traceId);

/** The traces that users keep beyond the rules. */
export function KeptTraces({ shared }: { readonly shared: SharedSearch }) {
  const { http } = useSession();
  const queries = useQueryClient();
  const list = useQuery({
    queryKey: ["kept traces", http.tenant],
    queryFn: ({ signal }) => listKeptTraces(http, "", signal),
    staleTime: 0,
  });
  const onSettled = () => queries.invalidateQueries({ queryKey: ["kept traces", http.tenant] });
  const release = useMutation({
    mutationFn: (trace: KeptTrace) => releaseTrace(http, trace.traceId),
    onSettled,
  });
  const undo = useMutation({
    mutationFn: ({ traceId, title, until }: KeptTrace) =>
      keepTrace(http, traceId, title, periodOf(Number(until) - Date.now() * MILLISECOND)),
    onSuccess: () => release.reset(),
    onSettled,
  });
  const error = list.error ?? release.error ?? undo.error;
  return (
    <section aria-label="Kept traces">
      <h2>Kept traces</h2>
      <p>
        <b>Keep this trace</b> on a trace's page stores it with its log records, whatever the rules
        say. Traces that incidents cite are also kept, but are not listed here.
      </p>
      {error && (
        <p role="alert">
          <span className="errorText">{plainText(error.message)}</span>
        </p>
      )}
      {release.isSuccess && (
        <p role="status">
          Released {nameOf(release.variables)}. The rules apply to it from{" "}
          {formatMinute(release.data)}.{" "}
          <Button onClick={() => undo.mutate(release.variables)}>Undo</Button>
        </p>
      )}
      {list.data && list.data.length > 0 && (
        <Table
          name="List of kept traces"
          head={
            <>
              <th>Trace</th>
              <th>Start</th>
              <th>Kept until</th>
              <th className={css.words}>Kept by</th>
              <th>Action</th>
            </>
          }
          rows={list.data}
        >
          {(trace) => (
            <tr key={trace.traceId}>
              <th scope="row" title={trace.traceId}>
                <Link to="/trace/$traceId" params={{ traceId: trace.traceId }} search={shared}>
                  {nameOf(trace)}
                </Link>
              </th>
              <td>{formatMinute(trace.start)}</td>
              <td>{formatMinute(trace.until)}</td>
              <td className={css.words}>{plainText(trace.principal)}</td>
              <td>
                <GuardedButton
                  needs="write"
                  rpc="RetentionService/ReleaseTrace"
                  variant="ghost"
                  aria-label={`Release ${nameOf(trace)}`}
                  onClick={() => release.mutate(trace)}
                >
                  Release
                </GuardedButton>
              </td>
            </tr>
          )}
        </Table>
      )}
    </section>
  );
}
