import type uPlot from "uplot";
import type { UnixNanos } from "../time/units";
import type { Palette } from "../styles/palette";
import type { Line } from "./chartData";

/** A baseline range or a confidence interval per grid timestamp; not finite where unknown. */
export interface Band {
  readonly low: Float64Array;
  readonly high: Float64Array;
  /** Of the line that it belongs to, where there are several. */
  readonly colour?: string;
  /** Places at which the line left it; they are marked. */
  readonly left?: readonly number[];
}

const ALPHA = 0.2;
/** Several bands lie over each other. */
const COLOUR_ALPHA = 0.12;
const INTERVALS_ALPHA = 0.3;
const MARK_PIXELS = 3;

/** The band behind the lines, broken where nothing is known. */
export function drawBand(
  { ctx, bbox, data: [times], valToPos }: uPlot,
  { low, high, colour }: Band,
  palette: Palette,
  alpha = colour === undefined ? ALPHA : COLOUR_ALPHA,
): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
  ctx.clip();
  ctx.fillStyle = colour ?? palette.text3;
  ctx.globalAlpha = alpha;
  for (let from = 0; from < times.length; from++) {
    let to = from;
    while (to < times.length && Number.isFinite(high[to] - low[to])) {
      to++;
    }
    if (to > from) {
      const places = Array.from({ length: to - from }, (_, index) => from + index);
      ctx.beginPath();
      places.forEach((k) =>
        ctx.lineTo(valToPos(times[k], "x", true), valToPos(high[k], "y", true)),
      );
      places
        .reverse()
        .forEach((k) => ctx.lineTo(valToPos(times[k], "x", true), valToPos(low[k], "y", true)));
      ctx.fill();
      from = to;
    }
  }
  ctx.restore();
}

/** The confidence intervals of the lines, each raised to where its line is drawn in a stack. */
export function drawIntervals(plot: uPlot, lines: readonly Line[], palette: Palette): void {
  // The bands of 20 lines together must not hide the lines.
  const alpha = Math.min(COLOUR_ALPHA, INTERVALS_ALPHA / lines.length);
  lines.forEach(({ band, values, colour }, index) => {
    const raised = (bound: number, k: number) =>
      bound - values[k] + (plot.data[index + 1][k] ?? NaN);
    if (band) {
      drawBand(
        plot,
        { low: band.low.map(raised), high: band.high.map(raised), colour },
        palette,
        alpha,
      );
    }
  });
}

/** Marks at the foot where a line left its band. */
export function drawLeft(
  { ctx, bbox, data: [times], valToPos }: uPlot,
  { left = [] }: Band,
  palette: Palette,
): void {
  const height = MARK_PIXELS * (devicePixelRatio || 1);
  const step = times.length < 2 ? 0 : valToPos(times[1], "x", true) - valToPos(times[0], "x", true);
  ctx.save();
  ctx.fillStyle = palette.error;
  left.forEach((k) =>
    ctx.fillRect(
      valToPos(times[k], "x", true) - step / 2,
      bbox.top + bbox.height - height,
      Math.max(height, step),
      height,
    ),
  );
  ctx.restore();
}

/** A line across the values where something began. */
export function drawMoments(
  { ctx, bbox, valToPos }: uPlot,
  moments: readonly UnixNanos[],
  palette: Palette,
): void {
  const ratio = devicePixelRatio || 1;
  ctx.save();
  ctx.strokeStyle = palette.error;
  ctx.lineWidth = ratio;
  ctx.setLineDash([3 * ratio, 3 * ratio]);
  for (const moment of moments) {
    const x = Math.round(valToPos(Number(moment) / 1e9, "x", true)) + 0.5;
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
  }
  ctx.restore();
}

/** The least and the greatest value that the lines, the bands and a limit have together. */
export function withBands(
  min: number | null,
  max: number | null,
  bands: readonly Band[],
  limit = NaN,
): readonly [number | null, number | null] {
  const known = [...bands.flatMap(({ low, high }) => [...low, ...high]), limit].filter((one) =>
    Number.isFinite(one),
  );
  const all = [...known, ...(min === null ? [] : [min]), ...(max === null ? [] : [max])];
  return all.length === 0
    ? [null, null]
    : [all.reduce((a, b) => Math.min(a, b)), all.reduce((a, b) => Math.max(a, b))];
}
