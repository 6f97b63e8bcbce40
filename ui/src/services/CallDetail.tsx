import { Link } from "@tanstack/react-router";
import { ArrowRight } from "lucide-react";
import type { SharedSearch } from "../app/search";
import { IfComplete } from "../controls/partial";
import { ErrorCount, Timestamp } from "../controls/text";
import { plainText } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import { formatDuration } from "../time/format";
import { callQuery } from "./callQuery";
import { PatternChanges, patternsTitle } from "./PatternChanges";
import type { MapEdge, MapNode } from "./graph";
import { usePatternChanges, useSlowestTraces } from "./useServices";
import css from "./services.module.css";

interface CallDetailProps {
  readonly edge: MapEdge;
  readonly from: MapNode;
  readonly to: MapNode;
  readonly seconds: number;
  readonly shared: SharedSearch;
}

/** Details of one edge: rate, latency, slowest traces and changed log patterns. */
export function CallDetail({ edge, from, to, seconds, shared }: CallDetailProps) {
  const { formatRate, formatPercent, formatPercentile } = useFigures();
  const query = callQuery(from, to);
  const slowest = useSlowestTraces(query);
  const service = to.type === "service" ? to.name : from.name;
  const changes = usePatternChanges(service);
  const longest = Math.max(1, ...(slowest.data ?? []).map((one) => one.durationNanos));
  return (
    <section className={css.detail} aria-label="Calls">
      <header>
        <span className="text2 cut">{plainText(from.name)}</span>
        <ArrowRight size={13} aria-label="to" />
        <b className="strong cut">{plainText(to.name)}</b>
        <span className="grow" />
        <span className="text2">{formatRate(edge.count, seconds)}</span>
        <span className={edge.isFailing ? "errorText" : "text3"}>
          {formatPercent(edge.errors, edge.count)} errors
        </span>
        <span className="text2">p99 {formatPercentile(edge.p99)}</span>
        <Link
          to="/traces"
          search={{ ...shared, q: query, lang: "traceql", sort: "-duration" }}
          className="accentText"
        >
          All traces
        </Link>
      </header>
      <div>
        <section>
          <h3>Slowest traces with this call</h3>
          {slowest.data?.map((one) => (
            <Link
              key={one.traceId}
              to="/trace/$traceId"
              params={{ traceId: one.traceId }}
              search={{ ...shared, span: one.matchedSpanIds[0] }}
              className={css.traceLine}
            >
              <Timestamp time={one.start} />
              <span className={css.length}>
                <i style={{ width: `${(100 * one.durationNanos) / longest}%` }} />
              </span>
              <b className="medium number">{formatDuration(one.durationNanos)}</b>
              <span className="number">
                <ErrorCount count={one.errorCount} />
              </span>
            </Link>
          ))}
          {slowest.data?.length === 0 && (
            <p className="text3">
              <IfComplete>No matching traces.</IfComplete>
            </p>
          )}
          {slowest.error && <p className="errorText">{slowest.error.message}</p>}
        </section>
        <section>
          <h3>{patternsTitle(changes.data)}</h3>
          {changes.data && (
            <PatternChanges
              patterns={changes.data.patterns.slice(0, 6)}
              service={service}
              shared={shared}
            />
          )}
          {changes.error && <p className="errorText">{changes.error.message}</p>}
        </section>
      </div>
    </section>
  );
}
