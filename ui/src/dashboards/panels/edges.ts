import type { Labels } from "../../api/queried";
import type { MapEdge, MapNode, ServiceGraph } from "../../services/graph";
import { DENSE, type MapVariant } from "../../services/mapVariant";

/** A panel has less room between columns than the page of the map. */
export const NARROW: MapVariant = { ...DENSE, spacing: { ...DENSE.spacing, column: 164 } };

/** The labels that name the two ends of an edge: Grafana's, those of the service graph's metrics, and Istio's. */
const ENDS = [
  ["source", "target"],
  ["client", "server"],
  ["source_workload", "destination_workload"],
] as const;

export const EDGES_MAX = 200;
/** The count of the widest edge: the map draws counts, and values may be below 1. */
const WIDEST = 1_000;

export interface ValuedEdge extends MapEdge {
  readonly value: number;
}

/** Converts series to edges, largest first. Series between the same nodes are summed. */
export function edgesOf(labels: readonly Labels[], values: Float64Array): ValuedEdge[] {
  const sums = new Map<string, { from: string; to: string; value: number }>();
  labels.forEach((own, series) => {
    const [from, to] =
      ENDS.map((ends) => ends.map((label) => own[label])).find((ends) => ends.every(Boolean)) ?? [];
    if (from !== to && Number.isFinite(values[series])) {
      const key = JSON.stringify([from, to]);
      sums.set(key, { from, to, value: (sums.get(key)?.value ?? 0) + values[series] });
    }
  });
  const edges = [...sums.values()].sort((a, b) => b.value - a.value);
  return edges.map((one) => ({
    ...one,
    count: one.value > 0 ? (WIDEST * one.value) / edges[0].value : 0,
    errors: 0,
    p99: 0,
  }));
}

export function graphOfEdges(edges: readonly MapEdge[]): ServiceGraph {
  const node = (id: string): [string, MapNode] => [
    id,
    { id, name: id, type: "unspecified", count: 0, errors: 0, p99: undefined },
  ];
  return { nodes: new Map(edges.flatMap((one) => [node(one.from), node(one.to)])), edges };
}
