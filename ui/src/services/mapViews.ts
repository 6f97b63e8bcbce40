import type { Incident } from "../api/incidents";
import { around, byUrgency, type MapEdge, type MapNode, type ServiceGraph } from "./graph";
import { isAbnormal } from "./health";

/* The parts of the service graph that the map can show. */

/** Some nodes, and the edges that pass a test with both of their ends. */
function part(
  { nodes, edges }: ServiceGraph,
  ids: Iterable<string>,
  isKept: (edge: MapEdge) => boolean,
): ServiceGraph {
  const kept = edges.filter(isKept);
  const all = new Set([...ids, ...kept.flatMap((edge) => [edge.from, edge.to])]);
  return { nodes: new Map([...nodes].filter(([id]) => all.has(id))), edges: kept };
}

/** Some nodes with their callers and callees. */
export function withNeighbours(graph: ServiceGraph, ids: readonly string[]): ServiceGraph {
  const own = new Set(ids);
  return part(graph, own, ({ from, to }) => own.has(from) || own.has(to));
}

/**
 * A team's services with their neighbours. The cause of their failures can be further away, so
 * calls to abnormal nodes are followed to their end, as in `cart → pricing → rates → rates-db`.
 */
export function withCauses(graph: ServiceGraph, ids: readonly string[]): ServiceGraph {
  const [own, reached] = [new Set(ids), new Set(ids)];
  const toAbnormal = graph.edges.filter(({ to }) => isAbnormal(graph.nodes.get(to)?.health));
  for (const id of reached) {
    toAbnormal.filter(({ from }) => from === id).forEach(({ to }) => reached.add(to));
  }
  return part(
    graph,
    own,
    ({ from, to }) => own.has(from) || own.has(to) || (reached.has(from) && reached.has(to)),
  );
}

type Fault = Pick<Incident, "services" | "origin" | "rootCause">;

/** The nodes in which an incident started: its origin, or else its first strong suspect. A host or zone has none. */
export function originsOf({ nodes }: ServiceGraph, { origin, rootCause }: Fault): string[] {
  const suspect = rootCause?.suspects.find((one) => !one.weak);
  const isOrigin = ({ name, type }: MapNode) =>
    origin?.name
      ? name === origin.name && origin.kind === (type === "service" ? type : "dependency")
      : name === suspect?.service && type === suspect.type;
  return [...nodes.values()].filter(isOrigin).map(({ id }) => id);
}

/** The calls among an incident's services and its origin, also through one service without a finding. */
export function pathsOf(graph: ServiceGraph, incident: Fault): ServiceGraph {
  const origins = originsOf(graph, incident);
  const ids = new Set([...incident.services, ...origins]);
  if (ids.size === 1) {
    return around(graph, [...ids][0], 1);
  }
  const called = new Set(graph.edges.filter(({ from }) => ids.has(from)).map(({ to }) => to));
  graph.edges
    .filter(({ from, to }) => called.has(from) && origins.includes(to))
    .forEach(({ from }) => ids.add(from));
  return part(graph, ids, ({ from, to }) => ids.has(from) && ids.has(to));
}

/** Keeps the nearest and most urgent callers of a node, and as many callees. */
export function nearest(graph: ServiceGraph, focus: string, sideMax: number): ServiceGraph {
  const edges = graph.edges.toSorted(byUrgency);
  const side = (near: "from" | "to", far: "from" | "to") => {
    const found = new Set([focus]);
    for (const id of found) {
      edges.forEach((edge) => edge[near] === id && found.size <= sideMax && found.add(edge[far]));
    }
    return found;
  };
  const ids = new Set([...side("from", "to"), ...side("to", "from")]);
  return part(graph, ids, ({ from, to }) => ids.has(from) && ids.has(to));
}
