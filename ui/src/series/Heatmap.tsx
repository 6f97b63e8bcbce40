import { useLayoutEffect, useMemo, useRef, useState, type PointerEvent } from "react";
import type { MetricExemplar } from "../api/metrics";
import type { TimeGrid } from "../api/queried";
import { usePalette } from "../app/theme";
import { Figure } from "../controls/Figure";
import controls from "../controls/controls.module.css";
import { Unread } from "../controls/partial";
import { ChartNotes } from "../notes/ChartNotes";
import { contextFor } from "../styles/canvas";
import { useSize } from "../styles/useSize";
import { formatStep } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { unixNanosOfMillis } from "../time/units";
import type { Heat } from "./heat";
import { drawHeat, HeatScale, LEFT, RIGHT } from "./heatScale";
import { formatQuantity } from "./quantity";
import type { Exemplars } from "./exemplarMarks";
import css from "./series.module.css";

const DRAG_PIXELS = 4;

interface HeatmapProps {
  readonly label: string;
  readonly heat: Heat;
  readonly grid: TimeGrid;
  readonly range: ResolvedRange;
  readonly unit: string;
  /** The query that gave the histograms. */
  readonly query: string;
  readonly zoomTo?: (range: ResolvedRange) => void;
  readonly exemplars?: Exemplars;
}

/** A distribution over time: the lighter (in the light theme the darker) a cell, the more values it has. */
export function Heatmap({
  label,
  heat,
  grid,
  range,
  unit,
  query,
  zoomTo,
  exemplars,
}: HeatmapProps) {
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(box);
  const palette = usePalette();
  const scale = useMemo(
    () => new HeatScale(heat, grid, range, width, height),
    [heat, grid, range, width, height],
  );
  const [pointer, setPointer] = useState<{ readonly x: number; readonly y: number }>();
  const [from, setFrom] = useState<number>();
  const countUnit = query.includes("histogram_over_time")
    ? `per ${formatStep(grid.stepNanos)}`
    : /\bi?rate\s*\(/.test(query)
      ? "per second"
      : "";
  useLayoutEffect(() => {
    const context = canvas.current && width > 0 && contextFor(canvas.current, width, height);
    if (context) {
      drawHeat(context, scale, unit, countUnit, palette);
    }
  }, [scale, unit, countUnit, palette, width, height]);
  const at = (event: PointerEvent<HTMLElement>) => {
    const place = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - place.left, y: event.clientY - place.top };
  };
  const release = () => {
    if (from !== undefined && pointer && Math.abs(pointer.x - from) > DRAG_PIXELS) {
      const [start, end] = [from, pointer.x]
        .sort((a, b) => a - b)
        .map((x) => unixNanosOfMillis(scale.secondsAt(x) * 1e3));
      zoomTo?.({ start, end });
    }
    setFrom(undefined);
  };
  return (
    <div
      ref={box}
      className={`${css.chart} ${css.heat}`}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        setFrom(at(event).x);
      }}
      onPointerMove={(event) => setPointer(at(event))}
      onPointerLeave={() => setPointer(undefined)}
      onPointerUp={release}
    >
      <canvas ref={canvas} role="img" aria-label={label} />
      <Unread range={range} inset={{ left: LEFT, right: RIGHT, bottom: 24 }} />
      <ChartNotes range={range} left={LEFT} right={RIGHT} />
      {exemplars?.list
        .filter((one) => one.time >= range.start && one.time < range.end)
        .map((one) => (
          <ExemplarDot
            key={`${one.spanId} ${one.time}`}
            exemplar={one}
            scale={scale}
            unit={unit}
            open={exemplars.open}
          />
        ))}
      {from !== undefined && pointer && (
        <i
          className={css.brush}
          style={{ left: Math.min(from, pointer.x), width: Math.abs(pointer.x - from) }}
        />
      )}
      {pointer && from === undefined && (
        <CellNote scale={scale} x={pointer.x} y={pointer.y} unit={unit} />
      )}
    </div>
  );
}

interface ExemplarDotProps {
  readonly exemplar: MetricExemplar;
  readonly scale: HeatScale;
  readonly unit: string;
  readonly open: (exemplar: MetricExemplar) => void;
}

function ExemplarDot({ exemplar, scale, unit, open }: ExemplarDotProps) {
  return (
    <button
      type="button"
      className={css.dot}
      tabIndex={-1}
      style={{ left: scale.x(Number(exemplar.time) / 1e9), top: scale.y(exemplar.value) }}
      onPointerDown={(event) => event.stopPropagation()}
      onClick={() => open(exemplar)}
      aria-label={`Trace ${exemplar.traceId.slice(0, 8)}`}
      title={`${formatQuantity(exemplar.value, unit)}, trace ${exemplar.traceId.slice(0, 8)}`}
    />
  );
}

function CellNote({
  scale,
  x,
  y,
  unit,
}: {
  readonly scale: HeatScale;
  readonly x: number;
  readonly y: number;
  readonly unit: string;
}) {
  const cell = scale.cellAt(x, y);
  if (cell < 0) {
    return null;
  }
  const { lower, upper, count } = scale.heat.cells;
  const place = x > scale.width / 2 ? { right: scale.width - x + 16 } : { left: x + 16 };
  return (
    <div className={`${controls.float} ${css.note}`} style={{ ...place, top: Math.max(4, y - 20) }}>
      <span>
        {formatQuantity(lower[cell], unit)} to {formatQuantity(upper[cell], unit)}
      </span>
      <b className="medium">
        <Figure value={count[cell]} format={(one) => formatQuantity(one, "")} isCount={false} />
      </b>
    </div>
  );
}
