import { translate } from "../logs/query/translate";
import type { RuleQuery } from "./ruleDraft";

/** How often what a log search finds is written: an alert needs values over time. */
export function logRule(language: "search" | "logql", query: string, isSeries: boolean): RuleQuery {
  const { query: text, leftOut } =
    language === "search" ? translate(query) : { query, leftOut: [] };
  return {
    leftOut,
    language: "logql",
    name: query.slice(0, 80) || "Log records",
    text: isSeries ? text : `sum(count_over_time(${text} [5m]))`,
  };
}
