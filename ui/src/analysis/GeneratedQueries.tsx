import { useSession } from "../app/session";
import { ChartMenu } from "../dashboards/ChartMenu";
import { windowOf } from "./evaluate";
import { CHARTED_MAX, stepsOf } from "./groupSeries";
import { type Analysis, type Calculation, nameOf, type QueryBuilder, unitOf } from "./model";
import { QueryLine } from "./QueryLine";

const ALERT_WINDOW = "5m";

export interface GeneratedQueriesProps {
  readonly builder: QueryBuilder;
  readonly analysis: Analysis;
  /** Whether there are too many groups for a dashboard panel. */
  readonly hasMany: boolean;
}

/** The query of each calculation, from which a dashboard panel or an alert can be created. */
export function GeneratedQueries(props: GeneratedQueriesProps) {
  const { builder, analysis } = props;
  const { range } = useSession();
  const window = windowOf(
    analysis.view === "chart" ? stepsOf(range).stepNanos : Number(range.end - range.start),
  );
  return (
    <ul aria-label="Generated queries">
      {[...analysis.calculations.entries()].map(([index, calculation]) => (
        <QueryLine key={index} query={builder.query(calculation, window)}>
          <CalculationMenu {...props} calculation={calculation} />
        </QueryLine>
      ))}
    </ul>
  );
}

interface CalculationMenuProps extends GeneratedQueriesProps {
  readonly calculation: Calculation;
}

export function CalculationMenu({ builder, analysis, hasMany, calculation }: CalculationMenuProps) {
  const { language } = builder;
  const overTime = builder.query(calculation, "$__interval");
  const text = hasMany ? builder.ranked(overTime, CHARTED_MAX, false) : overTime;
  const name = [nameOf(calculation), analysis.by.join(", ")].filter(Boolean).join(" by ");
  const unit = unitOf(analysis.signal, calculation) || undefined;
  return (
    <ChartMenu
      panel={{ title: name, show: "lines", unit, queries: [{ language, text }] }}
      queries={[{ language, name, unit, text: builder.query(calculation, ALERT_WINDOW) }]}
    />
  );
}
