import type { GraphNode, ServiceFigures, ServiceGraph as ApiGraph } from "../api/red";
import type { Health } from "../api/states";

/** A caller or callee: a service, database, queue or external host. */
export interface MapNode {
  readonly id: string;
  readonly name: string;
  readonly type: GraphNode["type"];
  /** The TraceQL condition for the spans that name a node that is not a service. */
  readonly spanCondition?: string;
  /** A service's requests. For other nodes, the incoming calls, or the outgoing ones if there are none. */
  readonly count: number;
  readonly errors: number;
  readonly p99: number | undefined;
  /** The node is another team's service, so its figures are unknown. */
  readonly outsideScope?: boolean;
  readonly health?: Health | undefined;
  /** The nodes that a collapsed group stands for, the abnormal ones first. A group has no figures. */
  readonly members?: readonly MapNode[];
}

export interface MapEdge {
  readonly from: string;
  readonly to: string;
  readonly count: number;
  readonly errors: number;
  /** Measured at the caller. */
  readonly p99: number;
  /** Whether the callee is failing, and these calls are among those that fail. `errors` then has the current ratio. */
  readonly isFailing?: boolean;
}

/** A titled section of a condensed map. */
export interface MapBand {
  readonly title: string;
  readonly ids: readonly string[];
  /** Whether it is a group that the user expanded. The title is then the group's name. */
  readonly isExpanded?: boolean;
}

export interface ServiceGraph {
  /** If present, each node is in one of them. */
  readonly bands?: readonly MapBand[];
  readonly nodes: ReadonlyMap<string, MapNode>;
  readonly edges: readonly MapEdge[];
}

export function nodeId({ type, name }: Pick<GraphNode, "type" | "name">): string {
  return type === "service" ? name : `${type} ${name}`;
}

/** Services without calls are nodes too. */
export function graphOf(
  { calls, dependencies }: Pick<ApiGraph, "calls" | "dependencies">,
  services: readonly ServiceFigures[],
  health: ReadonlyMap<string, Health>,
): ServiceGraph {
  const ends = new Map<string, Pick<MapNode, "type" | "name" | "spanCondition">>(
    services.map(({ name }) => [name, { type: "service", name, spanCondition: "" }]),
  );
  calls.forEach((one) => [one.from, one.to].forEach((node) => ends.set(nodeId(node), node)));
  // Only these have span conditions.
  dependencies.forEach(({ node }) => ends.set(nodeId(node), node));
  const figures = new Map([
    ...services.map((one) => [one.name, one.requests] as const),
    ...dependencies.map((one) => [nodeId(one.node), one.figures] as const),
  ]);
  const nodes = new Map(
    [...ends].map(([id, node]): [string, MapNode] => {
      const { spanCount: count = 0, errorCount: errors = 0, p99 } = figures.get(id) ?? {};
      return [
        id,
        { ...node, id, count, errors, p99: count > 0 ? p99 : undefined, health: health.get(id) },
      ];
    }),
  );
  const edges = calls
    .filter((one) => nodeId(one.from) !== nodeId(one.to))
    .map(({ from, to, figures: { spanCount, errorCount, p99 } }) => {
      const count = health.get(nodeId(to))?.state === "silent" ? 0 : spanCount;
      const failing = health
        .get(nodeId(to))
        ?.failingCallers.find((one) => nodeId(one.node) === nodeId(from));
      const errors = failing ? count * failing.errorRatio : Math.min(count, errorCount);
      return {
        from: nodeId(from),
        to: nodeId(to),
        count,
        errors,
        p99,
        isFailing: failing !== undefined,
      };
    });
  return { nodes, edges };
}

/** The callers and callees of a node up to `depth` hops, without edges that bypass the node. */
export function around({ nodes, edges }: ServiceGraph, focus: string, depth: number): ServiceGraph {
  const reach = (next: (edge: MapEdge, at: string) => string | undefined) => {
    const found = new Map([[focus, 0]]);
    for (const [at, distance] of found) {
      if (distance < depth) {
        edges.forEach((edge) => {
          const other = next(edge, at);
          if (other !== undefined && !found.has(other)) {
            found.set(other, distance + 1);
          }
        });
      }
    }
    return found;
  };
  const callers = reach((edge, at) => (edge.to === at ? edge.from : undefined));
  const callees = reach((edge, at) => (edge.from === at ? edge.to : undefined));
  const leads = (side: ReadonlyMap<string, number>, far: string, near: string) =>
    (side.get(far) ?? -1) === (side.get(near) ?? -9) + 1;
  const kept = edges.filter(
    (edge) => leads(callers, edge.from, edge.to) || leads(callees, edge.to, edge.from),
  );
  const ids = new Set([focus, ...kept.flatMap((edge) => [edge.from, edge.to])]);
  return { nodes: new Map([...nodes].filter(([id]) => ids.has(id))), edges: kept };
}

/** The failing calls first, then the busiest. */
export function byUrgency(a: MapEdge, b: MapEdge): number {
  return Number(b.isFailing ?? 0) - Number(a.isFailing ?? 0) || b.count - a.count;
}
