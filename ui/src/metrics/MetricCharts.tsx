import { useNavigate } from "@tanstack/react-router";
import { useMemo } from "react";
import type { MetricExemplar } from "../api/metrics";
import { useSession } from "../app/session";
import type { SharedSearch } from "../app/search";
import type { Shape } from "../series/chartData";
import { heatOf } from "../series/heat";
import { Heatmap } from "../series/Heatmap";
import { measuresExemplars, unitOfQuery } from "../series/quantity";
import { sampleExemplars } from "../series/sampleExemplars";
import type { Exemplars } from "../series/exemplarMarks";
import { TimeChart } from "../series/TimeChart";
import type { SeriesChoice } from "../series/useSeriesChoice";
import { baselineGround, type useBaselines } from "../series/useBaselines";
import type { ResolvedRange } from "../time/range";
import type { QueryResult, JoinedSeries } from "./joinedSets";
import { useExemplars } from "./useMetrics";
import css from "./metrics.module.css";

/** The maximum number of exemplars on a chart; more would hide the series. */
const EXEMPLARS_SHOWN = 50;

interface MetricChartsProps {
  readonly answers: readonly QueryResult[];
  readonly joined: JoinedSeries;
  readonly choice: SeriesChoice;
  readonly shape: Shape;
  readonly shared: SharedSearch;
  /** The baselines of each query's series, if enabled and available. */
  readonly baselines: ReturnType<typeof useBaselines>["values"];
  readonly zoomTo: (range: ResolvedRange) => void;
}

/** One chart for each unit, since values in different units have no common axis, and a heatmap for each distribution. */
export function MetricCharts({
  answers,
  joined,
  choice,
  shape,
  shared,
  baselines,
  zoomTo,
}: MetricChartsProps) {
  const { range } = useSession();
  const grid = joined.set.frame.grid;
  const charts = useMemo(() => {
    const units = new Map(joined.names.map((name, index) => [name, joined.units[index]]));
    return [...new Set(choice.lines.map((line) => units.get(line.name) ?? ""))].map((unit) => {
      const lines = choice.lines.filter((line) => units.get(line.name) === unit);
      return {
        unit,
        lines,
        ground: baselineGround(
          lines,
          grid,
          answers.map((one) => one.set),
          baselines,
        ),
      };
    });
  }, [joined, choice.lines, grid, answers, baselines]);
  const heats = useMemo(
    () =>
      answers.flatMap((answer) => {
        const heat = heatOf(answer.set.frame);
        return heat ? [{ ...answer, heat }] : [];
      }),
    [answers],
  );
  const measured = measuredOf(answers);
  const measuredUnit = unitOfQuery(measured?.text ?? "");
  const open = useOpenTrace(shared);
  const found = useExemplars(measured?.text ?? "", true).data;
  const exemplars = useMemo(
    (): Exemplars => ({
      list: sampleExemplars(found ?? [], range, EXEMPLARS_SHOWN),
      isMeasured: measured !== undefined && measuresExemplars(measured.text),
      open,
    }),
    [found, range, measured, open],
  );
  return (
    <>
      {heats.map(({ letter, text, heat }) => (
        <div key={letter} className={css.chart}>
          <Heatmap
            label={`Distribution of ${text}`}
            heat={heat}
            query={text}
            grid={grid}
            range={range}
            unit={unitOfQuery(`histogram_avg(${text})`)}
            zoomTo={zoomTo}
            exemplars={exemplars}
          />
        </div>
      ))}
      {charts.map(({ unit, lines, ground }) => (
        <div key={unit} className={css.chart}>
          <TimeChart
            label={`${lines.length} series of ${answers.map((one) => one.text).join(", ")}`}
            grid={grid}
            range={range}
            lines={lines}
            unit={unit}
            shape={shape}
            zoomTo={zoomTo}
            ground={ground}
            exemplars={unit === measuredUnit && heats.length === 0 ? exemplars : undefined}
          />
        </div>
      ))}
    </>
  );
}

/** The query whose exemplars are shown, preferably one that measures the same quantity. */
export function measuredOf(answers: readonly QueryResult[]): QueryResult | undefined {
  return (
    answers.find((one) => measuresExemplars(one.text) || one.set.frame.histograms) ?? answers[0]
  );
}

function useOpenTrace(shared: SharedSearch): (exemplar: MetricExemplar) => void {
  const navigate = useNavigate();
  return useMemo(
    () =>
      ({ traceId, spanId }: MetricExemplar) =>
        void navigate({
          to: "/trace/$traceId",
          params: { traceId },
          search: { ...shared, span: spanId || undefined },
        }),
    [navigate, shared],
  );
}
