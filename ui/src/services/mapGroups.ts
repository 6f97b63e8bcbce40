import type { ServiceGroups } from "../api/serviceGroups";
import type { MapBand, MapEdge, MapNode, ServiceGraph } from "./graph";
import { isAbnormal, toneOf } from "./health";
import { grouped } from "../rows/grouped";

const SHARED: Partial<Record<MapNode["type"], string>> = {
  database: "Shared databases",
  messaging: "Shared queues",
  external: "External hosts",
};
const OTHERS = "Other services";

/**
 * The name of each node's group. A service is grouped by its namespace if the tenant has several,
 * or else by its team, or else by a first word that it shares, as `cart` in `cart-api` and `cart-web`.
 * A database or queue joins the group of its users if they are all in one.
 */
export function groupNames(
  { nodes, edges }: ServiceGraph,
  { namespaces, teams }: Omit<ServiceGroups, "services">,
): Map<string, string> {
  const declared = new Map(
    [...teams, ...(namespaces.length > 1 ? namespaces : [])].flatMap(({ name, services }) =>
      services.map((one) => [one, name] as const),
    ),
  );
  const services = [...nodes.values()].filter(({ type }) => type === "service");
  const names = new Map<string, string>();
  for (const [word, members] of grouped(services, ({ name }) => name.split(/[-_./]/)[0])) {
    members.forEach(({ id }) =>
      names.set(id, declared.get(id) ?? (word && members.length > 1 ? word : OTHERS)),
    );
  }
  const calls = grouped(edges, ({ from, to }) => (names.has(from) ? to : from));
  for (const { id, type } of nodes.values()) {
    if (type !== "service") {
      const users = new Set(
        calls.get(id)?.map(({ from, to }) => names.get(from === id ? to : from)),
      );
      names.set(id, (users.size === 1 ? [...users][0] : SHARED[type]) ?? OTHERS);
    }
  }
  return names;
}

/**
 * Replaces the nodes of each collapsed group with one node, and adds up the calls between groups.
 *
 * @param pinned the nodes that stay outside the groups, at the top
 */
export function condensed(
  graph: ServiceGraph,
  names: ReadonlyMap<string, string>,
  pinned: readonly MapBand[],
  expanded: readonly string[],
): ServiceGraph {
  const rest = new Map(graph.nodes);
  const top = pinned.map((band) => ({ ...band, ids: band.ids.filter((id) => rest.delete(id)) }));
  const groups = grouped([...rest.values()].sort(byState), ({ id }) => names.get(id) ?? OTHERS);
  const open = [...new Set(expanded)].map((title) => ({
    title,
    ids: groups.get(title)?.map(({ id }) => id) ?? [],
    isExpanded: true,
  }));
  const cards = [...groups]
    .filter(([name]) => !expanded.includes(name))
    .map(([name, members]) => cardOf(name, members))
    .sort(byState);
  const cardIds = new Map(
    cards.flatMap(({ id, members = [] }) => members.map((one) => [one.id, id] as const)),
  );
  return {
    nodes: new Map(
      [...graph.nodes.values(), ...cards]
        .filter(({ id }) => !cardIds.has(id))
        .map((one) => [one.id, one]),
    ),
    edges: merged(graph.edges, (id) => cardIds.get(id) ?? id),
    bands: [
      ...top,
      ...open,
      { title: "Groups, the most abnormal first", ids: cards.map(({ id }) => id) },
    ].filter(({ ids }) => ids.length > 0),
  };
}

function cardOf(name: string, members: readonly MapNode[]): MapNode {
  return members.length === 1
    ? members[0]
    : {
        id: `group ${name}`,
        name,
        type: "unspecified",
        count: 0,
        errors: 0,
        p99: undefined,
        members,
      };
}

function abnormalCount(node: MapNode): number {
  return (node.members ?? [node]).filter(({ health }) => isAbnormal(health)).length;
}

const isRed = ({ health }: MapNode) => Number(toneOf(health) === "errorText");

function byState(a: MapNode, b: MapNode): number {
  return abnormalCount(b) - abnormalCount(a) || isRed(b) - isRed(a) || (a.name < b.name ? -1 : 1);
}

/** Percentiles cannot be added, so an edge that stands for several has none. */
function merged(edges: readonly MapEdge[], shownAs: (id: string) => string): MapEdge[] {
  const moved = edges
    .map((edge) => ({ ...edge, from: shownAs(edge.from), to: shownAs(edge.to) }))
    .filter(({ from, to }) => from !== to);
  return [...grouped(moved, ({ from, to }) => `${from}\n${to}`).values()].map((parallel) => ({
    ...parallel[0],
    count: parallel.reduce((sum, one) => sum + one.count, 0),
    errors: parallel.reduce((sum, one) => sum + one.errors, 0),
    p99: parallel.length === 1 ? parallel[0].p99 : 0,
    isFailing: parallel.some((one) => one.isFailing),
  }));
}
