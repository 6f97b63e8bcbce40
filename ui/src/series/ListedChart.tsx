import { useMemo } from "react";
import { NoResults } from "../controls/partial";
import type { ResolvedRange } from "../time/range";
import { SeriesList } from "./SeriesList";
import type { SeriesSet } from "./seriesSet";
import { TimeChart } from "./TimeChart";
import { useSeriesChoice } from "./useSeriesChoice";
import css from "./series.module.css";

interface ListedChartProps {
  readonly query: string;
  readonly set: SeriesSet;
  readonly range: ResolvedRange;
  readonly unit: string;
  readonly zoomTo: (range: ResolvedRange) => void;
}

/** The series of one query: a chart above their list. */
export function ListedChart({ query, set, range, unit, zoomTo }: ListedChartProps) {
  const units = useMemo(() => set.names.map(() => unit), [set, unit]);
  const choice = useSeriesChoice(set, set.names);
  if (set.names.length === 0) {
    return (
      <NoResults title="No series">
        <p>The query returned no data for this time range.</p>
      </NoResults>
    );
  }
  return (
    <>
      <div className={css.listedChart}>
        <TimeChart
          label={`${set.names.length} series of ${query}`}
          grid={set.frame.grid}
          range={range}
          lines={choice.lines}
          unit={unit}
          zoomTo={zoomTo}
        />
      </div>
      <SeriesList set={set} names={set.names} units={units} choice={choice} />
    </>
  );
}
