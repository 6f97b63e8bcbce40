import { useLayoutEffect, useMemo, useState } from "react";
import type { RulePreview as Preview } from "../api/alerting";
import { valuesOf } from "../api/queried";
import { BasedOn } from "../app/pageStatus";
import { SessionRange, useSession } from "../app/session";
import { Segments } from "../controls/fields";
import { IfComplete } from "../controls/partial";
import { ErrorMessage } from "../controls/states";
import { plainText } from "../controls/plainText";
import { useSettled } from "../controls/useSettled";
import type { SeriesSet } from "../series/seriesSet";
import { TimeChart } from "../series/TimeChart";
import { useSeriesChoice } from "../series/useSeriesChoice";
import { baselineGround, useBaselines } from "../series/useBaselines";
import { formatStep } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { DAY, HOUR, unixNanos, unixNanosOfMillis } from "../time/units";
import { missingDataClause } from "./previewOutcome";
import { hasInvalidLimit, limitOf, unitOf, type RuleDraft } from "./ruleDraft";
import { suggestedLimit } from "./suggestedLimit";
import { thresholdText } from "../series/thresholdText";
import { usePreviewSeries } from "./usePreviewSeries";
import { useRulePreview } from "./useRulePreview";
import css from "./ruleDialog.module.css";

const LENGTHS = [
  [3 * HOUR, "3 hours"],
  [DAY, "day"],
  [7 * DAY, "7 days"],
] as const;

interface RulePreviewProps {
  readonly draft: RuleDraft;
  readonly change: (part: Partial<RuleDraft>) => void;
}

/**
 * The query result with a draggable threshold or the baseline, and when the rule would have fired.
 */
export function RulePreview({ draft, change }: RulePreviewProps) {
  const [length, setLength] = useState<number>(DAY);
  // Baselines are computed in steps of 10 s.
  const [now] = useState(() => unixNanosOfMillis(Math.floor(Date.now() / 10e3) * 10e3));
  const range = useMemo(
    () => ({ start: unixNanos(now - BigInt(length)), end: now }),
    [now, length],
  );
  return (
    <SessionRange range={range}>
      <section className={css.preview} aria-label="Preview">
        <Measured draft={draft} change={change} />
        <div className={`${css.fired} ${css.withStrip}`}>
          {hasInvalidLimit(draft) ? (
            <p className="text3">The preview needs a valid threshold</p>
          ) : (
            <Fired
              draft={draft}
              range={range}
              length={LENGTHS.find(([nanos]) => nanos === length)?.[1] ?? ""}
            />
          )}
          <Segments label="Preview range" options={LENGTHS} value={length} change={setLength} />
        </div>
      </section>
    </SessionRange>
  );
}

const allValues = (set: SeriesSet) => set.names.map((_, series) => valuesOf(set.frame, series));

function Measured({ draft, change }: RulePreviewProps) {
  const text = useSettled(draft.expression.trim());
  const hasThreshold = draft.unusual === undefined;
  const { set, error, isLoading, isEvaluated } = usePreviewSeries(draft, text);
  const unit = unitOf(draft);
  // Suggest a threshold as soon as there are values, if the rule has none.
  const needsLimit = hasThreshold && draft.limit === "" && !draft.isLimitTouched;
  const suggested = useMemo(
    () => (set && needsLimit && !isLoading ? suggestedLimit(allValues(set), unit) : undefined),
    [set, needsLimit, isLoading, unit],
  );
  // A passive effect could run after the field has received the focus.
  useLayoutEffect(() => {
    if (suggested !== undefined) {
      change({ limit: thresholdText(suggested, unit) });
    }
  }, [suggested, unit, change]);
  return (
    <div className={css.measured}>
      <div className={css.chart}>
        {set && set.names.length > 0 ? (
          <BasedOn results={[set]}>
            <Lines set={set} unit={unit} draft={draft} change={change} />
          </BasedOn>
        ) : (
          <p className={error ? "errorText" : "text3"} role={error ? "alert" : undefined}>
            {error?.message ??
              (isLoading ? "Loading" : <IfComplete>No data in this range</IfComplete>)}
          </p>
        )}
      </div>
      {set && hasThreshold && !isLoading && !isEvaluated && (
        <p className={`${css.fired} text3`}>
          The chart has one value per {formatStep(set.frame.grid.stepNanos)}, so it can miss short
          peaks that would fire.
        </p>
      )}
    </div>
  );
}

const NONE: readonly string[] = [];

function Lines({
  set,
  unit,
  draft,
  change,
}: RulePreviewProps & { readonly set: SeriesSet; readonly unit: string }) {
  const { range } = useSession();
  const { lines } = useSeriesChoice(set, set.names);
  const limit = limitOf(draft);
  const text = useSettled(draft.expression.trim());
  const { values, error } = useBaselines(
    draft.unusual === undefined ? NONE : [text],
    set.frame.grid,
  );
  const ground = useMemo(
    () => baselineGround(lines, set.frame.grid, [set], values) ?? { moments: [], limit },
    [lines, set, values, limit],
  );
  if (error) {
    return <ErrorMessage error={error} />;
  }
  return (
    <TimeChart
      label="Query result with the alert threshold"
      grid={set.frame.grid}
      range={range}
      lines={lines}
      unit={unit}
      ground={ground}
      moveLimit={(value) => change({ limit: thresholdText(value, unit) })}
    />
  );
}

/** When the rule would have fired, as a strip below the chart and a sentence. */
function Fired({
  draft,
  range,
  length,
}: {
  readonly draft: RuleDraft;
  readonly range: ResolvedRange;
  readonly length: string;
}) {
  const result = useRulePreview(draft);
  const { set, isLoading } = usePreviewSeries(draft, useSettled(draft.expression.trim()));
  const missing = useMemo(
    () =>
      set && !isLoading ? missingDataClause(allValues(set), set.frame.grid.stepNanos) : undefined,
    [set, isLoading],
  );
  if (result.error) {
    return <p className="text3">{result.error.message}</p>;
  }
  return result.preview ? (
    <FiredStrip preview={result.preview} range={range} length={length} missing={missing} />
  ) : (
    <p className="text3">Evaluating the rule on past data</p>
  );
}

function FiredStrip({
  preview: { series, seriesTotal, alertCount },
  range,
  length,
  missing,
}: {
  readonly preview: Preview;
  readonly range: ResolvedRange;
  readonly length: string;
  /** From {@link missingDataClause}; undefined while that is unknown. */
  readonly missing: string | undefined;
}) {
  const whole = Number(range.end - range.start);
  const share = (time: bigint) =>
    (100 * Math.min(whole, Math.max(0, Number(time - range.start)))) / whole;
  const firing = series.filter((one) => one.firing.length > 0);
  const text =
    alertCount === 0
      ? `It would not have fired in the last ${length}${missing ?? ""}`
      : `It would have fired ${alertCount === 1 ? "once" : `${alertCount} times`} in the last ${length}`;
  return (
    <>
      <div className={css.strip} aria-hidden="true">
        {firing.flatMap((one, index) =>
          one.firing.map(({ start, end }) => (
            <i
              key={`${index} ${start}`}
              style={{ left: `${share(start)}%`, width: `${share(end) - share(start)}%` }}
            />
          )),
        )}
      </div>
      <p role="status">
        <b className={alertCount > 0 ? "errorText" : missing === "" ? "okText" : "text3"}>{text}</b>
        {firing.length > 0 && seriesTotal > 1 && (
          <span className="text3">
            , {firing.length} of {seriesTotal} series:{" "}
            {plainText(Object.values(firing[0].labels).join(" "))}
            {firing.length > 1 && " …"}
          </span>
        )}
      </p>
    </>
  );
}
