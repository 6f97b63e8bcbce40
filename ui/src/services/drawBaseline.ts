import type { Expectation } from "../api/expectation";
import type { Behind } from "../traces/SpanPlot";
import { unixNanos } from "../time/units";

type BaselineKind = "rate" | "errors" | "percentiles";

const ALPHA = 0.2;
const MARK_PIXELS = 3;

/** Draws the baseline band, and marks anomalous steps along the bottom. */
export function drawBaseline(
  { grid, ...signals }: Expectation,
  kind: BaselineKind,
): Behind["draw"] {
  const { low, high, score } =
    signals[kind === "rate" ? "traffic" : kind === "errors" ? "errors" : "duration"];
  // Plots have durations in nanoseconds.
  const factor = kind === "percentiles" ? 1e9 : 1;
  return (context, scale, palette) => {
    const edge = (step: number) =>
      scale.x(unixNanos(grid.start + BigInt(step) * BigInt(grid.stepNanos)));
    context.save();
    for (let step = 0; step < grid.steps; step++) {
      const [left, right] = [edge(step), edge(step + 1)];
      if (right > left && !Number.isNaN(low[step]) && !Number.isNaN(high[step])) {
        const [top, bottom] = [scale.y(high[step] * factor), scale.y(low[step] * factor)];
        context.globalAlpha = ALPHA;
        context.fillStyle = palette.text3;
        context.fillRect(left, top, right - left, Math.max(1, bottom - top));
      }
      if (score[step] >= 1) {
        context.globalAlpha = 1;
        context.fillStyle = palette.error;
        context.fillRect(left, scale.bottom - MARK_PIXELS, Math.max(1, right - left), MARK_PIXELS);
      }
    }
    context.restore();
  };
}
