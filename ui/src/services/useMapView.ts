import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { getIncident, type Incident } from "../api/incidents";
import type { MapSearch } from "../app/search";
import { useSession } from "../app/session";
import { around, type ServiceGraph } from "./graph";
import { condensed, groupNames } from "./mapGroups";
import { CONDENSED, GRID, WHOLE } from "./mapVariant";
import { originsOf, pathsOf, withCauses, withNeighbours } from "./mapViews";
import { useOpenIncidents } from "./useOpenIncidents";
import { filterName, filtersOf, useServiceGroups } from "../app/useServiceGroups";

/** More nodes than these do not fit the page in layers, and in a grid. */
const LAYERED_MAX = 40;
const GRID_MAX = 150;

/** The names in `MapSearch.open`. */
export function expandedGroups(open = ""): string[] {
  return [...new URLSearchParams(open.replaceAll(",", "&")).keys()];
}

/**
 * The part of the graph that the URL selects, and how it is drawn.
 *
 * @param filter see `HttpClient.filter`
 * @param text in the names of the nodes to find, in lower case
 */
export function useMapView(
  whole: ServiceGraph | undefined,
  search: MapSearch,
  filter: string,
  text: string,
) {
  const { http, nowMillis } = useSession();
  const groupsQuery = useServiceGroups();
  const open = useOpenIncidents().data?.incidents;
  const incidentQuery = useQuery({
    queryKey: ["incident on map", http.tenant, search.incident, nowMillis],
    queryFn: ({ signal }) => getIncident(http, search.incident ?? "", signal),
    enabled: search.incident !== undefined,
    placeholderData: (data, query) => (query?.queryKey[2] === search.incident ? data : undefined),
  });
  const [groups, incident] = [groupsQuery.data, incidentQuery.data];
  const view = useMemo(() => {
    if (!whole || !groups || (search.incident && !incident)) {
      return undefined;
    }
    const own = filter ? (filtersOf(groups).get(filter) ?? []) : undefined;
    const part = partOf(whole, search, incident, own);
    const found = [...part.nodes.values()]
      .filter(({ name }) => text && name.toLowerCase().includes(text))
      .map(({ id }) => id);
    const graph = text ? withNeighbours(part, found) : part;
    const isLarge = whole.nodes.size > GRID_MAX;
    if (!isLarge || graph.nodes.size <= LAYERED_MAX) {
      return {
        graph,
        drawn: graph,
        isLarge,
        variant: graph.nodes.size > LAYERED_MAX ? GRID : WHOLE,
      };
    }
    const faults = incident ? [incident] : (open ?? []).filter(({ state }) => state === "ongoing");
    const pinned = [
      { title: "Found", ids: found },

      {
        title: incident ? "Likely cause" : "Likely causes of ongoing incidents",
        ids: faults.flatMap((one) => originsOf(graph, one)).filter((id) => id !== search.around),
      },
      {
        title: "Callees",
        ids: graph.edges.filter(({ from }) => from === search.around).map(({ to }) => to),
      },
      { title: "Selected, with its callers below", ids: search.around ? [search.around] : [] },
      { title: filterName(filter), ids: own ?? [] },
    ].filter(({ ids }) => new Set(ids).size <= LAYERED_MAX);
    const drawn = condensed(graph, groupNames(whole, groups), pinned, expandedGroups(search.open));
    return { graph, drawn, isLarge, variant: CONDENSED };
  }, [whole, groups, incident, open, search, filter, text]);
  return { view, incident, queries: [groupsQuery, incidentQuery] };
}

function partOf(
  whole: ServiceGraph,
  search: MapSearch,
  incident: Incident | undefined,
  own: readonly string[] | undefined,
): ServiceGraph {
  if (incident) {
    return pathsOf(whole, incident);
  }
  if (search.around) {
    return around(whole, search.around, Number(search.depth ?? 1));
  }
  return own ? withCauses(whole, own) : whole;
}
