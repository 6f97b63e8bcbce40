import { useMatches, useSearch } from "@tanstack/react-router";
import type { ErrorsSearch, HostsSearch, MapSearch } from "../app/search";
import { useSession } from "../app/session";

/** The pages that list or search the data of many services. */
const ROUTES: ReadonlySet<string> = new Set([
  "/",
  "/changes",
  "/incidents",
  "/slos",
  "/services",
  "/map",
  "/dependencies",
  "/errors",
  "/hosts",
  "/traces",
  "/logs",
  "/analyze",
  "/detection",
]);

/** A condition that selects a service, trace or span by name or ID, in any of the query languages. */
const NAMES_SUBJECT =
  /(?<!NOT )(?<![\w.-])(service|(resource)?\.?service[._]name|trace|(trace|span)[_:]id)\s*(=(?!~)|:(?!duration|root))/;

/** The selected namespace or team, as `HttpClient.filter` has it; undefined if it does not apply to the page. */
export function useFilter(): string | undefined {
  const { http } = useSession();
  const {
    ns,
    team,
    name,
    around,
    incident,
    service,
    q = "",
  } = useSearch({ strict: false }) as ErrorsSearch & HostsSearch & MapSearch;
  const applies = useMatches({ select: (matches) => ROUTES.has(matches.at(-1)?.routeId ?? "") });
  // A link from an incident to the logs of its cause must work, also if that is another team's service.
  const hasSubject = name || around || incident || service || NAMES_SUBJECT.test(q);
  if (!applies || hasSubject || http.tenant.startsWith("_")) {
    return undefined;
  }
  return String(new URLSearchParams(team ? { team } : ns ? { namespace: ns } : {}));
}
