import type { ResolvedRange } from "../time/range";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";
import { enumJson } from "./wire";

export type { PlanStep } from "./generated/readers/admin";
import {
  readGetQueryPlanResponse,
  readListSlowQueriesResponse,
  type GetQueryPlanResponse as QueryPlan,
  type SlowQuery,
} from "./generated/readers/admin";
export type { SlowQuery };

export type PlannedLanguage = "search" | "traceql" | "logql" | "promql";

/** Fetches a query's plan without executing the query. */
export async function getQueryPlan(
  http: HttpClient,
  language: PlannedLanguage,
  query: string,
  range: ResolvedRange,
  signal?: AbortSignal,
): Promise<QueryPlan> {
  const request = {
    language: enumJson("QUERY_LANGUAGE_", language),
    query,
    range: timeRangeJson(range),
  };
  return readGetQueryPlanResponse(await http.call("AdminService/GetQueryPlan", request, signal));
}

/** The latest first. */
export async function listSlowQueries(
  http: HttpClient,
  limit: number,
  signal?: AbortSignal,
): Promise<SlowQuery[]> {
  const json = await http.call("AdminService/ListSlowQueries", { limit }, signal);
  return readListSlowQueriesResponse(json).queries.map(withShortMethod);
}

/** Such as TraceService/SearchTraces. */
function withShortMethod(query: SlowQuery): SlowQuery {
  return { ...query, method: query.method.replace(/^heliograph\.v1\./, "") };
}
