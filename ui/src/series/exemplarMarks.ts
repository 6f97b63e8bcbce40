import type uPlot from "uplot";
import type { MetricExemplar } from "../api/metrics";
import type { Palette } from "../styles/palette";

const SIZE = 4;
const REACH_PIXELS = 8;

export interface Exemplars {
  readonly list: readonly MetricExemplar[];
  /** Whether the chart's axis has their unit. */
  readonly isMeasured: boolean;
  readonly open: (exemplar: MetricExemplar) => void;
}

export interface ExemplarMark {
  readonly exemplar: MetricExemplar;
  /** Within the plotting area, in CSS pixels. */
  readonly x: number;
  readonly y: number;
}

/**
 * Where exemplars are on a chart: at their value where the axis measures the same, else on a line at its foot.
 *
 * @param isMeasured whether the axis has the exemplars' unit
 */
export function exemplarMarks(
  plot: uPlot,
  exemplars: readonly MetricExemplar[],
  isMeasured: boolean,
): ExemplarMark[] {
  const height = plot.over.clientHeight;
  return exemplars.map((exemplar) => {
    const y = isMeasured ? plot.valToPos(exemplar.value, "y") : height;
    return {
      exemplar,
      x: plot.valToPos(Number(exemplar.time) / 1e9, "x"),
      y: Math.min(height - SIZE - 1, Math.max(SIZE + 1, y)),
    };
  });
}

export function drawExemplars(plot: uPlot, marks: readonly ExemplarMark[], palette: Palette): void {
  const { ctx, bbox } = plot;
  const ratio = devicePixelRatio || 1;
  ctx.save();
  ctx.fillStyle = palette.panel;
  ctx.strokeStyle = palette.text;
  ctx.lineWidth = ratio;
  for (const { x, y } of marks) {
    const [left, top, size] = [bbox.left + x * ratio, bbox.top + y * ratio, SIZE * ratio];
    ctx.beginPath();
    ctx.moveTo(left, top - size);
    ctx.lineTo(left + size, top);
    ctx.lineTo(left, top + size);
    ctx.lineTo(left - size, top);
    ctx.closePath();
    ctx.fill();
    ctx.stroke();
  }
  ctx.restore();
}

export function markNear(
  marks: readonly ExemplarMark[],
  x: number,
  y: number,
): ExemplarMark | undefined {
  let nearest: ExemplarMark | undefined;
  let least = REACH_PIXELS;
  for (const mark of marks) {
    const distance = Math.hypot(mark.x - x, mark.y - y);
    if (distance < least) {
      least = distance;
      nearest = mark;
    }
  }
  return nearest;
}
