import { Link } from "@tanstack/react-router";
import type { SloReport, SloStatus } from "../api/slos";
import type { SharedSearch } from "../app/search";
import { Button } from "../controls/Button";
import { IfComplete } from "../controls/partial";
import { plainText } from "../controls/plainText";
import sections from "../controls/sections.module.css";
import { Chip } from "../controls/text";
import { formatStep, formatMinute } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { MINUTE, nanosBetween } from "../time/units";
import { badRequests } from "./badRequests";
import { BudgetBar, SloState } from "./SloState";
import { percentText, windowText } from "./sloText";
import css from "./slos.module.css";
import { useSloFigures } from "./useSloFigures";

const FIRINGS_SHOWN = 5;

function periodText({ start, end }: ResolvedRange): string {
  return `${formatMinute(start)} for ${formatStep(Math.ceil(nanosBetween(start, end) / MINUTE) * MINUTE)}`;
}

export function SloFacts({ status }: { readonly status: SloStatus }) {
  const { slo, window } = status;
  const { actualText, burnText, formatCount } = useSloFigures();
  const facts: readonly (readonly [string, React.ReactNode, string?])[] = [
    ["State", <SloState key="state" status={status} />],
    ["Actual", actualText(status.sliPercent), `target ${percentText(Number(slo.targetPercent))}`],
    ["Error budget left", <BudgetBar key="budget" remaining={status.budgetRemaining} />],
    [
      slo.slices ? "Bad time slices" : "Bad events",
      `${formatCount(status.badCount)} of ${formatCount(status.totalCount)}`,
      `${formatCount(Math.floor(status.allowedBadCount))} allowed`,
    ],
    ["Burn rate, 1 h", burnText(status.burnRate)],
    [
      "Window",
      plainText(windowText(slo.window)),
      status.timeZone && `in ${status.timeZone}, resets ${formatMinute(window.end)}`,
    ],
    ["Events since", status.firstEvent > 0n ? formatMinute(status.firstEvent) : "–"],
  ];
  return (
    <dl className={sections.facts}>
      {facts.map(([name, value, note]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {value}
            {note && <small>{plainText(note)}</small>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

interface BurnsProps {
  readonly report: SloReport;
  readonly explain: (range: ResolvedRange) => void;
}

/** The periods that burned the most budget, each with a link to its bad requests. */
export function Burns({ report, explain }: BurnsProps) {
  const { budgetText, burnText, formatCount } = useSloFigures();
  return (
    <section aria-label="Largest burns">
      <h2>Largest burns</h2>
      {report.burns.length === 0 ? (
        <p className="text2">
          <IfComplete>The burn rate was never above 1.</IfComplete>
        </p>
      ) : (
        <table className={css.table}>
          <thead>
            <tr>
              <th scope="col">Period</th>
              <th scope="col">Bad events</th>
              <th scope="col">Burn rate</th>
              <th scope="col">Of the budget</th>
              <th scope="col">Requests</th>
            </tr>
          </thead>
          <tbody>
            {report.burns.map(({ range, badCount, burnRate, budgetSpent }) => (
              <tr key={range.start}>
                <th scope="row">{periodText(range)}</th>
                <td>{formatCount(badCount)}</td>
                <td>{burnText(burnRate)}</td>
                <td>{budgetText(budgetSpent)}</td>
                <td>
                  {badRequests(report, range) ? (
                    <Button
                      onClick={() => explain(range)}
                      aria-label={`Explain ${periodText(range)}`}
                    >
                      Explain
                    </Button>
                  ) : (
                    <span className="text3">{report.spans ? "traces expired" : "no service"}</span>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

/** The burn rate conditions with their current values, and when they held in the past. */
export function BurnAlerts({
  report: { status, firings },
  shared,
}: {
  readonly report: SloReport;
  readonly shared: SharedSearch;
}) {
  const { burnText } = useSloFigures();
  return (
    <section aria-label="Burn rate alerts">
      <h2>
        Burn rate alerts {status.slo.alertsPaused && <Chip>paused</Chip>}
        <span className="grow" />
        <Link to="/alerts" search={shared} className="accentText">
          Alerts
        </Link>
      </h2>
      <table className={css.table}>
        <thead>
          <tr>
            <th scope="col">Severity</th>
            <th scope="col">Fires above</th>
            <th scope="col">Long window</th>
            <th scope="col">Short window</th>
          </tr>
        </thead>
        <tbody>
          {status.alerts.map(({ alert, longBurnRate, shortBurnRate, isExceeded }) => (
            <tr key={JSON.stringify(alert)}>
              <th scope="row">
                {plainText(alert.severity ?? "")} {isExceeded && <Chip tone="warn">exceeded</Chip>}
              </th>
              <td>{alert.burnRate}×</td>
              <td>
                {burnText(longBurnRate)} in {alert.longWindow}
              </td>
              <td>
                {burnText(shortBurnRate)} in {alert.shortWindow}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="text2">
        {firings.length === 0 ? (
          <IfComplete>These conditions never held in this period.</IfComplete>
        ) : (
          `Times that these conditions held in this period: ${firings.length}`
        )}
      </p>
      {firings.slice(-FIRINGS_SHOWN).map(({ severity, range }) => (
        <p key={`${severity} ${range.start}`}>
          {periodText(range)}: {plainText(severity)}
        </p>
      ))}
    </section>
  );
}
