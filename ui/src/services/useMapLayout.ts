import { useMemo } from "react";
import type { ServiceGraph } from "./graph";
import { gridOf, layoutOf, stretched } from "./layout";
import type { MapVariant } from "./mapVariant";
import { bandLayout } from "./bandLayout";

/** The minimum scale for fitting. Below it names are unreadable, so the map scrolls instead. */
const FIT_MIN = 0.85;
const MARGIN_PIXELS = 24;

/** Lays out a graph so that it fills a frame at the returned scale. */
export function useMapLayout(
  { nodes, edges, bands }: ServiceGraph,
  { spacing, isGrid, scaleMax = 1 }: MapVariant,
  frame: { readonly width: number; readonly height: number },
) {
  const [width, height] = [frame.width - MARGIN_PIXELS, frame.height - MARGIN_PIXELS];
  const gridWidth = isGrid ? width : undefined;
  const compact = useMemo(() => {
    if (bands) {
      return bandLayout(bands, edges, spacing, gridWidth ?? 0);
    }
    const ids = [...nodes.keys()];
    return gridWidth === undefined
      ? layoutOf(ids, edges, spacing)
      : gridOf(ids, edges, spacing, gridWidth, (id) => nodes.get(id)?.type !== "service");
  }, [nodes, edges, bands, spacing, gridWidth]);
  const fit = Math.min(width / compact.width, height / compact.height);
  const scale = isGrid ? 1 : Math.min(scaleMax, Math.max(FIT_MIN, fit));
  const layout = useMemo(
    () => (bands ? compact : stretched(compact, width / scale, height / scale)),
    [compact, bands, width, height, scale],
  );
  return { layout, scale };
}
