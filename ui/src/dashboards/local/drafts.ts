import { LocalValue, useLocalValue } from "../../app/localValue";
import { readDashboard, type Dashboard } from "../model";

/** Unsaved changes. */
export interface Draft {
  /** The version that they began with; 0 for a new dashboard. */
  readonly base: number;
  readonly dashboard: Dashboard;
}

type Drafts = Readonly<Record<string, Draft>>;

/** The placeholder name of an unsaved dashboard. It is not a valid document name. */
export const NEW = "_new";

const drafts = new LocalValue<Drafts>("heliograph.drafts", (text) => {
  try {
    const entries = Object.entries(
      JSON.parse(text ?? "{}") as Record<string, { base: number; dashboard: unknown }>,
    );
    return Object.fromEntries(
      entries.map(([place, { base, dashboard }]) => [
        place,
        { base: Number(base), dashboard: readDashboard(dashboard) },
      ]),
    );
  } catch {
    return {};
  }
});

/** By tenant and name: `TENANT/NAME`. */
export function useDrafts(): Drafts {
  return useLocalValue(drafts);
}

export function draftOf(tenant: string, name: string): Draft | undefined {
  return drafts.read()[`${tenant}/${name}`];
}

/** Whether drafts survive a reload. Browser storage may be disabled. */
export function areDraftsPersisted(): boolean {
  return drafts.isPersisted;
}

/** @param draft undefined to forget it */
export function storeDraft(tenant: string, name: string, draft: Draft | undefined): void {
  const { [`${tenant}/${name}`]: _, ...others } = drafts.read();
  const next = draft === undefined ? others : { ...others, [`${tenant}/${name}`]: draft };
  drafts.write(Object.keys(next).length === 0 ? null : JSON.stringify(next));
}
