import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { GuardedButton } from "../controls/GuardedButton";
import { DashboardFrame } from "./DashboardFrame";
import { forget } from "./local/shelf";
import type { Dashboard } from "./model";
import { createDashboard } from "./stored";
import { dashboardKey } from "./useWorkingCopy";
import css from "./dashboards.module.css";

interface UnsavedDashboardProps {
  readonly name: string;
  readonly dashboard: Dashboard;
  /** The source of this dashboard, which is not saved on the server. */
  readonly from: "link" | "browser";
  /** Whether the server has another one of this name. */
  readonly isOther: boolean;
}

/** A dashboard that is not stored on the server. It can be viewed and saved. */
export function UnsavedDashboard({ name, dashboard, from, isOther }: UnsavedDashboardProps) {
  const { http } = useSession();
  const navigate = useNavigate({ from: "/dashboards/$id" });
  const queries = useQueryClient();
  const saving = useMutation({
    mutationFn: () => createDashboard(http, dashboard, name),
    onSuccess: (stored) => {
      const id = stored.info.key.name;
      queries.setQueryData(dashboardKey(http.tenant, id), stored);
      if (from === "browser") {
        forget(name);
      }
      void navigate({ params: { id }, hash: "", search: true, replace: true });
    },
  });
  const says =
    from === "browser"
      ? "This dashboard is stored only in this browser."
      : isOther
        ? "The dashboard in this link differs from the version on the server."
        : "This dashboard is embedded in the link and is not saved on the server.";
  return (
    <DashboardFrame
      dashboard={dashboard}
      notices={
        <div className={css.notice} role="status">
          <span>
            {says}
            {saving.error && <span className="errorText"> {saving.error.message}</span>}
          </span>
          <GuardedButton
            needs="write"
            variant="primary"
            onClick={() => saving.mutate()}
            disabled={saving.isPending}
          >
            {isOther ? "Save as new dashboard" : "Save to server"}
          </GuardedButton>
          {isOther && (
            <Button onClick={() => void navigate({ hash: "", search: true })}>
              Show server version
            </Button>
          )}
        </div>
      }
    />
  );
}
