import { useQuery } from "@tanstack/react-query";
import { X } from "lucide-react";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { Age, whoMade } from "../../controls/Changed";
import { ErrorMessage } from "../../controls/states";
import { useDashboardSearch } from "../DashboardFrame";
import { listDashboardVersions } from "../stored";
import css from "./history.module.css";

interface HistoryPaneProps {
  readonly name: string;
  /** The version on display. */
  readonly shown: number;
  /** Below the list. */
  readonly children?: React.ReactNode;
}

/** The stored versions of a dashboard, with author and time. */
export default function HistoryPane({ name, shown, children }: HistoryPaneProps) {
  const { http } = useSession();
  const [, change] = useDashboardSearch();
  const versions = useQuery({
    queryKey: ["dashboard versions", http.tenant, name, shown],
    queryFn: ({ signal }) => listDashboardVersions(http, name, signal),
    staleTime: 0,
    placeholderData: (before) => before,
  });
  const newest = versions.data?.[0]?.version;
  return (
    <aside className={css.pane} aria-label="History">
      <header>
        <h2>History</h2>
        <Button
          variant="ghost"
          icon
          onClick={() => change({ pane: undefined, version: undefined })}
          aria-label="Close the history"
        >
          <X size={14} aria-hidden="true" />
        </Button>
      </header>
      <ErrorMessage error={versions.error} className={css.none} />
      <ul className={css.versions}>
        {versions.data?.map((one) => (
          <li key={one.version}>
            <button
              type="button"
              aria-current={one.version === shown || undefined}
              disabled={one.deleted}
              onClick={() =>
                change({ version: one.version === newest ? undefined : String(one.version) })
              }
            >
              <b>{one.version}</b>
              <span className="cut">
                {whoMade(one)}
                {one.deleted && " deleted it"}
              </span>
              <Age of={one} />
            </button>
          </li>
        ))}
      </ul>
      {children}
    </aside>
  );
}
