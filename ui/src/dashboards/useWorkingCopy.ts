import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useCallback, useState } from "react";
import type { DocumentVersion } from "../api/documents";
import { ApiError } from "../api/http";
import { useSession } from "../app/session";
import { draftOf, storeDraft, NEW, useDrafts } from "./local/drafts";
import type { Dashboard } from "./model";
import { createDashboard, loadDashboard, saveDashboard, type StoredDashboard } from "./stored";

/**
 * The polling interval of an open dashboard, so that an editor notices concurrent changes early.
 */
const FRESH_MILLIS = 15_000;

/** A dashboard with its unsaved local edits, which survive a reload. */
export interface WorkingCopy {
  readonly name: string;
  /** With the changes; undefined where there is none. */
  readonly dashboard: Dashboard | undefined;
  /** As the server has it. */
  readonly stored: StoredDashboard | null | undefined;
  readonly isPending: boolean;
  readonly isChanged: boolean;
  /** A version that another user saved after these edits began. */
  readonly newer: DocumentVersion | undefined;
  readonly error: Error | null;
  readonly reload: () => void;
  /** @param what names the changed field, so that consecutive changes to it are undone together */
  readonly change: (next: Dashboard, what?: string) => void;
  /** Starts an edit that changes nothing yet, so that a newer version does not replace this one. */
  readonly beginEdit: () => void;
  readonly undo: (() => void) | undefined;
  readonly discard: () => void;
  /** Changes were made since the page was opened. */
  readonly isTouched: boolean;
  readonly isSaving: boolean;
  /**
   * @param how `over` overwrites another user's version, which stays in the history
   * @returns whether the save succeeded
   */
  readonly save: (how?: "over" | "copy") => Promise<boolean>;
}

const BLANK: Dashboard = { version: 1, title: "New dashboard", variables: [], panels: [] };

interface Step {
  readonly before: Dashboard;
  readonly what: string | undefined;
}

/** @param saved called with a dashboard's name after it was saved under another one */
export function useWorkingCopy(name: string, saved: (name: string) => void): WorkingCopy {
  const { http } = useSession();
  const { tenant } = http;
  const queries = useQueryClient();
  const [steps, setSteps] = useState<readonly Step[]>([]);
  const draft = useDrafts()[`${tenant}/${name}`];
  const found = useQuery({
    queryKey: dashboardKey(tenant, name),
    enabled: name !== NEW,
    queryFn: ({ signal }) => loadDashboard(http, name, 0, signal),
    staleTime: 0,
    refetchInterval: FRESH_MILLIS,
    refetchOnWindowFocus: true,
  });
  const stored = found.data;
  const version = stored?.info.version ?? 0;
  const dashboard = draft?.dashboard ?? (name === NEW ? BLANK : stored?.dashboard);

  const put = useCallback(
    (next: Dashboard, base: number) => {
      const isSame =
        stored?.dashboard !== undefined &&
        base === version &&
        JSON.stringify(next) === JSON.stringify(stored.dashboard);
      storeDraft(tenant, name, isSame ? undefined : { base, dashboard: next });
    },
    [tenant, name, stored, version],
  );
  const change = useCallback(
    (next: Dashboard, what?: string) => {
      if (dashboard !== undefined) {
        setSteps((before) =>
          what !== undefined && before.at(-1)?.what === what
            ? before
            : [...before, { before: dashboard, what }],
        );
      }
      put(next, draft?.base ?? version);
    },
    [dashboard, draft, version, put],
  );
  const saving = useMutation({
    mutationFn: async (how: "over" | "copy" | undefined) => {
      const kept = draftOf(tenant, name);
      const next = kept?.dashboard ?? dashboard;
      if (next === undefined) {
        throw new Error(`Dashboard ${name} not found`);
      }
      const result =
        how === "copy"
          ? await createDashboard(http, { ...next, title: `${next.title} (copy)` })
          : name === NEW
            ? await createDashboard(http, next)
            : await saveDashboard(
                http,
                name,
                next,
                how === "over" ? version : (kept?.base ?? version),
              );
      return { result, next };
    },
    onSuccess: ({ result, next }) => {
      const own = result.info.key.name;
      queries.setQueryData(dashboardKey(tenant, own), result);
      void queries.invalidateQueries({ queryKey: ["dashboards", tenant] });
      const kept = draftOf(tenant, name);
      // Edits made during the save remain unsaved.
      const isLater = kept !== undefined && JSON.stringify(kept.dashboard) !== JSON.stringify(next);
      storeDraft(tenant, name, undefined);
      if (isLater) {
        storeDraft(tenant, own, { base: result.info.version, dashboard: kept.dashboard });
      }
      if (own !== name) {
        saved(own);
      }
    },
    onError: (error) => error instanceof ApiError && error.isConflict && void found.refetch(),
  });
  const isConflict = saving.error instanceof ApiError && saving.error.isConflict;
  return {
    name,
    dashboard,
    stored,
    isPending: found.isLoading && draft === undefined,
    isChanged: draft !== undefined,
    newer: draft && draft.base < version ? stored?.info : undefined,
    error: (isConflict ? null : saving.error) ?? (dashboard === undefined ? found.error : null),
    reload: () => void found.refetch(),
    change,
    beginEdit: () => {
      if (dashboard && !draft) {
        storeDraft(tenant, name, { base: version, dashboard });
      }
    },
    undo:
      steps.length === 0
        ? undefined
        : () => {
            put(steps[steps.length - 1].before, draft?.base ?? version);
            setSteps(steps.slice(0, -1));
          },
    discard: () => {
      if (draft) {
        setSteps([...steps, { before: draft.dashboard, what: undefined }]);
      }
      storeDraft(tenant, name, undefined);
    },
    isTouched: steps.length > 0,
    isSaving: saving.isPending,
    save: (how) =>
      saving.mutateAsync(how).then(
        () => true,
        () => false,
      ),
  };
}

export function dashboardKey(tenant: string, name: string): readonly string[] {
  return ["dashboard", tenant, name];
}
