import { Link } from "@tanstack/react-router";
import type { TraceSummary } from "../api/traces";
import { BasedOn } from "../app/pageStatus";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { IfComplete } from "../controls/partial";
import { ErrorCount, Timestamp } from "../controls/text";
import { plainText } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import { formatClock, formatDuration } from "../time/format";
import type { Deploy } from "../traces/deploys";
import { nodeLink } from "./callQuery";
import { deployLink } from "./deployLink";
import { DeployText } from "./DeployText";
import { byUrgency, type ServiceGraph } from "./graph";
import { PatternChanges, patternsTitle } from "./PatternChanges";
import { useServiceCalls } from "./useServiceCalls";
import type { useChanges } from "./useServices";
import { useFirst } from "../controls/ShowMore";
import css from "./services.module.css";

interface ServiceSideProps {
  readonly service: string;
  readonly changes: ReturnType<typeof useChanges>;
  /** Undefined while loading. */
  readonly deploys: readonly Deploy[] | undefined;
  /** The current version; empty if the spans have none. */
  readonly version: string;
  readonly shared: SharedSearch;
}

/** A service's callers, callees, deploys, changed log patterns, and failed and slowest traces. */
export function ServiceSide({ service, changes, deploys, version, shared }: ServiceSideProps) {
  const calls = useServiceCalls(service);
  return (
    <aside className={css.side} aria-label="Service details" tabIndex={0}>
      <BasedOn results={[calls]}>
        {(["from", "to"] as const).map((side) => (
          <Dependencies
            key={side}
            side={side}
            graph={calls?.graph}
            service={service}
            shared={shared}
          />
        ))}
      </BasedOn>
      <section>
        <h2>Deploys</h2>
        {deploys?.map((one) => (
          <Link
            key={`${one.version} ${one.time}`}
            {...deployLink(one, shared)}
            className={css.deployLine}
          >
            <span className="text2">{formatClock(one.time)}</span>
            <DeployText deploy={one} omitsService />
            {!one.isRollout && <span className="accentText">Compare</span>}
          </Link>
        ))}
        {deploys?.length === 0 && (
          <p className="text3">
            <IfComplete>
              {version === ""
                ? "The spans in this range have no service.version."
                : `None in this range. The current version is ${version}.`}
            </IfComplete>
          </p>
        )}
      </section>
      <section>
        <h2>{patternsTitle(changes.data)}</h2>
        {changes.error && !changes.data ? (
          <p className="errorText">{changes.error.message}</p>
        ) : (
          changes.data && (
            <PatternChanges
              patterns={changes.data.patterns.slice(0, 8)}
              service={service}
              shared={{ ...shared }}
            />
          )
        )}
      </section>
      {changes.data && (
        <TraceLines
          title="Failed traces"
          traces={changes.data.failed}
          shared={shared}
          empty="None failed."
        />
      )}
      {changes.data && (
        <TraceLines
          title={changes.data.slowestTitle}
          traces={changes.data.slowest}
          shared={shared}
          empty="None in this range."
        />
      )}
    </aside>
  );
}

interface DependenciesProps extends Pick<ServiceSideProps, "service" | "shared"> {
  readonly graph: ServiceGraph | undefined;
  /** The end of the calls that is listed. */
  readonly side: "from" | "to";
}

const CALLS_SHOWN = 10;

function Dependencies({ graph, side, service, shared }: DependenciesProps) {
  const { formatRate, formatCount, formatPercent, formatPercentile } = useFigures();
  const { range } = useSession();
  const seconds = Number(range.end - range.start) / 1e9;
  const edges =
    graph?.edges.filter((edge) => edge[side === "from" ? "to" : "from"] === service) ?? [];
  const [shown, more] = useFirst(edges.toSorted(byUrgency), CALLS_SHOWN);
  return (
    <section>
      <h2>
        {side === "from" ? "Called by" : "Calls"}{" "}
        <small>{graph && formatCount(edges.length)}</small>
      </h2>
      {shown.map((edge) => {
        const node = graph?.nodes.get(edge[side]);
        return (
          <p key={edge[side]} className={css.dependency}>
            {node && (
              <Link {...nodeLink(node, shared)} className="cut">
                {plainText(node.name) || "(no name)"}{" "}
                {node.type !== "service" && <small className="text3">{node.type}</small>}
              </Link>
            )}
            <span className="number text2">{formatRate(edge.count, seconds)}</span>
            <span className={`number ${edge.isFailing ? "errorText" : "text3"}`}>
              {formatPercent(edge.errors, edge.count)}
            </span>
            <span className="number">{formatPercentile(edge.p99)}</span>
          </p>
        );
      })}
      {more}
      {side === "to" && (
        <p>
          <Link to="/map" search={{ ...shared, around: service }} className="accentText">
            Show the neighbours
          </Link>
        </p>
      )}
      {graph && edges.length === 0 && (
        <p className="text3">
          <IfComplete>None in this range.</IfComplete>
        </p>
      )}
    </section>
  );
}

interface TraceLinesProps {
  readonly title: string;
  readonly traces: readonly TraceSummary[];
  readonly shared: SharedSearch;
  readonly empty: string;
}

function TraceLines({ title, traces, shared, empty }: TraceLinesProps) {
  return (
    <section>
      <h2>{title}</h2>
      {traces.slice(0, 6).map((one) => (
        <Link
          key={one.traceId}
          to="/trace/$traceId"
          params={{ traceId: one.traceId }}
          search={{ ...shared, span: one.matchedSpanIds[0] }}
          className={css.traceLine}
        >
          <Timestamp time={one.start} />
          <span className="cut">{plainText(one.rootOperation)}</span>
          <b className="medium number">{formatDuration(one.durationNanos)}</b>
          <span className="number">
            <ErrorCount count={one.errorCount} />
          </span>
        </Link>
      ))}
      {traces.length === 0 && (
        <p className="text3">
          <IfComplete>{empty}</IfComplete>
        </p>
      )}
    </section>
  );
}
