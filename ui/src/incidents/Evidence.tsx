import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link, useSearch } from "@tanstack/react-router";
import type { IncidentFinding } from "../api/incidents";
import { searchLogs } from "../api/logs";
import { searchTraces } from "../api/traces";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { IfComplete } from "../controls/partial";
import { plainText, withoutColours } from "../controls/plainText";
import { Timestamp } from "../controls/text";
import { Severity } from "../controls/Severity";
import { quoteIfNeeded } from "../query/syntax";
import { spanset } from "../query/traceql";
import { TraceRows } from "../traces/TraceRows";
import { findingQuery } from "./findingText";
import css from "./incidents.module.css";

interface EvidenceProps {
  readonly service: string;
  readonly finding: IncidentFinding | undefined;
  /** Includes the incident's time range. */
  readonly shared: SharedSearch;
}

const TRACES = 8;
const RECORDS = 8;

/** Example traces and log records of the incident, in the session's range. */
export function Evidence({ service, finding, shared }: EvidenceProps) {
  const { http, range, key } = useSession();
  // A trace needs no range, and the pages after it would inherit that of the incident.
  const chosen = keepShared(useSearch({ from: "/incidents/$id" }));
  const isFailure = finding === undefined || finding.signal.includes("error");
  const query = findingQuery({
    service,
    operation: finding?.operation ?? "",
    signal: isFailure ? "errors" : "duration",
  });
  const logQuery = `service:${quoteIfNeeded(service, service.startsWith("/"))} level:>=warn`;
  const traces = useQuery({
    queryKey: ["incident traces", query, ...key],
    enabled: service !== "",
    placeholderData: keepPreviousData,
    queryFn: async ({ signal }) =>
      (
        await searchTraces(
          http,
          {
            range,
            filter: undefined,
            query: spanset(query, "exact"),
            order: isFailure ? "newest" : "duration",
            limit: TRACES,
          },
          "",
          signal,
        )
      ).traces,
  });
  const logs = useQuery({
    queryKey: ["incident logs", logQuery, ...key],
    enabled: service !== "",
    placeholderData: keepPreviousData,
    queryFn: async ({ signal }) =>
      (await searchLogs(http, { range, query: logQuery, limit: RECORDS }, "", signal)).records,
  });
  if (service === "") {
    return null;
  }
  return (
    <>
      <section aria-label="Traces">
        <h2>
          {isFailure ? "Failed traces" : "Slowest traces"}{" "}
          <Link
            to="/traces"
            search={{ ...shared, q: query, sort: isFailure ? undefined : "-duration" }}
            className="accentText"
          >
            all
          </Link>
        </h2>
        {traces.data && traces.data.length > 0 ? (
          <TraceRows traces={traces.data} shared={chosen} />
        ) : (
          <Nothing result={traces} what="No matching traces in this range" />
        )}
      </section>
      <section aria-label="Log records">
        <h2>
          Warning and error logs{" "}
          <Link to="/logs" search={{ ...shared, q: logQuery }} className="accentText">
            all
          </Link>
        </h2>
        {logs.data?.map((record, index) => (
          <div key={record.id || index} className={css.record}>
            <Timestamp time={record.time} />
            <Severity record={record} />
            {record.traceId === "" ? (
              <span className="mono cut">{plainText(withoutColours(record.body))}</span>
            ) : (
              <Link
                to="/trace/$traceId"
                params={{ traceId: record.traceId }}
                search={{ ...chosen, span: record.spanId || undefined }}
                preload={false}
                className="mono cut"
              >
                {plainText(withoutColours(record.body))}
              </Link>
            )}
          </div>
        ))}
        {!logs.data?.length && <Nothing result={logs} what="None in this range" />}
      </section>
    </>
  );
}

/** The reason why a list is empty. */
export function Nothing({
  result,
  what,
}: {
  readonly result: {
    readonly data?: unknown;
    readonly isPending: boolean;
    readonly error: Error | null;
  };
  readonly what: string;
}) {
  return (
    <p className={`${css.nothing} ${result.error ? "errorText" : "text3"}`}>
      {result.error?.message ??
        (result.isPending ? (
          "Loading"
        ) : (
          <BasedOn results={[result.data]}>
            <IfComplete>{what}</IfComplete>
          </BasedOn>
        ))}
    </p>
  );
}
