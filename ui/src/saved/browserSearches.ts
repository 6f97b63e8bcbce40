import { LocalValue, useLocalValue } from "../app/localValue";

/** A trace search in the legacy browser storage: its name and URL query string. */
export interface BrowserSearch {
  readonly name: string;
  readonly search: string;
}

const local = new LocalValue("heliograph.searches", readSearches);

/** The searches that are still stored in this browser. */
export function useBrowserSearches(): readonly BrowserSearch[] {
  return useLocalValue(local);
}

/** Forgets a search that the server has. */
export function forgetSearch(search: BrowserSearch): void {
  const others = local.read().filter((one) => one.name !== search.name);
  local.write(others.length === 0 ? null : JSON.stringify(others));
}

export function readSearches(text: string | null): BrowserSearch[] {
  try {
    const list: unknown = JSON.parse(text ?? "[]");
    return Array.isArray(list)
      ? list.filter(
          (one): one is BrowserSearch =>
            typeof one?.name === "string" && typeof one?.search === "string",
        )
      : [];
  } catch {
    return [];
  }
}
