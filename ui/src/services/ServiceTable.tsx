import { useNavigate } from "@tanstack/react-router";
import { useRef, useState } from "react";
import type { Health, HealthState } from "../api/states";
import { useKeys } from "../app/keys";
import type { SharedSearch } from "../app/search";
import { useRemembered, useRememberedScroll } from "../app/useRemembered";
import { AtLeast } from "../controls/partial";
import type { Deploy } from "../traces/deploys";
import { errorShare } from "./durations";
import { ABNORMAL, withCurrent } from "./health";
import { ServiceLine } from "./ServiceLine";
import type { ServiceRow } from "./serviceRows";
import { useTrends } from "./useTrends";
import { ShowMore } from "../controls/ShowMore";
import { useCauses } from "./useCauses";
import css from "./services.module.css";

type Order = "name" | "rate" | "errors" | "p99" | "change";

const ORDERS: Readonly<Record<Order, (a: ServiceRow, b: ServiceRow) => number>> = {
  name: (a, b) => (a.name < b.name ? -1 : 1),
  rate: (a, b) => b.now.count - a.now.count,
  errors: (a, b) => errorShare(b.now) - errorShare(a.now),
  p99: (a, b) => (b.now.p99 ?? 0) - (a.now.p99 ?? 0),
  change: (a, b) => b.p99Ratio - a.p99Ratio || errorShare(b.now) - errorShare(a.now),
};

const GROUPS: readonly { readonly name: string; readonly states: readonly HealthState[] }[] = [
  { name: "Abnormal", states: ABNORMAL },
  { name: "Recovered", states: ["recovered"] },
  { name: "Normal", states: ["normal"] },
  { name: "Unknown", states: ["unknown"] },
  { name: "Idle", states: ["idle"] },
];

/** A longer list starts with the first rows of each group. */
export const ALL_ROWS_MAX = 150;
const GROUP_ROWS = 15;

interface ServiceTableProps {
  readonly rows: readonly ServiceRow[];
  /** Undefined if it failed to load. */
  readonly health: ReadonlyMap<string, Health> | undefined;
  readonly seconds: number;
  readonly deploys: readonly Deploy[];
  readonly chosen: string | undefined;
  /** Shows a service on the map. */
  readonly choose: (name: string) => void;
  readonly shared: SharedSearch;
}

/**
 * Services grouped by their state. j and k select a service and show it on the map; Enter opens it.
 */
export function ServiceTable({
  rows,
  health,
  seconds,
  deploys,
  chosen,
  choose,
  shared,
}: ServiceTableProps) {
  const [order, setOrder] = useState<Order>("errors");
  const [folded, setFolded] = useRemembered<readonly string[]>("folded services", []);
  const scroller = useRef<HTMLDivElement>(null);
  useRememberedScroll(scroller, "services", rows.length > 0);
  const navigate = useNavigate();
  const [limits, setLimits] = useState<Readonly<Record<string, number>>>({});
  const limitOf = (group: string) =>
    limits[group] ?? (rows.length > ALL_ROWS_MAX ? GROUP_ROWS : ALL_ROWS_MAX);
  const causes = useCauses();
  const rank = ({ name }: ServiceRow) =>
    Number(rows.length > ALL_ROWS_MAX && order === "errors" && causes.includes(name));
  const stateOf = ({ name }: ServiceRow) =>
    health === undefined ? "unknown" : (health.get(name)?.state ?? "idle");
  const groups = GROUPS.map((group) => ({
    ...group,
    rows: rows
      .filter((row) => group.states.includes(stateOf(row)))
      .map((row) => withCurrent(row, health?.get(row.name), seconds))
      .sort((a, b) => rank(b) - rank(a) || ORDERS[order](a, b)),
  })).filter((group) => group.rows.length > 0);
  const visible = groups.flatMap((group) =>
    folded.includes(group.name) ? [] : group.rows.slice(0, limitOf(group.name)),
  );
  const trends = useTrends(
    "services",
    visible.map(({ name }) => name),
  ).data;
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
                  {isFolded ? "▸" : "▾"} {group.name}{" "}
                  <small>
                    <AtLeast />
                    {group.rows.length}
                  </small>
                </button>
              </h2>
              {!isFolded &&
                group.rows
                  .slice(0, limitOf(group.name))
                  .map((row) => (
                    <ServiceLine
                      key={row.name}
                      row={row}
                      health={health?.get(row.name)}
                      trends={trends?.get(row.name)}
                      seconds={seconds}
                      deploys={deploys.filter((one) => one.service === row.name)}
                      isChosen={row.name === chosen}
                      actions={{ choose, open }}
                      shared={shared}
                    />
                  ))}
              {!isFolded && (
                <ShowMore
                  left={group.rows.length - limitOf(group.name)}
                  show={() => setLimits({ ...limits, [group.name]: 3 * limitOf(group.name) })}
                />
              )}
            </section>
          );
        })}
      </div>
    </>
  );
}
