import type { MapBand, MapEdge } from "./graph";
import { gridOf, type Layout } from "./layout";
import type { MapVariant } from "./mapVariant";

export const BAND_TITLE_PIXELS = 30;

/** Stacks bands that share their columns. An expanded group has its callers on the left; other bands keep their order. */
export function bandLayout(
  bands: readonly MapBand[],
  edges: readonly MapEdge[],
  spacing: MapVariant["spacing"],
  width: number,
): Layout<MapEdge> {
  const columns = Math.max(1, Math.floor(width / spacing.column));
  const column = Math.max(spacing.column, Math.floor(width / columns));
  const nodes = new Map<string, { x: number; y: number }>();
  let height = 0;
  for (const { ids, isExpanded } of bands) {
    const own = new Set(ids);
    const inner = edges.filter(({ from, to }) => own.has(from) && own.has(to));
    const places = isExpanded
      ? gridOf(ids, inner, { ...spacing, column }, columns * column, () => false).nodes
      : ids.map(
          (id, index) =>
            [
              id,
              {
                x: ((index % columns) + 0.5) * column,
                y: (Math.floor(index / columns) + 0.5) * spacing.row,
              },
            ] as const,
        );
    height += BAND_TITLE_PIXELS;
    for (const [id, { x, y }] of places) {
      nodes.set(id, { x, y: y + height });
    }
    height += Math.ceil(ids.length / columns) * spacing.row;
  }
  return {
    nodes,
    edges: edges.map((edge) => ({ edge, joints: [] })),
    width: columns * column,
    height,
    columns,
  };
}

/** The node before or after one in reading order. Following calls would not reach every column. */
export function beside({ nodes }: Layout<MapEdge>, at: string, by: -1 | 1): string | undefined {
  const ids = [...nodes].sort(([, a], [, b]) => a.y - b.y || a.x - b.x).map(([id]) => id);
  return ids[ids.indexOf(at) + by];
}
