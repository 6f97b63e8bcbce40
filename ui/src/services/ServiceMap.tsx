import { Minus, Plus, Scan } from "lucide-react";
import { useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from "react";
import { Button } from "../controls/Button";
import { plainText } from "../controls/plainText";
import { useSize } from "../styles/useSize";
import { EdgeLabel } from "./EdgeLabel";
import type { MapEdge, MapNode, ServiceGraph } from "./graph";
import { isAbnormal } from "./health";
import {
  arrowPath,
  edgePath,
  edgeWidth,
  isCrowded,
  labelPlace,
  neighbour,
  type Direction,
  type MapVariant,
} from "./mapVariant";
import { NodeCard } from "./NodeCard";
import { useFiguresText } from "./useFiguresText";
import { useMapLayout } from "./useMapLayout";
import { beside } from "./bandLayout";
import { BandTitles } from "./BandTitles";
import css from "./map.module.css";

interface ServiceMapProps {
  readonly graph: ServiceGraph;
  readonly variant: MapVariant;
  readonly seconds: number;
  /** The node in focus, and the edge that is chosen at it. */
  readonly focus: string | undefined;
  readonly chosen: MapEdge | undefined;
  /** A node was clicked, or Enter pressed on it. */
  readonly open: (node: MapNode) => void;
  readonly choose?: (edge: MapEdge) => void;
  /** Expands or collapses a group. */
  readonly toggle?: (group: string) => void;
  /** Shown below the map, beside the zoom buttons. */
  readonly legend?: ReactNode;
}

const ZOOM_MIN = 0.5;
const ZOOM_MAX = 2;

/**
 * The service graph, with callers on the left and callees on the right. Arrow keys follow the
 * edges.
 */
export function ServiceMap({
  graph,
  variant,
  seconds,
  focus,
  chosen,
  open,
  choose,
  toggle,
  legend,
}: ServiceMapProps) {
  const figuresText = useFiguresText();
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const [active, setActive] = useState<string>();
  const [pointed, setPointed] = useState<string>();
  const [zoom, setZoom] = useState<number>();
  const { layout, scale: fitting } = useMapLayout(graph, variant, size);
  const scale = zoom ?? fitting;
  const most = graph.edges.reduce((max, edge) => Math.max(max, edge.count), 1);
  const near = [pointed, active].find((id) => id !== undefined && graph.nodes.has(id));
  const isNear = (edge: MapEdge) =>
    near !== undefined && near !== focus && (edge.from === near || edge.to === near);
  const isFaded = (edge: MapEdge) => near !== undefined && near !== focus && !isNear(edge);
  const linked = new Set(graph.edges.filter(isNear).flatMap((edge) => [edge.from, edge.to]));
  const isLinked = (id: string) =>
    near === undefined || near === focus || id === near || linked.has(id);
  // The edges of one node have full labels. Without such a node, each red edge shows its error ratio.
  const labelled = focus ?? near;
  const labels = layout.edges.filter(({ edge }) =>
    labelled === undefined
      ? edge.isFailing
      : !isFaded(edge) && (edge.from === labelled || edge.to === labelled),
  );
  // Nearly all groups call each other, so by default only the calls of single nodes are drawn.
  const isGroup = (id: string) => graph.nodes.get(id)?.members !== undefined;
  const isDrawn = (edge: MapEdge) => {
    const groupEnds = [edge.from, edge.to].filter(isGroup).length;
    // A failing call with a group is drawn too, unless it would cross another band.
    const isAdjacent = graph.bands?.at(-2)?.ids.some((id) => id === edge.from || id === edge.to);
    return near === undefined ? groupEnds === 0 || (edge.isFailing && isAdjacent) : isNear(edge);
  };
  // Edges share their arrowheads' positions, so red ones are drawn last.
  const edges = layout.edges
    .filter(({ edge }) => !graph.bands || isDrawn(edge))
    .sort((a, b) => Number(a.edge.isFailing ?? 0) - Number(b.edge.isFailing ?? 0));
  const tabStop =
    active !== undefined && graph.nodes.has(active)
      ? active
      : focus !== undefined && graph.nodes.has(focus)
        ? focus
        : [...layout.nodes.keys()][0];

  // If the map is larger than its frame, scroll to the focused node.
  useLayoutEffect(() => {
    const at = focus === undefined ? undefined : layout.nodes.get(focus);
    if (frame.current && at) {
      frame.current.scrollTop = at.y * scale - frame.current.clientHeight / 2;
      frame.current.scrollLeft = at.x * scale - frame.current.clientWidth / 2;
    }
  }, [focus, layout, scale]);

  // A group's card and its heading replace each other, so the keyboard focus has to follow.
  const toggled = useRef<string>(undefined);
  const toggleGroup = (group: string) => {
    toggled.current = group;
    toggle?.(group);
  };
  useLayoutEffect(() => {
    if (graph.bands && toggled.current !== undefined) {
      frame.current
        ?.querySelector<HTMLElement>(`[data-group="${CSS.escape(toggled.current)}"]`)
        ?.focus();
      toggled.current = undefined;
    }
  }, [graph.bands]);

  const onKeyDown = (event: KeyboardEvent) => {
    const next =
      event.key.startsWith("Arrow") && tabStop !== undefined
        ? graph.bands && /Left|Right/.test(event.key)
          ? beside(layout, tabStop, event.key === "ArrowLeft" ? -1 : 1)
          : neighbour(layout, graph.edges, tabStop, event.key as Direction)
        : undefined;
    if (next !== undefined) {
      event.preventDefault();
      setActive(next);
      frame.current?.querySelector<HTMLElement>(`[data-node="${CSS.escape(next)}"]`)?.focus();
    }
  };
  return (
    <div
      className={css.map}
      data-dense={isCrowded(variant) || undefined}
      data-bands={graph.bands && true}
      data-grid={variant.isGrid}
      data-abnormal={[...graph.nodes.values()].some((one) => isAbnormal(one.health)) || undefined}
    >
      <div
        ref={frame}
        className={css.frame}
        role="group"
        aria-label={
          graph.bands
            ? "Map of groups of services. Use the arrow keys to move."
            : `Map of ${graph.nodes.size} services. Use the arrow keys to follow calls.`
        }
        onKeyDown={onKeyDown}
      >
        <div
          className={css.sheet}
          style={{
            width: Math.max(layout.width * scale, size.width - 2),
            height: Math.max(layout.height * scale, size.height - 2),
          }}
        >
          <div
            className={css.drawing}
            style={{
              width: layout.width,
              height: layout.height,
              transform: `scale(${scale})`,
              left: Math.max(0, (size.width - layout.width * scale) / 2),
              top: graph.bands ? 0 : Math.max(0, (size.height - layout.height * scale) / 2),
            }}
          >
            <svg width={layout.width} height={layout.height} aria-hidden="true" fill="none">
              {edges.map(({ edge, joints }) => {
                const path = edgePath(
                  layout,
                  edge,
                  joints,
                  variant,
                  variant.hasFigures ? focus : undefined,
                );
                return (
                  <g
                    key={`${edge.from} ${edge.to}`}
                    className={css.edge}
                    data-faded={isFaded(edge) || undefined}
                    data-failing={edge.isFailing || undefined}
                    data-near={isNear(edge) || undefined}
                    data-chosen={edge === chosen || undefined}
                    onClick={() => choose?.(edge)}
                  >
                    {edge.p99 > 0 && (
                      <title>{`${plainText(edge.from)} → ${plainText(edge.to)}: ${figuresText(edge, seconds)}`}</title>
                    )}
                    <path d={path} className={css.reach} />
                    <path d={path} strokeWidth={edgeWidth(edge.count, most, variant)} />
                    {edge.isFailing && <path d={path} className={css.failing} strokeWidth={2} />}
                    <path d={arrowPath(layout, edge, variant)} className={css.arrow} />
                  </g>
                );
              })}
            </svg>
            {graph.bands && (
              <BandTitles bands={graph.bands} layout={layout} collapse={toggleGroup} />
            )}
            {!isCrowded(variant) &&
              labels.map(({ edge, joints }) => (
                <EdgeLabel
                  key={`${edge.from} ${edge.to}`}
                  edge={edge}
                  at={labelPlace(layout, { edge, joints }, labelled, variant)}
                  seconds={seconds}
                  isBrief={labelled === undefined}
                  isChosen={edge === chosen}
                  choose={choose}
                />
              ))}
            {[...layout.nodes].map(([id, at]) => {
              const node = graph.nodes.get(id);
              const state = {
                isFocus: id === focus,
                isFaded: !isLinked(id),
                isTabStop: id === tabStop,
              };
              return (
                node && (
                  <NodeCard
                    key={id}
                    node={node}
                    variant={variant}
                    at={at}
                    seconds={seconds}
                    state={state}
                    reached={setActive}
                    point={setPointed}
                    open={node.members ? () => toggleGroup(node.name) : open}
                  />
                )
              );
            })}
          </div>
        </div>
      </div>
      <div className={css.foot}>
        {legend}
        <Button icon aria-label="Zoom out" onClick={() => setZoom(Math.max(ZOOM_MIN, scale / 1.2))}>
          <Minus size={13} aria-hidden="true" />
        </Button>
        <Button icon aria-label="Zoom in" onClick={() => setZoom(Math.min(ZOOM_MAX, scale * 1.2))}>
          <Plus size={13} aria-hidden="true" />
        </Button>
        <Button icon aria-label="Fit to view" onClick={() => setZoom(undefined)}>
          <Scan size={13} aria-hidden="true" />
        </Button>
      </div>
    </div>
  );
}
