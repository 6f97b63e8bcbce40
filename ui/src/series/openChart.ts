import uPlot from "uplot";
import type { Steady } from "../app/steady";
import "uplot/dist/uPlot.min.css";
import type { MetricExemplar } from "../api/metrics";
import type { Palette } from "../styles/palette";
import { tickText, timeTicks } from "../time/ticks";
import { SECOND, unixNanosOfMillis, type UnixNanos } from "../time/units";
import { drawBand, drawIntervals, drawLeft, drawMoments, withBands, type Band } from "./band";
import { AXIS_PIXELS, END_PIXELS, isolated, type Line, type Shape } from "./chartData";
import type { Pointed } from "./ChartNote";
import {
  drawExemplars,
  exemplarMarks,
  markNear,
  type ExemplarMark,
  type Exemplars,
} from "./exemplarMarks";
import { openLimit } from "./limitHandle";
import { formatTicks } from "./quantity";

export interface ChartStyle {
  readonly palette: Palette;
  readonly unit: string;
  readonly shape: Shape;
  /** The baseline bands, drawn behind the lines. */
  readonly baselines: readonly Band[];
  readonly moments: readonly UnixNanos[];
  /** A value that can be dragged. */
  readonly limit: number | undefined;
  readonly least: number;
  readonly most: number;
  readonly steady: Steady;
  /** Of the axis, in Unix seconds. */
  readonly from: number;
  readonly to: number;
  readonly width: number;
  readonly height: number;
}

/** Chart event callbacks. */
export interface ChartEvents {
  readonly point: (pointed: Pointed | undefined) => void;
  /** Unix seconds. */
  readonly select: (from: number, to: number) => void;
  readonly click: (exemplar: MetricExemplar) => void;
  /** A click beside the exemplars. */
  readonly pick: (step: number, value: number) => void;
  readonly moveLimit: (value: number) => void;
  /** Reports the width of the value axis. */
  readonly layOut: (axisPixels: number) => void;
}

const DRAG_PIXELS = 4;
const TICK_GAP_PIXELS = 6;

const timeOf = (unixSeconds: number) => unixNanosOfMillis(unixSeconds * 1e3);

/** Draws a chart into an element until the returned function is called. */
export function openChart(
  box: HTMLElement,
  data: uPlot.AlignedData,
  lines: readonly Line[],
  style: ChartStyle,
  exemplars: Pick<Exemplars, "list" | "isMeasured"> | undefined,
  events: ChartEvents,
): () => void {
  let marks: ExemplarMark[] = [];
  const plot = new uPlot(
    chartOptions(lines, style, {
      ready: [
        (drawn) => events.layOut(drawn.over.offsetLeft),
        (drawn) =>
          style.limit !== undefined &&
          openLimit(drawn, { value: style.limit, move: events.moveLimit }),
      ],
      drawAxes: [
        (drawn) => style.baselines.forEach((band) => drawBand(drawn, band, style.palette)),
        (drawn) => drawIntervals(drawn, lines, style.palette),
      ],
      draw: [
        (drawn) => {
          drawMoments(drawn, style.moments, style.palette);
          style.baselines.forEach((band) => drawLeft(drawn, band, style.palette));
          marks = exemplarMarks(drawn, exemplars?.list ?? [], exemplars?.isMeasured ?? false);
          drawExemplars(drawn, marks, style.palette);
        },
      ],
      setCursor: [
        ({ cursor: { left = -1, top = -1, idx } }) => {
          events.point(
            left < 0 || idx == null
              ? undefined
              : { index: idx, x: left, exemplar: markNear(marks, left, top)?.exemplar },
          );
        },
      ],
      setSelect: [
        (drawn) => {
          const { left, width } = drawn.select;
          if (width > DRAG_PIXELS) {
            events.select(drawn.posToVal(left, "x"), drawn.posToVal(left + width, "x"));
            drawn.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
          }
        },
      ],
    }),
    data,
    box,
  );
  plot.over.addEventListener("click", ({ offsetX, offsetY }) => {
    const mark = markNear(marks, offsetX, offsetY);
    if (mark) {
      events.click(mark.exemplar);
    } else {
      // A bar ends at its timestamp, and a line has its point there.
      const times = data[0];
      const back = style.shape === "bars" && times.length > 1 ? (times[1] - times[0]) / 2 : 0;
      events.pick(plot.valToIdx(plot.posToVal(offsetX, "x") + back), plot.posToVal(offsetY, "y"));
    }
  });
  return () => plot.destroy();
}

/** The usual width of the value axis, or more if its ticks need it. */
function axisPixels(
  context: CanvasRenderingContext2D,
  font: string,
  ticks: readonly string[],
): number {
  context.save();
  context.font = font;
  const widest = Math.max(0, ...ticks.map((one) => context.measureText(one).width));
  context.restore();
  return Math.max(AXIS_PIXELS, Math.ceil(widest) + TICK_GAP_PIXELS + 2);
}

/** The library's options for a chart in the look of the other plots. */
function chartOptions(
  lines: readonly Line[],
  style: ChartStyle,
  hooks: uPlot.Hooks.Arrays,
): uPlot.Options {
  const { palette, unit, shape, from, to } = style;
  const font = `11px ${palette.fontUi}`;
  const grid = { stroke: palette.lineBorder, width: 1 };
  const paths = shape === "bars" ? uPlot.paths.bars?.({ size: [0.8, 40], align: -1 }) : undefined;
  return {
    width: style.width,
    height: style.height,
    padding: [8, END_PIXELS, 0, 0],
    legend: { show: false },
    scales: {
      x: { range: [from, to] },
      y: {
        range: (_, least, most) => {
          const [min, max] = withBands(least, most, style.baselines, style.limit).map(
            (one) => one && Math.max(style.least, Math.min(style.most, one)),
          );
          return min === null || max === null || (min === 0 && max === 0)
            ? [0, 1]
            : uPlot.rangeNum(
                ...style.steady.axis(shape === "lines" ? min : Math.min(0, min), max),
                0.08,
                true,
              );
        },
      },
    },
    cursor: {
      drag: { x: true, y: false, setScale: false },
      focus: { prox: 1e6 },
      points: { size: 6, width: 1 },
      y: false,
    },
    focus: { alpha: 1 },
    axes: [
      {
        stroke: palette.text3,
        font,
        grid: { show: false },
        ticks: { stroke: palette.lineControl, width: 1, size: 4 },
        size: 24,
        gap: 3,
        space: 90,
        splits: (_, _axis, min, max, step) =>
          timeTicks({ start: timeOf(min), end: timeOf(max) }, Math.round(step * SECOND)).map(
            (one) => Number(one) / SECOND,
          ),
        values: (_, splits, _axis, _space, step) =>
          splits.map((one) => tickText(timeOf(one), step * SECOND)),
      },
      {
        stroke: palette.text3,
        font,
        grid,
        ticks: { show: false },
        size: (plot, ticks: string[] | null) => axisPixels(plot.ctx, font, ticks ?? []),
        gap: TICK_GAP_PIXELS,
        space: 34,
        values: (_, splits) => formatTicks(splits, unit),
      },
    ],
    series: [
      {},
      ...lines.map((line): uPlot.Series =>
        line.isLimit
          ? {
              label: line.name,
              stroke: line.colour,
              width: 1,
              dash: [4, 4],
              points: { show: false },
            }
          : {
              label: line.name,
              stroke: line.colour,
              width: shape === "bars" ? 0 : 1.25,
              fill:
                shape === "lines"
                  ? undefined
                  : `color-mix(in srgb, ${line.colour} ${shape === "area" ? 16 : 60}%, transparent)`,
              paths,
              points: {
                show: shape !== "bars",
                size: 4,
                fill: line.colour,
                width: 0,
                filter: (plot, series) => isolated(plot.data[series]),
              },
            },
      ),
    ],
    hooks,
  };
}
