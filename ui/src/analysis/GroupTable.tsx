import { Link } from "@tanstack/react-router";
import { useCoverage } from "../app/pageStatus";
import type { AnalyzeSearch } from "../app/search";
import { Figure } from "../controls/Figure";
import { plainText } from "../controls/plainText";
import sections from "../controls/sections.module.css";
import { withCondition } from "../query/traceQuery";
import { formatCount, formatDuration, formatExact } from "../time/format";
import { SECOND } from "../time/units";
import { groupCondition } from "../traces/groups";
import type { GroupRow } from "./groupRows";
import { groupFilter } from "./logQueries";
import {
  nameOf,
  quantileOf,
  unitOf,
  valueName,
  writeOrder,
  type Analysis,
  type Calculation,
  type Group,
  type QueryBuilder,
} from "./model";
import { traceQueryOf } from "./spanQueries";
import { useAnalysis } from "./useAnalysis";
import css from "./analysis.module.css";

export const SHOWN_MAX = 200;

interface GroupTableProps {
  readonly analysis: Analysis;
  readonly builder: QueryBuilder;
  readonly rows: readonly GroupRow[];
  /** The colours of the charted groups, by key. */
  readonly colours: ReadonlyMap<string, string>;
}

/** The groups with their values over the whole time range. */
export function GroupTable({ analysis, builder, rows, colours }: GroupTableProps) {
  const { shared, change } = useAnalysis();
  const { by, calculations, order, signal } = analysis;
  const sort = (column: number) =>
    change({
      order: writeOrder({
        column,
        isAscending: order.column === column ? !order.isAscending : column < by.length,
      }),
    });
  const showsAllDigits = (calculation: Calculation) =>
    signal === "spans" && analysis.isExact && quantileOf(calculation.function) !== undefined;
  const direction = order.isAscending ? "ascending" : "descending";
  return (
    <table
      className={`${sections.table} ${css.table}`}
      aria-label="Groups"
      data-steady={useCoverage().origin !== "" || undefined}
    >
      <thead>
        <tr>
          {[...[...by, ...calculations.map(nameOf)].entries()].map(([column, name]) => (
            <th
              key={column}
              scope="col"
              className={column < Math.max(1, by.length) ? sections.address : undefined}
              aria-sort={order.column === column ? direction : undefined}
            >
              <button type="button" onClick={() => sort(column)}>
                {plainText(name)}
              </button>
            </th>
          ))}
          <th scope="col">
            <span className="hidden">Details</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.slice(0, SHOWN_MAX).map(({ key, group, values, intervals, hasTooFew }) => (
          <tr key={key}>
            {group.map((value, index) => (
              <td key={by[index]} className={sections.address} title={plainText(value.text)}>
                {index === 0 && colours.has(key) && <i style={{ background: colours.get(key) }} />}
                <span className={value.type === "empty" ? "text3" : "mono"}>
                  {plainText(valueName(value))}
                </span>
              </td>
            ))}
            {[...values.entries()].map(([index, value]) => (
              <td key={index} className={by.length + index === 0 ? sections.address : undefined}>
                <Figure
                  value={value}
                  interval={intervals?.[index]}
                  format={(one) =>
                    formatValue(
                      one,
                      unitOf(signal, calculations[index]),
                      showsAllDigits(calculations[index]),
                    )
                  }
                  isCount={calculations[index].function === "count"}
                />
                {hasTooFew[index] && <span title="Too few values for this percentile">*</span>}
              </td>
            ))}
            <td>
              {signal === "spans" ? (
                <Link to="/analyze" search={{ ...shared, ...spanList(analysis, group) }}>
                  Show spans
                </Link>
              ) : (
                <Link
                  to="/logs"
                  search={{
                    ...shared,
                    q: groupFilter(analysis, builder, group),
                    lang: analysis.isQueryLanguage ? "logql" : undefined,
                  }}
                >
                  Show records
                </Link>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function spanList(analysis: Analysis, group: Group): AnalyzeSearch {
  const { language, text } = analysis.by.reduce(
    (query, key, index) => withCondition(query, groupCondition(key, { ...group[index], key })),
    traceQueryOf(analysis),
  );
  return { view: "spans", q: text, lang: language === "traceql" ? language : undefined };
}

function formatValue(value: number, unit: string, hasAllDigits: boolean): string {
  if (Number.isNaN(value)) {
    return "";
  }
  if (unit === "s") {
    return hasAllDigits ? formatExact(Math.round(value * SECOND)) : formatDuration(value * SECOND);
  }
  if (hasAllDigits) {
    return String(value);
  }
  return Math.abs(value) >= 10_000
    ? formatCount(value)
    : value.toLocaleString("en-US", { maximumSignificantDigits: 6 });
}
