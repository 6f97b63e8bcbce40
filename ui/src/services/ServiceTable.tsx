import { useNavigate } from "@tanstack/react-router";
import { useRef, useState } from "react";
import { useKeys } from "../app/keys";
import type { SharedSearch } from "../app/search";
import { useRemembered, useRememberedScroll } from "../app/useRemembered";
import controls from "../controls/controls.module.css";
import { plainText } from "../controls/plainText";
import { formatClock, formatRough, formatPercent } from "../time/format";
import { Spark } from "../traces/Spark";
import type { Verdict } from "./comparison";
import type { Deploy } from "../traces/deploys";
import { errorShare, formatRate, isFailing } from "./durations";
import type { ServiceRow, Sparks } from "./serviceRows";
import { useSparks } from "./useServices";
import css from "./services.module.css";

type Order = "name" | "rate" | "errors" | "p99" | "change";

const NO_SPARKS: Sparks = { rate: [], errors: [], p99: [] };

const ORDERS: Readonly<Record<Order, (a: ServiceRow, b: ServiceRow) => number>> = {
  name: (a, b) => (a.name < b.name ? -1 : 1),
  rate: (a, b) => b.now.count - a.now.count,
  errors: (a, b) => errorShare(b.now) - errorShare(a.now),
  p99: (a, b) => (b.now.p99 ?? 0) - (a.now.p99 ?? 0),
  change: (a, b) => b.p99Ratio - a.p99Ratio || errorShare(b.now) - errorShare(a.now),
};

const GROUPS: readonly { readonly name: string; readonly verdicts: readonly Verdict[] }[] = [
  { name: "Worse", verdicts: ["failing", "slower"] },
  { name: "No baseline", verdicts: ["new", "unknown"] },
  { name: "Stable", verdicts: ["usual"] },
  { name: "Better", verdicts: ["better"] },
];

const DOTS: Readonly<Record<Verdict, string>> = {
  failing: controls.dotError,
  slower: controls.dotWarn,
  usual: controls.dotHollow,
  new: controls.dotHollow,
  unknown: "",
  better: controls.dotOk,
};

interface ServiceTableProps {
  readonly rows: readonly ServiceRow[];
  readonly seconds: number;
  readonly deploys: readonly Deploy[];
  readonly chosen: string | undefined;
  /** Shows a service on the map. */
  readonly choose: (name: string) => void;
  readonly shared: SharedSearch;
}

/**
 * Services grouped by regression. j and k select a service and show it on the map; Enter opens it.
 */
export function ServiceTable({
  rows,
  seconds,
  deploys,
  chosen,
  choose,
  shared,
}: ServiceTableProps) {
  const [order, setOrder] = useState<Order>("change");
  const [folded, setFolded] = useRemembered<readonly string[]>("folded services", []);
  const scroller = useRef<HTMLDivElement>(null);
  useRememberedScroll(scroller, "services", rows.length > 0);
  const navigate = useNavigate();
  const sparks = useSparks().data;
  const groups = GROUPS.map((group) => ({
    ...group,
    rows: rows.filter((row) => group.verdicts.includes(row.verdict)).sort(ORDERS[order]),
  })).filter((group) => group.rows.length > 0);
  const visible = groups.flatMap((group) => (folded.includes(group.name) ? [] : group.rows));
  const move = (by: number) => {
    const next =
      visible[
        Math.min(
          visible.length - 1,
          Math.max(0, visible.findIndex((row) => row.name === chosen) + by),
        )
      ];
    if (next) {
      choose(next.name);
      scroller.current
        ?.querySelector(`[data-service="${CSS.escape(next.name)}"]`)
        ?.scrollIntoView({ block: "nearest" });
    }
  };
  const open = (name: string) =>
    void navigate({
      to: "/services/$service",
      params: { service: name },
      search: (before: { cmp?: "day" | "week" }) => ({ ...shared, cmp: before.cmp }),
    });
  useKeys({
    j: () => move(1),
    k: () => move(-1),
    Enter: () => chosen !== undefined && open(chosen),
  });
  const head = (name: string, by: Order, number = true) => (
    <button
      type="button"
      className={number ? "number" : undefined}
      aria-pressed={order === by}
      onClick={() => setOrder(by)}
    >
      {name}
    </button>
  );
  return (
    <>
      <div className={`${css.line} ${css.columns}`}>
        {head("Service", "name", false)}
        <span />
        {head("Rate", "rate")}
        <span />
        <span />
        {head("Errors", "errors")}
        <span className="number">p50</span>
        <span />
        {head("p99", "p99")}
        {head("Change", "change")}
      </div>
      <div ref={scroller} className={css.list} role="region" aria-label="Services" tabIndex={0}>
        {groups.map((group) => {
          const isFolded = folded.includes(group.name);
          return (
            <section key={group.name} aria-label={group.name}>
              <h2 className={css.group}>
                <button
                  type="button"
                  aria-expanded={!isFolded}
                  onClick={() =>
                    setFolded(
                      isFolded
                        ? folded.filter((one) => one !== group.name)
                        : [...folded, group.name],
                    )
                  }
                >
                  {isFolded ? "▸" : "▾"} {group.name} <small>{group.rows.length}</small>
                </button>
              </h2>
              {!isFolded &&
                group.rows.map((row) => (
                  <ServiceLine
                    key={row.name}
                    row={row}
                    sparks={sparks?.get(row.name) ?? NO_SPARKS}
                    seconds={seconds}
                    deploy={deploys.findLast((one) => one.service === row.name)}
                    isChosen={row.name === chosen}
                    choose={choose}
                    open={open}
                  />
                ))}
            </section>
          );
        })}
      </div>
    </>
  );
}

interface ServiceLineProps {
  readonly row: ServiceRow;
  readonly sparks: Sparks;
  readonly seconds: number;
  readonly deploy: Deploy | undefined;
  readonly isChosen: boolean;
  readonly choose: (name: string) => void;
  readonly open: (name: string) => void;
}

function ServiceLine({ row, sparks, seconds, deploy, isChosen, choose, open }: ServiceLineProps) {
  const { name, now, verdict } = row;
  const tone =
    verdict === "failing"
      ? "errorText"
      : verdict === "slower"
        ? "warnText"
        : verdict === "better"
          ? "okText"
          : "text3";
  const durationTone = row.isSlower
    ? verdict === "failing"
      ? "errorText"
      : "warnText"
    : verdict === "better"
      ? "okText"
      : "text3";
  return (
    <div
      className={`${css.line} ${css.row}`}
      data-service={name}
      data-active={isChosen || undefined}
      onClick={() => choose(name)}
      onDoubleClick={() => open(name)}
    >
      <span className={css.name}>
        <i className={`${controls.dot} ${DOTS[verdict]}`} />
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
        {row.since !== undefined && <small className={tone}>since {formatClock(row.since)}</small>}
        {deploy ? (
          <small className="text3">{plainText(deploy.version)} new</small>
        ) : (
          verdict === "new" && <small className="text3">new</small>
        )}
      </span>
      <Spark values={sparks.rate} />
      <span className="number">{formatRate(now.count, seconds)}</span>
      <span className="number text3">{row.rateChange}</span>
      <Spark values={sparks.errors} tone={now.errors > 0 ? "error" : "plain"} />
      <span
        className={`number ${verdict === "failing" || isFailing(now) ? "errorText" : now.errors > 0 ? "" : "text3"}`}
      >
        {formatPercent(now.errors, now.count)}
      </span>
      <span className="number text2">{now.p50 === undefined ? "" : formatRough(now.p50)}</span>
      <Spark values={sparks.p99} />
      <span className="number strong">{now.p99 === undefined ? "" : formatRough(now.p99)}</span>
      <span className={`number ${durationTone}`}>{row.p99Change}</span>
    </div>
  );
}
