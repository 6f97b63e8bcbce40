import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useIdentity } from "../api/identity";
import { mayChange } from "../api/scope";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { ErrorMessage } from "../controls/states";
import { draftOf, storeDraft, NEW } from "./local/drafts";
import { withPanel, type Panel } from "./model";
import { SHOWN_NAMES } from "./names";
import { listDashboards, loadDashboard, saveDashboard } from "./stored";
import { dashboardKey } from "./useWorkingCopy";
import { FilterNotSaved } from "../controls/FilterNotSaved";
import css from "./dashboards.module.css";

interface DashboardChoiceProps {
  readonly panel: Omit<Panel, "at">;
  readonly alternative?: Omit<Panel, "at">;
  readonly shared: SharedSearch;
  readonly close: () => void;
}

/** The dashboards that a panel can be added to. */
export default function DashboardChoice({
  panel: preferred,
  alternative,
  shared,
  close,
}: DashboardChoiceProps) {
  const [isAlternative, setAlternative] = useState(false);
  const panel = (isAlternative && alternative) || preferred;
  const { http } = useSession();
  const identity = useIdentity();
  const navigate = useNavigate();
  const queries = useQueryClient();
  const known = useQuery({
    queryKey: ["dashboards", http.tenant],
    queryFn: ({ signal }) => listDashboards(http, signal),
  });
  const adding = useMutation({
    mutationFn: async (name: string) => {
      const draft = draftOf(http.tenant, name);
      if (draft || name === NEW) {
        const dashboard = draft?.dashboard ?? {
          version: 1,
          title: "New dashboard",
          variables: [],
          panels: [],
        };
        storeDraft(http.tenant, name, {
          base: draft?.base ?? 0,
          dashboard: withPanel(dashboard, panel),
        });
        return;
      }
      const stored = await loadDashboard(http, name);
      if (!stored?.dashboard) {
        throw new Error("This dashboard has been deleted. Choose another one.");
      }
      queries.setQueryData(
        dashboardKey(http.tenant, name),
        await saveDashboard(http, name, withPanel(stored.dashboard, panel), stored.info.version),
      );
    },
    onSuccess: (_, id) => {
      close();
      void navigate({ to: "/dashboards/$id", params: { id }, search: { ...shared } });
    },
  });
  return (
    <>
      <FilterNotSaved />
      {alternative && (
        <div className={css.panelChoice} role="radiogroup" aria-label="Panel to add">
          {[preferred, alternative].map((one) => (
            <label key={one.show}>
              <input
                type="radio"
                name="panel"
                checked={one === panel}
                onChange={() => setAlternative(one === alternative)}
              />
              {SHOWN_NAMES[one.show]}
            </label>
          ))}
        </div>
      )}
      {known.data?.documents
        .filter(({ team }) => mayChange(identity, team, "write", http.tenant))
        .map(({ key: { name }, title }) => (
          <button key={name} type="button" onClick={() => adding.mutate(name)}>
            {title || name}
          </button>
        ))}
      <button type="button" onClick={() => adding.mutate(NEW)}>
        New dashboard
      </button>
      <ErrorMessage error={adding.error ?? known.error} />
    </>
  );
}
