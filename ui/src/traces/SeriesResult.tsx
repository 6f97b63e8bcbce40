import { useLayoutEffect, useMemo, useRef, useState } from "react";
import { intervalAt, summaryInterval } from "../api/intervals";
import { irregularIntervals, type SpanSeries } from "../api/spanSeries";
import { useCoverage } from "../app/pageStatus";
import { useSession } from "../app/session";
import { useSteady } from "../app/steady";
import { usePalette } from "../app/theme";
import { Accuracy, ExactSwitch } from "../controls/Accuracy";
import { Figure } from "../controls/Figure";
import { NoResults, Unread } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { Failure } from "../controls/states";
import { hasPercentiles, isExact, withExact } from "../query/exactHint";
import { MAKES_SECONDS } from "../query/traceqlUnit";
import { contextFor } from "../styles/canvas";
import { SERVICE_COLOURS, seriesPlace } from "../styles/serviceColours";
import { useSize } from "../styles/useSize";
import { formatCount, formatDuration, formatExact, formatShort } from "../time/format";
import { drawAxes, drawSeries } from "./drawPlot";
import { heatStep } from "./heat";
import { INSET, PlotScale } from "./plotScale";
import type { useSpanSeries } from "./useTraceSearch";
import css from "./traces.module.css";

const SHOWN_MAX = 100;

/** The result of a TraceQL metrics query: a chart, and a table of the series by their labels. */
export default function SeriesResult({
  query,
  result,
  run,
}: {
  readonly query: string;
  readonly result: ReturnType<typeof useSpanSeries>;
  readonly run: (query: string) => void;
}) {
  // A series' colour can depend on its position.
  const steady = useSteady(useCoverage().origin);
  const series = useMemo(
    () =>
      steady
        .order(result.data?.series ?? [], (one) => JSON.stringify(one.labels))
        .slice(0, SHOWN_MAX),
    [result.data, steady],
  );
  const accuracy = result.data?.percentileAccuracy;
  const irregular = irregularIntervals(result.data?.intervals ?? []);
  const format = MAKES_SECONDS.test(query)
    ? (value: number) => (accuracy?.exact ? formatExact : formatDuration)(Math.round(value * 1e9))
    : (value: number) => (value < 1e4 ? String(Number(value.toPrecision(3))) : formatShort(value));
  return (
    <section className={css.surface} aria-label="Results">
      {(hasPercentiles(query) || irregular !== "") && (
        <div className={css.plotHead}>
          {hasPercentiles(query) && (
            <ExactSwitch isOn={isExact(query)} set={(isOn) => run(withExact(query, isOn))} />
          )}
          {accuracy && <Accuracy error={accuracy.maxRelativeError} />}
          <small className="text3 cut">{irregular}</small>
        </div>
      )}
      {result.error ? (
        <Failure what="The series could not be loaded" query={result} />
      ) : result.data && series.length === 0 ? (
        <NoResults title="No series">
          <p>No spans match this query in this time range.</p>
        </NoResults>
      ) : (
        <>
          <Lines series={series} isDuration={MAKES_SECONDS.test(query)} />
          <Legend series={series} format={format} total={result.data?.series.length ?? 0} />
        </>
      )}
    </section>
  );
}

function Lines({
  series,
  isDuration,
}: {
  readonly series: readonly SpanSeries[];
  readonly isDuration: boolean;
}) {
  const frame = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(frame);
  const { range } = useSession();
  const palette = usePalette();
  const steady = useSteady(useCoverage().origin);
  useLayoutEffect(() => {
    const context = canvas.current && width > 0 && contextFor(canvas.current, width, height);
    if (context) {
      const factor = isDuration ? 1e9 : 1;
      const most = series.reduce(
        (max, one) => one.values.reduce((top, value) => Math.max(top, value * factor), max),
        0,
      );
      const scale = new PlotScale(
        range,
        {
          low: 0,
          high: steady.axis(0, (most || 1) * 1.08)[1],
          axis: "linear",
          unit: isDuration ? "duration" : "number",
        },
        width,
        height,
      );
      drawAxes(context, scale, palette);
      drawSeries(context, series, factor, scale, palette, heatStep(range));
    }
  }, [series, isDuration, range, palette, steady, width, height]);
  return (
    <div
      ref={frame}
      className={css.lines}
      role="img"
      aria-label={`${series.length} series over time; their values are in the table below`}
    >
      <canvas ref={canvas} />
      <Unread range={range} inset={INSET} />
    </div>
  );
}

interface LegendProps {
  readonly series: readonly SpanSeries[];
  readonly format: (value: number) => string;
  readonly total: number;
}

function Legend({ series, format, total }: LegendProps) {
  const [order, setOrder] = useState<"last" | "mean" | "max">("max");
  const { origin, isEstimate } = useCoverage();
  const step = BigInt(heatStep(useSession().range));
  // A sample misses the steps with few spans, so the mean of the others is too high.
  const isSparse = ({ times }: SpanSeries) =>
    isEstimate && times.some((time, k) => k > 0 && time - times[k - 1] > step);
  const sorted = series
    .map((one, index) => ({
      index,
      place: seriesPlace(one.labels, index) % SERVICE_COLOURS,
      name:
        one.labels
          .map(
            (label) =>
              `${label.key.replace(/^resource\./, "")}=${label.type === "empty" ? "" : label.text}`,
          )
          .join("  ") || "all spans",
      last: one.values.at(-1) ?? 0,
      interval: intervalAt(one.confidence, one.values.length - 1),
      ofSummary: summaryInterval(one.confidence?.lower, one.confidence?.upper),
      mean: isSparse(one)
        ? NaN
        : one.values.reduce((sum, value) => sum + value, 0) / Math.max(1, one.values.length),
      max: one.values.reduce((most, value) => Math.max(most, value), 0),
    }))
    .sort((a, b) => (b[order] || 0) - (a[order] || 0));
  const rows = useSteady(origin, order).order(sorted, (row) => row.name);
  return (
    <div className={css.legend} tabIndex={0} role="region" aria-label="Series">
      <table>
        <thead>
          <tr>
            <th scope="col">
              Series <small>{formatCount(total)}</small>
            </th>
            {(["last", "mean", "max"] as const).map((name) => (
              <th key={name} scope="col" aria-sort={order === name ? "descending" : undefined}>
                <button type="button" onClick={() => setOrder(name)}>
                  {name}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.index}>
              <th scope="row">
                <i style={{ background: `var(--svc-${row.place + 1})` }} />
                <span className="mono">{plainText(row.name)}</span>
              </th>
              {(["last", "mean", "max"] as const).map((name) => (
                <td key={name}>
                  <Figure
                    value={row[name]}
                    interval={name === "last" ? row.interval : row.ofSummary}
                    format={format}
                    isCount={false}
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
