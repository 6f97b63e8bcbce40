import { covers } from "../api/completeness";
import { useCoverage } from "../app/pageStatus";
import { formatCount, formatChartTime } from "../time/format";
import { zoneName } from "../time/zone";
import type { Heat } from "./heat";
import { Count, Errors, Quantile } from "./TallyFigures";
import css from "./traces.module.css";

const ROWS = 15;

/** The plot's data as a table, for screen readers and for exact values. */
export function PlotTable({ heat }: { readonly heat: Heat }) {
  const coverage = useCoverage();
  const width = Math.ceil(heat.columns / ROWS);
  const rows = Array.from({ length: Math.ceil(heat.columns / width) }, (_, row) => ({
    from: row * width,
    to: Math.min(heat.columns, (row + 1) * width),
  }));
  return (
    <div className={css.plotTable} tabIndex={0} role="region" aria-label="Spans by time">
      <table>
        <thead>
          <tr>
            <th scope="col">From, {zoneName()}</th>
            <th scope="col">{heat.items === "traces" ? "Traces" : "Spans"}</th>
            <th scope="col">Errors</th>
            <th scope="col">p50</th>
            <th scope="col">p90</th>
            <th scope="col">p99</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ from, to }) => {
            const tally = heat.tally(from, to);
            const { count, errors } = tally;
            const range = { start: heat.columnStart(from), end: heat.columnStart(to) };
            const isExact = covers(coverage, range.start, range.end);
            const figure = { tally, range, place: "tooltip" } as const;
            const counted = (value: number) =>
              isExact ? formatCount(value) : count > 0 ? `≥ ${formatCount(value)}` : "not read";
            return (
              <tr key={from}>
                <th scope="row">{formatChartTime(heat.columnStart(from))}</th>
                <td>{coverage.isEstimate ? <Count {...figure} /> : counted(count)}</td>
                <td className={errors > 0 ? "errorText" : "text3"}>
                  {coverage.isEstimate ? <Errors {...figure} /> : counted(errors)}
                </td>
                {[0.5, 0.9, 0.99].map((share) => (
                  <td key={share}>
                    <Quantile heat={heat} share={share} columns={[from, to]} range={range} />
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
