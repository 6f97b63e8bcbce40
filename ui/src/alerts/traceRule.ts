import type { RuleQuery } from "./ruleDraft";

/** How many of the spans there are a second that a TraceQL query finds; one that makes series stays as it is. */
export function traceRule(query: string, isSeries: boolean): RuleQuery {
  return {
    language: "traceql",
    name: query.slice(0, 80),
    text: isSeries ? query : `${query} | rate()`,
  };
}
