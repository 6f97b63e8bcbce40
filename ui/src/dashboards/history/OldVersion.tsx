import { useMutation, useQuery } from "@tanstack/react-query";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { whoMade } from "../../controls/Changed";
import { GuardedButton } from "../../controls/GuardedButton";
import { Failure, LoadingBar } from "../../controls/states";
import { formatWall } from "../../time/format";
import { DashboardFrame, useDashboardSearch } from "../DashboardFrame";
import dashboards from "../dashboards.module.css";
import { loadDashboard, restoreDashboard } from "../stored";
import type { WorkingCopy } from "../useWorkingCopy";
import { DifferenceList } from "./DifferenceList";
import HistoryPane from "./HistoryPane";
import css from "./history.module.css";

interface OldVersionProps {
  readonly copy: WorkingCopy;
  readonly version: number;
}

/** An earlier version of a dashboard, with the changes since then and a restore button. */
export default function OldVersion({ copy, version }: OldVersionProps) {
  const { http } = useSession();
  const [, change] = useDashboardSearch();
  const { name, stored } = copy;
  const old = useQuery({
    queryKey: ["dashboard version", http.tenant, name, version],
    queryFn: ({ signal }) => loadDashboard(http, name, version, signal),
  });
  const restoring = useMutation({
    mutationFn: () => restoreDashboard(http, name, version, stored?.info.version ?? 0),
    onSettled: copy.reload,
    onSuccess: () => change({ version: undefined }),
  });
  if (old.isPending) {
    return <LoadingBar on />;
  }
  if (!old.data?.dashboard) {
    return (
      <Failure
        what={`Version ${version} is no longer available`}
        query={{
          error: old.error ?? "The server keeps the last 50 versions.",
          refetch: () => change({ version: undefined }),
        }}
      />
    );
  }
  const { info, dashboard } = old.data;
  return (
    <DashboardFrame
      dashboard={dashboard}
      notices={
        <div className={dashboards.notice} role="status">
          <span>
            Version {version}, by {whoMade(info)} at {formatWall(info.changed)}
            {copy.isChanged && ". Save or discard your changes before you restore it"}
            {restoring.error && <span className="errorText"> {restoring.error.message}</span>}
          </span>
          <GuardedButton
            needs="write"
            owner={stored?.info.team}
            variant="primary"
            onClick={() => restoring.mutate()}
            disabled={copy.isChanged || restoring.isPending}
          >
            Restore version
          </GuardedButton>
          <Button onClick={() => change({ version: undefined })}>Show latest version</Button>
        </div>
      }
      pane={
        <HistoryPane name={name} shown={version}>
          {stored?.dashboard && (
            <section className={css.since}>
              <h3>Changes since this version</h3>
              <DifferenceList before={dashboard} after={stored.dashboard} />
            </section>
          )}
        </HistoryPane>
      }
    />
  );
}
