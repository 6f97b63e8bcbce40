import { useMemo } from "react";
import type { SloPoint } from "../api/slos";
import { usePalette } from "../app/theme";
import { TimeChart } from "../series/TimeChart";
import type { ResolvedRange } from "../time/range";
import { MINUTE, unixNanos } from "../time/units";

const FIGURES = {
  budgetRemaining: { name: "Error budget left", unit: "ratio", shape: "area", colour: "accent" },
  burnRate: { name: "Burn rate", unit: "", shape: "bars", colour: "warn" },
} as const;

interface HistoryChartProps {
  /** At least one point. */
  readonly history: readonly SloPoint[];
  readonly figure: keyof typeof FIGURES;
  readonly zoomTo?: (range: ResolvedRange) => void;
}

/** One figure of an SLO over time. The last point is drawn at the end of its unfinished interval. */
export function HistoryChart({ history, figure, zoomTo }: HistoryChartProps) {
  const palette = usePalette();
  const { name, unit, shape, colour } = FIGURES[figure];
  const chart = useMemo(() => {
    const start = history[0].time;
    const step = history.length > 1 ? history[1].time - start : BigInt(5 * MINUTE);
    const values = Float64Array.from(history, (one) => one[figure]);
    return {
      grid: { start, stepNanos: Number(step), steps: history.length },
      range: {
        start: unixNanos(start - step),
        end: unixNanos(start + step * BigInt(history.length - 1) + step / 2n),
      },
      // While an SLO has few events, one bad event overspends its budget many times.
      ground: {
        moments: [],
        least: Math.min(-1, ...values.slice(values.length / 2).filter(Number.isFinite)),
      },
      lines: [{ name, colour: palette[colour], values }],
    };
  }, [history, figure, name, colour, palette]);
  return <TimeChart label={name} {...chart} unit={unit} shape={shape} zoomTo={zoomTo} />;
}
