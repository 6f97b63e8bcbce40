import { Link, useLocation } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import type { RuleLanguage } from "./ruleDraft";

interface OpenQueryProps {
  /** At least one. Only the Metrics page takes several. */
  readonly queries: readonly {
    readonly language: RuleLanguage | "search";
    readonly text: string;
  }[];
  readonly shared: SharedSearch;
}

/** A link to the page of the queries' language, unless that page is open. */
export function OpenQuery({ queries, shared }: OpenQueryProps) {
  const [q, expr2, expr3, expr4] = queries.map((one) => one.text);
  const pages = {
    promql: ["Metrics", "/metrics/explore", { expr: q, expr2, expr3, expr4 }],
    logql: ["Logs", "/logs", { lang: "logql", q }],
    search: ["Logs", "/logs", { q }],
    traceql: ["Traces", "/traces", { lang: "traceql", q }],
    clocks: ["Hosts", "/hosts", {}],
  } as const;
  const [name, to, search] = pages[queries[0].language];
  return useLocation({ select: (one) => one.pathname.endsWith(to) }) ? null : (
    <Link to={to} search={{ ...shared, ...search }}>
      Open in {name}
    </Link>
  );
}
