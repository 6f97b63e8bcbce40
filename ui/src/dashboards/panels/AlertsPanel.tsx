import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { RuleState } from "../../alerts/RuleState";
import { listRules } from "../../api/prometheus";
import type { SharedSearch } from "../../app/search";
import { useSession } from "../../app/session";
import { plainText } from "../../controls/plainText";
import { ErrorMessage } from "../../controls/states";
import { formatAge } from "../../time/format";
import { interpolate, type Chosen } from "../interpolate";
import type { AlertChoice } from "../model";
import { extractInWorker } from "../variables/extractInWorker";
import { interpolateQuery } from "../variables/interpolateQuery";
import { alertLinesOf } from "./alertLines";
import css from "../dashboards.module.css";

const REFRESH_MILLIS = 30_000;
const LINES_MAX = 200;

interface AlertsPanelProps {
  readonly choice: AlertChoice | undefined;
  readonly chosen: Chosen;
  readonly shared: SharedSearch;
}

/** The alerts of rules as they are now, whatever the range; each leads to its rule. */
export default function AlertsPanel({ choice, chosen, shared }: AlertsPanelProps) {
  const { http } = useSession();
  const criteria = {
    name: interpolate(choice?.name ?? "", chosen, "raw"),
    labels: interpolateQuery(choice?.labels ?? "", "promql", chosen),
    quiet: choice?.quiet,
  };
  const { data, error, dataUpdatedAt } = useQuery({
    queryKey: ["panel alerts", http.tenant, criteria],
    refetchInterval: REFRESH_MILLIS,
    placeholderData: keepPreviousData,
    queryFn: async ({ signal }) =>
      alertLinesOf(await listRules(http, signal), criteria, extractInWorker),
  });
  if (error) {
    return <ErrorMessage error={error} className={css.none} />;
  }
  if (data === undefined || data.length === 0) {
    return <p className={css.none}>{data ? "No alert is firing or pending" : "Loading"}</p>;
  }
  return (
    <div className={`${css.tableBox} ${css.alerts}`} tabIndex={0} role="region" aria-label="Alerts">
      {data.slice(0, LINES_MAX).map(({ key, rule, about, activeMillis }, index) => (
        <div key={index}>
          <RuleState rule={rule} />
          <Link className="cut" to="/alerts" search={{ ...shared, rule: key }} preload={false}>
            {plainText(rule.name)} <span className="text3">{plainText(about)}</span>
          </Link>
          <span className="text3">
            {activeMillis !== undefined && formatAge((dataUpdatedAt - activeMillis) * 1e6)}
          </span>
        </div>
      ))}
      {data.length > LINES_MAX && <p className={css.none}>{data.length - LINES_MAX} more</p>}
    </div>
  );
}
