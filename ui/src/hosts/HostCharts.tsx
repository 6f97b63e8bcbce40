import { Link } from "@tanstack/react-router";
import { useMemo } from "react";
import type { HostDetails } from "../api/hosts";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { usePalette } from "../app/theme";
import { useZoom } from "../dashboards/useZoom";
import { TimeChart } from "../series/TimeChart";
import { CHARTS, unitOf } from "./measures";
import css from "./hosts.module.css";

interface HostChartsProps {
  readonly details: HostDetails;
  readonly shared: SharedSearch;
  /** Whether a vertical line marks the time of the usage values. */
  readonly isTimeMarked: boolean;
}

/** A chart for each measure that has data. */
export function HostCharts({ details, shared, isTimeMarked }: HostChartsProps) {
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
            <Link
              to="/metrics/explore"
              search={{ ...shared, expr: lines[0].query, expr2: lines.at(1)?.query }}
              className="accentText"
              aria-label={`Open in Metrics: ${title}`}
            >
              Open in Metrics
            </Link>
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
