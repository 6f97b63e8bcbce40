import { Link } from "@tanstack/react-router";
import type { Health } from "../api/states";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import type { Deploy } from "../traces/deploys";
import { deployLink } from "./deployLink";
import { healthText, isAbnormal, toneOf } from "./health";
import { HealthDot } from "./HealthDot";
import type { ServiceRow } from "./serviceRows";
import { Trend } from "./Trend";
import type { Trends } from "./trends";
import css from "./services.module.css";

interface ServiceLineProps {
  readonly row: ServiceRow;
  readonly health: Health | undefined;
  readonly trends: Trends | undefined;
  readonly seconds: number;
  readonly deploys: readonly Deploy[];
  readonly isChosen: boolean;
  readonly actions: Readonly<Record<"choose" | "open", (name: string) => void>>;
  readonly shared: SharedSearch;
}

/** A service's figures, trends and state. */
export function ServiceLine({
  row,
  health,
  trends,
  seconds,
  deploys,
  isChosen,
  actions: { choose, open },
  shared,
}: ServiceLineProps) {
  const { formatRate, formatPercent, formatPercentile, ifComplete } = useFigures();
  const { name, now } = row;
  const deploy = deploys.at(-1);
  const trend = { trends, health, deploys };
  const errorTone = health?.state === "failing" ? "errorText" : now.errors > 0 ? "" : "text3";
  return (
    <div
      className={css.serviceRow}
      data-service={name}
      data-state={health?.state}
      data-active={isChosen || undefined}
      onClick={() => choose(name)}
      onDoubleClick={() => open(name)}
    >
      <div className={css.line}>
        <span className={css.name}>
          <HealthDot health={health} />
          <button
            type="button"
            className="cut"
            onClick={(event) => {
              event.stopPropagation();
              open(name);
            }}
            title={`Open ${plainText(name)}`}
          >
            {plainText(name) || "(no name)"}
          </button>
          {row.isJob && (
            <small
              className="text3"
              title="It has no requests or messages except probes, so its root spans count"
            >
              job
            </small>
          )}
          {deploy ? (
            <Link {...deployLink(deploy, shared)} onClick={(event) => event.stopPropagation()}>
              {deploy.isRollback && "back to "}
              {plainText(deploy.version)}
            </Link>
          ) : (
            row.verdict === "new" && <small className="text3">{ifComplete("new")}</small>
          )}
        </span>
        <Trend {...trend} of="rate" />
        <span className="number">{formatRate(now.count, seconds)}</span>
        <span className="number text3">{ifComplete(row.rateChange)}</span>
        <Trend {...trend} of="errors" />
        <span className={`number ${errorTone}`}>{formatPercent(now.errors, now.count)}</span>
        <span className="number text2">
          {now.p50 === undefined ? "" : formatPercentile(now.p50)}
        </span>
        <Trend {...trend} of="p99" />
        <span className={`number strong ${health?.state === "slow" ? "warnText" : ""}`}>
          {now.p99 === undefined ? "" : formatPercentile(now.p99)}
        </span>
        <span className="number text3">{ifComplete(row.p99Change)}</span>
      </div>
      {health && (isAbnormal(health) || health.state === "recovered") && (
        <p className={toneOf(health)}>{healthText(health)}</p>
      )}
    </div>
  );
}
