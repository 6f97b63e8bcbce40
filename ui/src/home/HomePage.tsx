import { useSearch } from "@tanstack/react-router";
import { useEffect, useMemo } from "react";
import { isEmpty } from "../api/status";
import { keepShared } from "../app/search";
import { useSession } from "../app/session";
import { useLasting } from "../app/useLasting";
import { Failure, LoadingBar, PartialStrip, StaleStrip } from "../controls/states";
import { Cost, StatusBar } from "../controls/StatusBar";
import { OpenIncidents } from "../incidents/OpenIncidents";
import { baselineName } from "../services/comparison";
import { useChanges } from "../services/useServices";
import type { UnixNanos } from "../time/units";
import { SkeletonRows } from "../traces/SkeletonRows";
import { ChangesView } from "./ChangesView";
import { StatusLights, useLiveStatus } from "./StatusLights";
import { SendDataPage } from "./SendDataPage";
import css from "./home.module.css";

const KEYS = [
  { keys: ["g"], does: "+ letter: go to page" },
  { keys: ["Ctrl K"], does: "search" },
  { keys: ["?"], does: "all" },
];

/** Ingest status and recent changes. An empty system shows how to send data instead. */
export function HomePage() {
  const status = useLiveStatus();
  const shared = keepShared(useSearch({ from: "/" }));
  if (status.data === undefined) {
    return status.error ? (
      <Failure
        what="Could not load the server status"
        error={status.error}
        retry={() => void status.refetch()}
      />
    ) : (
      <LoadingBar on />
    );
  }
  return isEmpty(status.data) ? (
    <SendDataPage />
  ) : (
    <div className={css.home}>
      <h1 className="hidden">Home</h1>
      <OpenIncidents shared={shared} />
      <StatusLights status={status.data} fetchedMillis={status.dataUpdatedAt} feed={undefined} />
      <RecentChanges newest={status.data.stores.traces.newest} />
    </div>
  );
}

/** @param newest when the newest span began */
function RecentChanges({ newest }: { readonly newest: UnixNanos }) {
  const search = useSearch({ from: "/" });
  const { range, rangeText, refresh } = useSession();
  const shared = useMemo(
    () => keepShared({ from: search.from, to: search.to, tenant: search.tenant }),
    [search.from, search.to, search.tenant],
  );
  const result = useChanges("", search.cmp, ["traces"]);
  const changes = useLasting(JSON.stringify([search.cmp, search.tenant]), result.data);
  // The first spans arrived after the page's query ran.
  const isBehind =
    changes?.now.spanCount === 0 &&
    !result.isFetching &&
    rangeText.to === "now" &&
    newest > range.end;
  useEffect(() => {
    if (isBehind) {
      refresh();
    }
  }, [isBehind, refresh]);
  return (
    <>
      <LoadingBar on={result.isFetching} />
      <PartialStrip statistics={changes?.statistics} />
      {result.error && changes && (
        <StaleStrip error={result.error} retry={() => void result.refetch()} />
      )}
      {result.error && !changes ? (
        <Failure
          what="Could not load changes"
          error={result.error}
          retry={() => void result.refetch()}
        />
      ) : changes ? (
        <ChangesView changes={changes} comparison={search.cmp} shared={shared} />
      ) : (
        <SkeletonRows />
      )}
      <StatusBar keys={KEYS}>
        <span>Compared with {baselineName(range, search.cmp, changes)}</span>
        <Cost statistics={changes?.statistics} />
      </StatusBar>
    </>
  );
}
