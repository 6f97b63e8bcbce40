import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { ListFilter, ListX } from "lucide-react";
import { useMemo, useRef, useState } from "react";
import { coverageOfResult } from "../api/completeness";
import { querySpanSeries } from "../api/spanSeries";
import { useKeys } from "../app/keys";
import { BasedOn } from "../app/pageStatus";
import { ESTIMATED } from "../app/queries";
import { useSession } from "../app/session";
import { useSteady } from "../app/steady";
import { useRemembered, useRememberedScroll } from "../app/useRemembered";
import { Figure } from "../controls/Figure";
import { NoResults } from "../controls/partial";
import { Failure, LoadingBar } from "../controls/states";
import { plainText } from "../controls/plainText";
import { useAttributeKeys } from "../query/useAttributeKeys";
import { formatCount, formatRough, formatPercent } from "../time/format";
import {
  countQuery,
  durationQuery,
  groupCondition,
  groupsOf,
  groupStep,
  type Group,
} from "./groups";
import { withLevel } from "./groupKey";
import { Spark } from "./Spark";
import { Count, ErrorShare } from "./TallyFigures";
import type { Spans } from "./traceView";
import { rangeKey } from "./useTraceSearch";
import css from "./lists.module.css";

const SHOWN_MAX = 500;

type Order = "count" | "errors" | "p50" | "p99";
const ORDERS: Readonly<Record<Order, (group: Group) => number>> = {
  count: (one) => one.count,
  errors: (one) => one.errors / one.count,
  p50: (one) => one.p50,
  p99: (one) => one.p99,
};

interface GroupListProps {
  readonly spans: Spans;
  /** As in the filter bar. */
  readonly by: string;
  /** The condition of the marked group. */
  readonly marked: string;
  readonly mark: (condition: string) => void;
  /** Adds a condition to the query. */
  readonly narrow: (condition: string) => void;
}

/** The spans by the value of a field: how many, how slow, how many failed. Choosing a group explains it. */
export default function GroupList({ spans, by: chosen, marked, mark, narrow }: GroupListProps) {
  const by = withLevel(chosen, useAttributeKeys());
  const result = useGroups(spans, by);
  const [order, setOrder] = useRemembered<Order>("order of groups", "count");
  const [sorts, setSorts] = useState(0);
  const { isTruncated, origin } = coverageOfResult(result.data);
  const steady = useSteady(origin, sorts);
  const groups = useMemo(() => {
    const sorted = [...(result.data ?? [])].sort((a, b) => ORDERS[order](b) - ORDERS[order](a));
    return steady.order(sorted, ({ value }) => `${value.type} ${value.text}`).slice(0, SHOWN_MAX);
  }, [result.data, order, steady]);
  const scroller = useRef<HTMLDivElement>(null);
  const [active, setActive] = useRemembered("active group", -1);
  useRememberedScroll(scroller, "groups", result.data !== undefined);
  const move = (lines: number) => {
    const next = Math.min(Math.max(0, active + lines), groups.length - 1);
    setActive(next);
    scroller.current?.querySelectorAll("[data-group]")[next]?.scrollIntoView({ block: "nearest" });
  };
  const act = (what: (condition: string) => void, negated = false) =>
    groups[active] && what(groupCondition(by, groups[active].value, negated));
  useKeys({
    j: () => move(1),
    ArrowDown: () => move(1),
    k: () => move(-1),
    ArrowUp: () => move(-1),
    Enter: () => act(mark),
    f: () => act(narrow),
    "Shift+F": () => act(narrow, true),
  });
  if (result.error && !result.data) {
    return <Failure what="The groups could not be loaded" query={result} />;
  }
  const head = (name: string, column: Order) => (
    <button
      type="button"
      className="number"
      aria-pressed={order === column}
      onClick={() => {
        setOrder(column);
        setSorts(sorts + 1);
      }}
      title="Sort descending"
    >
      {name}
    </button>
  );
  const duration = (group: Group, name: "p50" | "p99") =>
    (group[name] > 0 || !isTruncated) && (
      <Figure
        value={group[name]}
        interval={group[`${name}Interval`]}
        format={formatRough}
        isCount={false}
      />
    );
  const most = Math.max(1, ...groups.map((one) => one.count));
  const total = groups.reduce((sum, one) => sum + one.count, 0);
  return (
    <BasedOn results={[result.data]}>
      <LoadingBar on={result.isFetching} />
      <div className={`${css.groupLine} ${css.head}`}>
        <span className="cut">{plainText(by)}</span>
        <span>Share</span>
        {head(spans.areRoots ? "Root spans" : "Spans", "count")}
        <span>Over time</span>
        {head("Errors", "errors")}
        {head("p50", "p50")}
        {head("p99", "p99")}
        <span />
      </div>
      <div
        ref={scroller}
        className={css.list}
        role="region"
        aria-label="Groups"
        tabIndex={0}
        data-stale={result.isPlaceholderData || undefined}
      >
        {groups.map((group, index) => {
          const condition = groupCondition(by, group.value);
          return (
            <div
              key={`${group.value.type} ${group.value.text}`}
              className={`${css.groupLine} ${css.line}`}
              data-group
              data-active={index === active || undefined}
              data-marked={condition === marked || undefined}
            >
              <button
                type="button"
                className={css.groupName}
                aria-pressed={condition === marked}
                onClick={() => {
                  setActive(index);
                  mark(condition === marked ? "" : condition);
                }}
                title="Explain this group"
              >
                {group.value.type === "empty" ? (
                  <span className="text3">no value</span>
                ) : (
                  <span className="cut">{plainText(group.value.text) || "(empty)"}</span>
                )}
              </button>
              <Share group={group} most={most} />
              <span className="number">
                <b className="medium">
                  <Count tally={group} />
                </b>{" "}
                <small className="text3">
                  <Figure
                    value={group.count / total}
                    format={(share) => formatPercent(share, 1)}
                    isCount={false}
                  />
                </small>
              </span>
              <Spark values={group.spark} range={spans.range} width={110} />
              <span className={`number ${group.errors > 0 ? "errorText" : "text3"}`}>
                <ErrorShare tally={group} />
              </span>
              <span className="number">{duration(group, "p50")}</span>
              <span className="number strong">{duration(group, "p99")}</span>
              <span className={css.acts}>
                <button
                  type="button"
                  onClick={() => narrow(condition)}
                  aria-label={`Filter for ${plainText(group.value.text)}`}
                  title="Filter for (f)"
                >
                  <ListFilter size={13} aria-hidden="true" />
                </button>
                <button
                  type="button"
                  onClick={() => narrow(groupCondition(by, group.value, true))}
                  aria-label={`Filter out ${plainText(group.value.text)}`}
                  title="Filter out (F)"
                >
                  <ListX size={13} aria-hidden="true" />
                </button>
              </span>
            </div>
          );
        })}
        {result.data?.length === 0 && (
          <NoResults title="No spans to group">
            <p>No spans match in this time range.</p>
          </NoResults>
        )}
        {(result.data?.length ?? 0) > SHOWN_MAX && (
          <p className={css.end}>
            The first {formatCount(SHOWN_MAX)} of {formatCount(result.data?.length ?? 0)} groups
          </p>
        )}
      </div>
    </BasedOn>
  );
}

function Share({ group, most }: { readonly group: Group; readonly most: number }) {
  return (
    <span className={css.share} aria-hidden="true">
      <i style={{ width: `${(100 * (group.count - group.errors)) / most}%` }} />
      {group.errors > 0 && <i data-error style={{ width: `${(100 * group.errors) / most}%` }} />}
    </span>
  );
}

function useGroups({ range, query }: Spans, by: string) {
  const { http, nowMillis } = useSession();
  return useQuery({
    queryKey: ["groups", http.tenant, rangeKey(range), nowMillis, query, by],
    queryFn: async ({ signal }) => {
      const [counts, durations] = await Promise.all([
        querySpanSeries(
          http,
          { range, query: countQuery(query, by), stepNanos: groupStep(range) },
          signal,
        ),
        querySpanSeries(http, { range, query: durationQuery(query, by), stepNanos: 0 }, signal),
      ]);
      return groupsOf(counts.series, durations.series, range);
    },
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
}
