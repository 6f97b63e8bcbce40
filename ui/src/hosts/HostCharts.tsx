import { useMemo } from "react";
import type { HostDetails } from "../api/hosts";
import { useSession } from "../app/session";
import { usePalette } from "../app/theme";
import { ChartMenu } from "../dashboards/ChartMenu";
import { useZoom } from "../series/useZoom";
import { TimeChart } from "../series/TimeChart";
import { CHARTS, unitOf } from "./measures";
import css from "./hosts.module.css";

interface HostChartsProps {
  readonly details: HostDetails;
  /** Whether a vertical line marks the time of the usage values. */
  readonly isTimeMarked: boolean;
}

/** A chart for each measure that has data. */
export function HostCharts({ details, isTimeMarked }: HostChartsProps) {
  const { range } = useSession();
  const palette = usePalette();
  const zoomTo = useZoom();
  const { series, grid, time } = details;
  const ground = useMemo(() => ({ moments: isTimeMarked ? [time] : [] }), [isTimeMarked, time]);
  const charts = useMemo(
    () =>
      CHARTS.map(({ title, lines }) => ({
        title,
        lines: series
          .filter((one) => one.measure in lines)
          .map((one, index) => ({
            ...one,
            values: Float64Array.from(one.values),
            name: lines[one.measure],
            colour: palette.services[index],
          })),
      })).filter((chart) => chart.lines.length > 0),
    [series, palette],
  );
  return (
    <div className={css.charts}>
      {charts.map(({ title, lines }) => (
        <section key={title} aria-label={title}>
          <header>
            <h2>{title}</h2>
            {lines.length > 1 &&
              lines.map(({ name, colour }) => (
                <span key={name} className="text2">
                  <i style={{ background: colour }} /> {name}
                </span>
              ))}
            <span className="grow" />
            <ChartMenu
              queries={lines.map(({ name, query, measure }) => ({
                language: "promql",
                text: query,
                name: lines.length > 1 ? `${title}, ${name}` : title,
                unit: unitOf(measure),
              }))}
            />
          </header>
          <TimeChart
            label={title}
            grid={grid}
            range={range}
            lines={lines}
            unit={unitOf(lines[0].measure)}
            zoomTo={zoomTo}
            ground={ground}
          />
        </section>
      ))}
    </div>
  );
}
