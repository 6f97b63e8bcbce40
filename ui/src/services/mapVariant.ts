import type { Layout } from "./layout";
import type { MapEdge } from "./graph";

/** Map dimensions: a few nodes with statistics, many in a grid, or many with names only. */
export interface MapVariant {
  readonly node: { readonly width: number; readonly height: number };
  readonly spacing: { readonly column: number; readonly row: number; readonly joint: number };
  readonly hasFigures: boolean;
  /** The most that a small graph is enlarged to fill its frame. Default: 1. */
  readonly scaleMax?: number;
  /** Whether nodes are packed into a grid. Its edges are faint and have no labels. */
  readonly isGrid?: boolean;
}

export const ROOMY: MapVariant = {
  node: { width: 140, height: 44 },
  spacing: { column: 224, row: 62, joint: 26 },
  hasFigures: true,
};
/** For a whole graph, where only a few edges have labels. */
export const WHOLE: MapVariant = {
  ...ROOMY,
  node: { width: 150, height: 44 },
  spacing: { column: 192, row: 58, joint: 14 },
  scaleMax: 1.35,
};
/** For a whole graph whose layers would not fit the page. */
export const GRID: MapVariant = {
  node: { width: 144, height: 30 },
  spacing: { column: 156, row: 33, joint: 0 },
  hasFigures: true,
  isGrid: true,
};
/** For a graph with bands. */
export const CONDENSED: MapVariant = {
  ...GRID,
  node: { width: 172, height: 48 },
  spacing: { column: 196, row: 64, joint: 0 },
};
export const DENSE: MapVariant = {
  node: { width: 132, height: 20 },
  spacing: { column: 232, row: 25, joint: 5 },
  hasFigures: false,
};

/** The length of an edge's straight section, which holds its label. */
const LABEL_PIXELS = 72;
/** Keeps a label from hiding a short edge. */
const LABEL_RAISE_PIXELS = 11;
const ARROW_PIXELS = 8;
/** The width of the arc between two nodes in one column of a grid. */
const SAME_COLUMN_PIXELS = 20;

/**
 * A curve from one node's right side through the joints to the other's left, backwards if needed.
 *
 * @param focus the node whose edges have figures
 */
export function edgePath(
  { nodes }: Layout<MapEdge>,
  edge: MapEdge,
  joints: readonly { readonly x: number; readonly y: number }[],
  { node }: MapVariant,
  focus?: string,
): string {
  const from = nodes.get(edge.from) ?? { x: 0, y: 0 };
  const to = nodes.get(edge.to) ?? { x: 0, y: 0 };
  const side = from.x <= to.x ? node.width / 2 : -node.width / 2;
  if (from.x === to.x) {
    const [x, bulge] = [from.x + side, from.x + side + SAME_COLUMN_PIXELS];
    return `M${x} ${from.y}C${bulge} ${from.y} ${bulge} ${to.y} ${x + ARROW_PIXELS} ${to.y}`;
  }
  const label = Math.sign(side) * LABEL_PIXELS;
  const points = [
    { x: from.x + side, y: from.y },
    ...(edge.to === focus ? [{ x: from.x + side + label, y: from.y }] : []),
    ...joints,
    ...(edge.from === focus ? [{ x: to.x - side - label, y: to.y }] : []),
    { x: to.x - side - Math.sign(side) * ARROW_PIXELS, y: to.y },
  ];
  return points
    .map(({ x, y }, index) => {
      if (index === 0) {
        return `M${x} ${y}`;
      }
      const before = points[index - 1];
      const bend = (x - before.x) / 2;
      return `C${before.x + bend} ${before.y} ${x - bend} ${y} ${x} ${y}`;
    })
    .join("");
}

/** The arrowhead that continues {@link edgePath} to the callee. */
export function arrowPath({ nodes }: Layout<MapEdge>, edge: MapEdge, { node }: MapVariant): string {
  const [from, to] = [edge.from, edge.to].map((id) => nodes.get(id) ?? { x: 0, y: 0 });
  const back = from.x < to.x ? -1 : 1;
  return `M${to.x + (back * node.width) / 2} ${to.y}l${back * ARROW_PIXELS} -5v10z`;
}

/**
 * The position of an edge's label: in the gap beside its far node, or above its last section.
 *
 * @param near the node whose edges are labelled, if any
 */
export function labelPlace(
  { nodes, width, columns }: Layout<MapEdge>,
  { edge, joints }: Layout<MapEdge>["edges"][number],
  near: string | undefined,
  { node }: MapVariant,
): { readonly x: number; readonly y: number } {
  const [from, to] = [edge.from, edge.to].map((id) => nodes.get(id) ?? { x: 0, y: 0 });
  if (near === undefined) {
    const joint = joints.at(-1);
    const start = joint
      ? { ...joint, x: joint.x + (Math.sign(from.x - to.x) * node.width) / 2 }
      : from;
    return { x: (start.x + to.x) / 2, y: (start.y + to.y) / 2 - LABEL_RAISE_PIXELS };
  }
  const [far, other] = edge.to === near ? [from, to] : [to, from];
  const gap = Math.min(LABEL_PIXELS, width / columns - node.width);
  return { x: far.x + (Math.sign(other.x - far.x) * (node.width + gap)) / 2, y: far.y };
}

/** Whether edges are too many for labels and wide strokes. */
export function isCrowded({ hasFigures, isGrid = false }: MapVariant): boolean {
  return isGrid || !hasFigures;
}

/** Stroke width, logarithmic in the call count: 1 to 5 pixels, or 1 to 2 on a dense map. */
export function edgeWidth(count: number, most: number, variant: MapVariant): number {
  return (
    1 + ((isCrowded(variant) ? 1 : 4) * Math.log(Math.max(1, count))) / Math.log(Math.max(2, most))
  );
}

export type Direction = "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown";

/**
 * The target of an arrow key: up and down within the column, left to the busiest caller, right to
 * the busiest callee.
 */
export function neighbour(
  { nodes }: Layout<MapEdge>,
  edges: readonly MapEdge[],
  at: string,
  direction: Direction,
): string | undefined {
  const here = nodes.get(at);
  if (here === undefined) {
    return undefined;
  }
  if (direction === "ArrowLeft" || direction === "ArrowRight") {
    const isLeft = direction === "ArrowLeft";
    const busiest = edges
      .filter((edge) => (isLeft ? edge.to : edge.from) === at)
      .reduce<MapEdge | undefined>(
        (most, edge) => (most && most.count >= edge.count ? most : edge),
        undefined,
      );
    return busiest && (isLeft ? busiest.from : busiest.to);
  }
  const column = [...nodes]
    .filter(([, { x }]) => x === here.x)
    .sort((a, b) => a[1].y - b[1].y)
    .map(([id]) => id);
  return column[column.indexOf(at) + (direction === "ArrowDown" ? 1 : -1)];
}
