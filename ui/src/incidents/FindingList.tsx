import type { IncidentFinding } from "../api/incidents";
import { plainText } from "../controls/plainText";
import { ServiceSquare } from "../controls/text";
import { formatQuantity } from "../series/quantity";
import { formatCount, formatWall } from "../time/format";
import { isAnomalous, partOf, SIGNAL_UNITS, signalText, baselineText } from "./findingText";
import css from "./incidents.module.css";

interface FindingListProps {
  readonly findings: readonly IncidentFinding[];
  readonly chosen: number;
  readonly choose: (place: number) => void;
}

/** The incident's anomalies, the origin's first and each service's worst first. The selected one is on the chart. */
export function FindingList({ findings, chosen, choose }: FindingListProps) {
  return (
    <section aria-label="Affected operations">
      <div className={`${css.finding} ${css.columns}`}>
        <span>Operation</span>
        <span>Signal</span>
        <span className="number">Observed</span>
        <span className="number">Baseline</span>
        <span className="number">Calls</span>
        <span className="number">Since</span>
      </div>
      {findings.map((one, index) => (
        <button
          key={index}
          type="button"
          className={css.finding}
          aria-pressed={index === chosen}
          onClick={() => choose(index)}
          title={
            one.smallestFound > 0
              ? `Minimum detectable change: ${formatQuantity(one.smallestFound, SIGNAL_UNITS[one.signal])}`
              : undefined
          }
        >
          <span className={css.operation}>
            {one.service !== "" && <ServiceSquare service={one.service} />}
            <span className="text2">{plainText(one.service) || "all services"}</span>
            <b className="cut">{plainText(partOf(one))}</b>
            {one.end > 0n && (
              <small className="okText">recovered {formatWall(one.end).slice(11)}</small>
            )}
            {one.withinBaseline && <small className="text2">now within the baseline</small>}
            {index === 0 && findings.some(({ service }) => service !== one.service) && (
              <small className="errorText">started here</small>
            )}
          </span>
          <span className="text2 cut">{signalText(one)}</span>
          <b
            className={isAnomalous(one) ? "number errorText" : "number"}
            title={one.end > 0n ? "Over the whole anomaly" : "Current value"}
          >
            {formatQuantity(one.seen, SIGNAL_UNITS[one.signal])}
          </b>
          <span className="number text2">{baselineText(one)}</span>
          <span className="number text3">
            {one.signal === "climb" ? "" : formatCount(one.callCount)}
          </span>
          <span className="number text2">{formatWall(one.start).slice(11)}</span>
        </button>
      ))}
    </section>
  );
}
