import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Pin } from "lucide-react";
import { useIsDenied } from "../app/rights";
import { keepTrace, listKeptTraces } from "../api/retention";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import controls from "../controls/controls.module.css";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { formatMinute } from "../time/format";
import menus from "./menus.module.css";

/** In code points, which stays within the server's limit of 200 characters. */
const TITLE_LENGTH_MAX = 100;

interface KeepTraceProps {
  readonly traceId: string;
  /** Describes the trace in the list of kept traces. */
  readonly title: string;
  readonly shared: SharedSearch;
}

/** Exempts a trace from retention, or links to the list of kept traces if it is in it. */
export default function KeepTrace({ traceId, title, shared }: KeepTraceProps) {
  const { http } = useSession();
  const queries = useQueryClient();
  const isDenied = useIsDenied();
  const kept = useQuery({
    enabled: !isDenied("RetentionService/ListKeptTraces"),
    queryKey: ["kept traces", http.tenant, traceId],
    queryFn: ({ signal }) => listKeptTraces(http, traceId, signal),
  }).data?.at(0);
  const keep = useMutation({
    mutationFn: () =>
      keepTrace(http, traceId, Array.from(title).slice(0, TITLE_LENGTH_MAX).join("")),
    onSuccess: () => queries.invalidateQueries({ queryKey: ["kept traces", http.tenant] }),
  });
  if (kept) {
    const label = `Kept until ${formatMinute(kept.until)}`;
    return (
      <Link
        to="/retention"
        search={shared}
        className={controls.button}
        aria-label={label}
        title={label}
      >
        <Pin size={14} fill="currentColor" aria-hidden="true" />
        <span className={menus.label}>Kept</span>
      </Link>
    );
  }
  return (
    <>
      {keep.error && (
        <span className="errorText cut" role="alert" title={plainText(keep.error.message)}>
          Could not keep the trace: {plainText(keep.error.message)}
        </span>
      )}
      <GuardedButton
        needs="write"
        rpc="RetentionService/KeepTrace"
        variant="ghost"
        aria-label="Keep this trace"
        title="Store this trace and its log records beyond their retention"
        disabled={keep.isPending}
        onClick={() => keep.mutate()}
      >
        <Pin size={14} aria-hidden="true" />
        <span className={menus.label}>Keep this trace</span>
      </GuardedButton>
    </>
  );
}
