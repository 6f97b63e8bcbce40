import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { lazy } from "react";
import { getSlo, type SloReport } from "../api/slos";
import { useKeys } from "../app/keys";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type SloSearch } from "../app/search";
import { useSession } from "../app/session";
import { Suspense } from "../app/Suspense";
import { Button } from "../controls/Button";
import { Segments } from "../controls/fields";
import controls from "../controls/controls.module.css";
import { OwnerNote } from "../controls/Owner";
import { NoResults } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, Strip } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { ChartMenu } from "../dashboards/ChartMenu";
import { traceCondition } from "../explain/condition";
import type { Selection } from "../explain/selection";
import { narrowed, spanCondition } from "../query/traceql";
import services from "../services/services.module.css";
import { formatIso, formatMinute } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { boxText, readBox } from "../traces/box";
import { badRequests } from "./badRequests";
import { HistoryChart } from "./HistoryChart";
import { SloActions } from "./SloActions";
import { BurnAlerts, Burns, SloFacts } from "./SloDetails";
import { indicatorText } from "./sloText";
import css from "./slos.module.css";

const ExplainPanel = lazy(() => import("../explain/ExplainPanel"));

const KEYS = [{ keys: ["Esc"], does: "close the explanation" }];

/** One SLO: its error budget over time, its burn rates, and the requests that burned the budget. */
export function SloPage() {
  const { name } = useParams({ from: "/slos/$name" });
  const search = useSearch({ from: "/slos/$name" });
  const navigate = useNavigate({ from: "/slos/$name" });
  const { http, range, key } = useSession();
  const shared = keepShared(search);
  const result = useQuery({
    queryKey: ["slo", http.tenant, "report", name, search.history, ...key],
    queryFn: ({ signal }) =>
      getSlo(http, name, search.history ? range : { end: range.end }, signal),
    placeholderData: keepPreviousData,
  });
  const report = result.data;
  const go = (change: Partial<SloSearch>) =>
    void navigate({ search: (old) => ({ ...old, ...change }) });
  const explain = (part?: ResolvedRange) =>
    go({ box: part && boxText({ ...part, durations: undefined }) });
  const box = readBox(search.box);
  const selection = report && box && badRequests(report, box);
  const all = report?.history.some((one) => one.badCount > 0) && badRequests(report, report.range);
  const tracesOf = ({ part }: Selection, conditions: readonly string[]) => ({
    ...shared,
    from: formatIso(part.range.start),
    to: formatIso(part.range.end),
    lang: "traceql" as const,
    q: conditions.reduce((query, one) => narrowed(query, spanCondition(one, "short")), part.query),
  });
  const toTraces = (conditions: readonly string[]) =>
    selection && void navigate({ to: "/traces", search: tracesOf(selection, conditions) });
  useKeys({ Escape: () => box && explain() });
  return (
    <>
      <header className={`${services.head} ${css.head}`}>
        <Link to="/slos" search={shared} className="text3">
          SLOs
        </Link>
        <span className="text3" aria-hidden="true">
          /
        </span>
        <h1 className="cut">{plainText(report?.status.slo.title ?? name)}</h1>
        <OwnerNote team={report?.status.slo.team} />
        <span className="grow" />
        {all && (
          <>
            <Button variant="primary" onClick={() => explain(all.part.range)}>
              Explain bad requests
            </Button>
            <Link to="/traces" search={tracesOf(selection || all, [])} className={controls.button}>
              Traces
            </Link>
          </>
        )}
        <SloActions
          name={name}
          owner={report && (report.status.slo.team ?? "")}
          deleted={() => void navigate({ to: "/slos", search: shared })}
        />
      </header>
      <LoadingBar on={result.isFetching} />
      {report?.status.notices.map((one) => (
        <Strip key={one}>{plainText(one)}</Strip>
      ))}
      <div className={css.page} data-explaining={selection ? true : undefined}>
        <div className={css.main}>
          {result.error ? (
            <Failure what="The SLO could not be evaluated" query={result} />
          ) : (
            report && (
              <BasedOn results={[report]}>
                <History report={report} isOfRange={search.history !== undefined} go={go} />
                <div className={css.pair}>
                  <Burns report={report} explain={explain} />
                  <BurnAlerts report={report} shared={shared} />
                </div>
              </BasedOn>
            )
          )}
        </div>
        {selection && (
          <Suspense>
            <ExplainPanel
              selections={[selection]}
              title={`${report.spans?.approximate ? "the service's failed" : "bad"} requests from ${formatMinute(selection.part.range.start)}`}
              close={() => explain()}
              choose={(choice) => toTraces([traceCondition(choice)])}
              chooseConditions={toTraces}
            />
          </Suspense>
        )}
      </div>
      <StatusBar
        keys={KEYS}
        notes={
          report?.status.slo.requests && <p>A sampled request counts for all that it represents.</p>
        }
      />
    </>
  );
}

interface HistoryProps {
  readonly report: SloReport;
  readonly isOfRange: boolean;
  readonly go: (change: Partial<SloSearch>) => void;
}

function History({ report: { status, history, burnRateQuery }, isOfRange, go }: HistoryProps) {
  const zoomTo = ({ start, end }: ResolvedRange) =>
    go({ from: formatIso(start), to: formatIso(end), history: "range" });
  return (
    <>
      <div className={css.about}>
        <p className="text2">
          {plainText(indicatorText(status.slo))}. {plainText(status.slo.description ?? "")}
        </p>
        <Segments
          label="History"
          options={[
            [false, "SLO window"],
            [true, "Time range"],
          ]}
          value={isOfRange}
          change={(isRange) => go({ history: isRange ? "range" : undefined })}
        />
      </div>
      <SloFacts status={status} />
      {status.burn && (
        <p role="status" className={css.reason}>
          {plainText(status.burnReason)}
        </p>
      )}
      {history.some((one) => !Number.isNaN(one.budgetRemaining)) ? (
        <div className={`${css.pair} ${css.charts}`}>
          <section>
            <h2>Error budget left</h2>
            <HistoryChart history={history} figure="budgetRemaining" zoomTo={zoomTo} />
          </section>
          <section>
            <h2>
              Burn rate
              <span className="grow" />
              <ChartMenu
                queries={[
                  {
                    language: status.slo.interval ? "traceql" : "promql",
                    text: burnRateQuery,
                    name: `Burn rate of ${status.slo.title}`,
                  },
                ]}
              />
            </h2>
            <HistoryChart history={history} figure="burnRate" zoomTo={zoomTo} />
          </section>
        </div>
      ) : (
        <NoResults title="No events">
          {status.slo.requests
            ? "No span metrics match the service, operation and environment. New spans count after about 20 s."
            : status.slo.interval
              ? "No stored trace has both points."
              : "The expression for all events has no values."}
        </NoResults>
      )}
    </>
  );
}
