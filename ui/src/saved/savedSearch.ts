import {
  freeName,
  getDocument,
  listDocuments,
  newTeam,
  putDocument,
  type DocumentVersion,
} from "../api/documents";
import type { HttpClient } from "../api/http";
import { knownIdentity } from "../api/identity";
import { mayChange } from "../api/scope";

const KIND = "saved-search";

/** The pages whose searches can be saved, with their paths. */
const PATHS = {
  traces: "/traces",
  logs: "/logs",
  analyze: "/analyze",
  latency: "/analyze/latency",
  metrics: "/metrics/explore",
} as const;
export type SearchedPage = keyof typeof PATHS;

/** The shared and personal searches of a page. */
export async function listSearches(
  http: HttpClient,
  page: SearchedPage,
  signal?: AbortSignal,
): Promise<DocumentVersion[]> {
  const { documents } = await listDocuments(http, KIND, http.principal, signal);
  return documents
    .filter((one) => one.folder === page)
    .sort((a, b) => a.title.localeCompare(b.title, "en", { numeric: true }));
}

/**
 * The part of a URL that defines the search, without the tenant or the position in the results. Relative ranges stay
 * relative.
 */
export function searchOf(address: string): string {
  return address
    .replace(/^\?/, "")
    .split("&")
    .filter((part) => !/^(?:tenant|at|open)=/.test(part))
    .join("&");
}

/**
 * Saves a search. One of the same name and owner is replaced.
 *
 * @param owner empty for everybody's
 */
export async function saveSearch(
  http: HttpClient,
  page: SearchedPage,
  title: string,
  search: string,
  owner: string,
): Promise<void> {
  const known = (await listSearches(http, page)).filter((one) => one.key.owner === owner);
  const same = known.find(
    (one) =>
      one.title === title && (owner || mayChange(knownIdentity(), one.team, "write", http.tenant)),
  );
  const name =
    same?.key.name ??
    freeName(`${newTeam(http)} ${page} ${title}`, (wanted) =>
      known.some((one) => one.key.name === wanted),
    );
  await putDocument(
    http,
    { kind: KIND, name, owner },
    { version: 1, title, folder: page, search },
    same?.version ?? 0,
  );
}

/** The address that a saved search leads to. */
export async function addressOf(
  http: HttpClient,
  page: SearchedPage,
  { key }: DocumentVersion,
): Promise<string> {
  const { search } = (await getDocument(http, key)).json as { readonly search?: unknown };
  return `${PATHS[page]}?${String(search ?? "")}${http.tenant === "" ? "" : `&tenant=${encodeURIComponent(http.tenant)}`}`;
}
