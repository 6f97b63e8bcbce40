import { LocalValue, useLocalValue } from "../../app/localValue";
import { readDashboard, type Dashboard } from "../model";

/** Dashboards by their names, as browsers kept them before the server did. */
type Shelf = Readonly<Record<string, Dashboard>>;

const local = new LocalValue("heliograph.dashboards", (text) => {
  const entries = entriesOf(text);
  return {
    entries,
    shelf: Object.fromEntries(entries.flatMap(([name, json]) => readable(name, json))) as Shelf,
  };
});

/** The dashboards still stored in this browser. Unreadable ones are hidden but not deleted. */
export function useShelf(): Shelf {
  return useLocalValue(local).shelf;
}

/** Forgets a dashboard that the server has. */
export function forget(name: string): void {
  const others = local.read().entries.filter(([one]) => one !== name);
  local.write(others.length === 0 ? null : JSON.stringify(Object.fromEntries(others)));
}

function entriesOf(text: string | null): [string, unknown][] {
  try {
    return Object.entries((JSON.parse(text ?? "{}") ?? {}) as Record<string, unknown>);
  } catch {
    return [];
  }
}

function readable(name: string, json: unknown): [string, Dashboard][] {
  try {
    return [[name, readDashboard(json)]];
  } catch {
    return [];
  }
}
