import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link, useNavigate, useSearch } from "@tanstack/react-router";
import { lazy } from "react";
import { allowingAge } from "../api/sharing";
import { listSlos, type SloStatus } from "../api/slos";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type SharedSearch, type SlosSearch } from "../app/search";
import { useSession } from "../app/session";
import { Suspense } from "../app/Suspense";
import { ROW_KEYS, useRowKeys } from "../app/useRowKeys";
import { GuardedButton } from "../controls/GuardedButton";
import { OwnerNote } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, Message } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { useLongList } from "../controls/useLongList";
import services from "../services/services.module.css";
import { formatWall } from "../time/format";
import { unixNanosOfMillis } from "../time/units";
import { SloSilence } from "./SloSilence";
import { BudgetBar, SloState } from "./SloState";
import { indicatorText, percentText, windowText } from "./sloText";
import css from "./slos.module.css";
import { useSloFigures } from "./useSloFigures";

const SloDialog = lazy(() => import("./SloDialog"));
const ImportDialog = lazy(() => import("./ImportDialog"));

/** The server evaluates more SLOs with each request if the first one hits a query limit. */
const PENDING_REFRESH_MILLIS = 5_000;

/** All SLOs at the end of the time range, the most urgent first. */
export function SlosPage() {
  const search = useSearch({ from: "/slos" });
  const navigate = useNavigate({ from: "/slos" });
  const { http, range, rangeText, key } = useSession();
  const shared = keepShared(search);
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ["slo", http.tenant, "list", ...key],
    // The request has the time of the load, or a shared response could lack an SLO that was just saved.
    queryFn: ({ signal }) =>
      rangeText.to === "now"
        ? listSlos(allowingAge(http, "SloService/ListSlos"), unixNanosOfMillis(Date.now()), signal)
        : listSlos(http, range.end, signal),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) =>
      state.data?.slos.some((one) => one.state === "pending") ? PENDING_REFRESH_MILLIS : false,
  });
  const { rows, field, footer } = useLongList(
    (data?.slos ?? []).toSorted(byUrgency),
    "SLOs",
    ({ name, slo, state, burn }) => [name, slo.title, slo.service, slo.team, state, burn],
  );
  const open = (dialog: SlosSearch["dialog"]) => void navigate({ search: { ...shared, dialog } });
  const close = () => void navigate({ search: shared, replace: true });
  return (
    <>
      <header className={services.head}>
        <h1>SLOs</h1>
        <span className="text3 cut">as of {formatWall(range.end)}</span>
        <span className="grow" />
        {field}
        <GuardedButton needs="write" onClick={() => open("import")}>
          Import OpenSLO
        </GuardedButton>
        <GuardedButton needs="write" variant="primary" onClick={() => open("create")}>
          Create SLO
        </GuardedButton>
      </header>
      <LoadingBar on={isFetching} />
      <div className={css.main}>
        {error ? (
          <Failure what="The SLOs could not be loaded" query={{ error, refetch }} />
        ) : data?.slos.length === 0 ? (
          <Message title="No SLOs yet">
            A service level objective (SLO) is a target for the share of good requests, such as 99.9
            % in 30 days. A new SLO covers past data at once.
          </Message>
        ) : (
          data && (
            <BasedOn results={[data]}>
              <SloTable slos={rows} shared={shared} />
              {footer}
            </BasedOn>
          )
        )}
      </div>
      <StatusBar
        keys={ROW_KEYS}
        notes={
          <>
            <p>A sampled request counts for all that it represents.</p>
            {rangeText.to === "now" && <p>With over 20 SLOs, results can be two minutes old.</p>}
          </>
        }
      />
      <Suspense>
        {search.dialog === "import" && <ImportDialog close={close} />}
        {search.dialog === "create" && (
          <SloDialog
            initial={{
              service: search.svc ?? "",
              environment: http.environment,
              requests: { operation: search.op ?? "" },
            }}
            saved={(name) =>
              void navigate({ to: "/slos/$name", params: { name }, search: shared, replace: true })
            }
            close={close}
          />
        )}
      </Suspense>
    </>
  );
}

function byUrgency(a: SloStatus, b: SloStatus): number {
  return Number(b.burn === "burning") - Number(a.burn === "burning") || rank(a) - rank(b);
}

/** Failures come first and SLOs without events last. */
function rank({ state, budgetRemaining }: SloStatus): number {
  return state === "failed"
    ? -Number.MAX_VALUE
    : Number.isNaN(budgetRemaining)
      ? 2
      : budgetRemaining;
}

function SloTable({
  slos,
  shared,
}: {
  readonly slos: readonly SloStatus[];
  readonly shared: SharedSearch;
}) {
  const { actualText, burnText } = useSloFigures();
  useRowKeys();
  return (
    <table className={css.table}>
      <thead>
        <tr>
          <th scope="col">SLO</th>
          <th scope="col">State</th>
          <th scope="col">Target</th>
          <th scope="col">Actual</th>
          <th scope="col">Error budget left</th>
          <th scope="col">Burn rate, 1 h</th>
          <th scope="col">Window</th>
        </tr>
      </thead>
      <tbody>
        {slos.map((status) => (
          <tr key={status.name}>
            <th scope="row">
              <Link to="/slos/$name" params={{ name: status.name }} search={shared} data-row>
                {plainText(status.slo.title || status.name)}
                <OwnerNote team={status.slo.team} />
                <small className="cut">{plainText(indicatorText(status.slo))}</small>
              </Link>
              {[status.problem, ...status.notices].filter(Boolean).map((one) => (
                <small key={one} className="warnText">
                  {plainText(one)}
                </small>
              ))}
            </th>
            <td>
              <SloState status={status} /> <SloSilence status={status} />
            </td>
            <td>{percentText(Number(status.slo.targetPercent))}</td>
            <td>{actualText(status.sliPercent)}</td>
            <td>
              <BudgetBar remaining={status.budgetRemaining} />
            </td>
            <td>{burnText(status.burnRate)}</td>
            <td>{plainText(windowText(status.slo.window))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
