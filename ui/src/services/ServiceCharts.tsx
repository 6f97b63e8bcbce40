import { useMemo } from "react";
import type { Expectation } from "../api/expectation";
import type { Health } from "../api/states";
import { BasedOn } from "../app/pageStatus";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { Strip } from "../controls/states";
import { useFigures } from "../controls/useFigures";
import type { Box } from "../traces/box";
import type { Heat } from "../traces/heat";
import { SpanPlot, type Behind } from "../traces/SpanPlot";
import type { Compared } from "./comparison";
import type { Deploy } from "../traces/deploys";
import { drawBaseline } from "./drawBaseline";
import { hasCurrentFigures, windowText, withCurrent } from "./health";
import type { useServiceChart } from "./useService";
import css from "./services.module.css";

interface ServiceChartsProps {
  /** The numbers above the charts; undefined while loading. */
  readonly total: (Compared & { readonly health: Health | undefined }) | undefined;
  readonly now: ReturnType<typeof useServiceChart>;
  readonly before: Heat | undefined;
  /** Null if there is no trained baseline. */
  readonly expectation: Expectation | null | undefined;
  readonly deploys: readonly Deploy[];
  readonly selection: {
    readonly box: Box | undefined;
    readonly select: (box: Box | undefined) => void;
  };
  /** The menus of the rate, errors and duration. */
  readonly menus: readonly React.ReactNode[];
  /** Actions for the selected time range. */
  readonly children: React.ReactNode;
}

const CHARTS = [
  ["rate", "Rate"],
  ["errors", "Errors"],
  ["percentiles", "Duration"],
] as const;

/** Rate, error and duration charts that share one time selection. */
export function ServiceCharts({
  total,
  now,
  before,
  expectation,
  deploys,
  selection,
  menus,
  children,
}: ServiceChartsProps) {
  const heat = now.data;
  const behind = useMemo(
    () =>
      CHARTS.map(([kind]): Behind => ({
        before,
        draw: expectation ? drawBaseline(expectation, kind) : undefined,
      })),
    [before, expectation],
  );
  if (now.error && !heat) {
    return (
      <Strip>
        Could not load the charts: {now.error.message}{" "}
        <Button variant="ghost" onClick={() => void now.refetch()}>
          Retry
        </Button>
      </Strip>
    );
  }
  return (
    <div className={css.charts}>
      {CHARTS.map(([kind, name], index) => (
        <section key={kind} aria-label={name}>
          <h2>
            {name}
            {total && <Figure total={total} kind={kind} />}
            {menus[index]}
          </h2>
          {heat && (
            <BasedOn results={[heat]}>
              <SpanPlot
                heat={heat}
                behind={behind[index]}
                kind={kind}
                axis="log"
                deploys={deploys}
                {...selection}
              >
                {kind === "errors" ? children : undefined}
              </SpanPlot>
            </BasedOn>
          )}
        </section>
      ))}
    </div>
  );
}

function Figure({
  total,
  kind,
}: {
  readonly total: NonNullable<ServiceChartsProps["total"]>;
  readonly kind: (typeof CHARTS)[number][0];
}) {
  const { formatRate, formatPercent, formatPercentile, ifComplete } = useFigures();
  const { range } = useSession();
  const seconds = Number(range.end - range.start) / 1e9;
  const { now, before, verdict, rateChange, p99Change, health } = withCurrent(
    total,
    total.health,
    seconds,
  );
  switch (kind) {
    case "rate":
      return (
        <span>
          <b>{formatRate(now.count, seconds)}</b>{" "}
          <small>
            {health && hasCurrentFigures(health) ? windowText(health) : "average"}{" "}
            {ifComplete(rateChange)}
          </small>
        </span>
      );
    case "errors":
      return (
        <span>
          <b className={health?.state === "failing" ? "errorText" : undefined}>
            {formatPercent(now.errors, now.count)}
          </b>{" "}
          {before.count > 0 && verdict !== "unknown" && (
            <small>was {formatPercent(before.errors, before.count)}</small>
          )}
        </span>
      );
    case "percentiles":
      return now.count === 0 ? null : (
        <span>
          <small>p50</small> <b>{formatPercentile(now.p50 ?? 0)}</b> <small>p99</small>{" "}
          <b>{formatPercentile(now.p99 ?? 0)}</b> <small>{ifComplete(p99Change)}</small>
        </span>
      );
  }
}
