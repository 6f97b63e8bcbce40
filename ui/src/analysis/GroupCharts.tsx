import { useMemo } from "react";
import { plainText } from "../controls/plainText";
import { useZoom } from "../series/useZoom";
import { TimeChart } from "../series/TimeChart";
import { formatStep } from "../time/format";
import { coveredBy } from "./evaluate";
import { CalculationMenu, type GeneratedQueriesProps } from "./GeneratedQueries";
import type { GroupSeries } from "./groupSeries";
import { keyOf, nameOf, unitOf, valueName } from "./model";
import css from "./analysis.module.css";

interface GroupChartsProps extends GeneratedQueriesProps {
  readonly series: GroupSeries;
  /** By group key. */
  readonly colours: ReadonlyMap<string, string>;
}

/** One chart per calculation. The table of groups is their legend. */
export function GroupCharts({ analysis, series, colours, ...queries }: GroupChartsProps) {
  const zoomTo = useZoom();
  const range = useMemo(() => coveredBy(series.grid), [series]);
  const lines = useMemo(
    () =>
      series.values.map((ofGroups, calculation) =>
        series.groups.map((group, index) => ({
          name: group.map(valueName).join(", ") || "all",
          colour: colours.get(keyOf(group)) ?? "",
          values: ofGroups[index],
          band: series.bands?.[calculation][index],
        })),
      ),
    [series, colours],
  );
  return (
    <div className={css.charts}>
      {[...analysis.calculations.entries()].map(([index, calculation]) => (
        <div key={index}>
          <header>
            <h2>
              {plainText(nameOf(calculation))}{" "}
              <span className="text3">per {formatStep(series.grid.stepNanos)}</span>
            </h2>
            <CalculationMenu {...queries} analysis={analysis} calculation={calculation} />
          </header>
          <TimeChart
            label={`${nameOf(calculation)} over time`}
            grid={series.grid}
            range={range}
            lines={lines[index]}
            unit={unitOf(analysis.signal, calculation)}
            zoomTo={zoomTo}
          />
        </div>
      ))}
    </div>
  );
}
