import { chosenValues, type TraceQuery } from "../query/traceQuery";
import type { Deploy } from "./deploys";

const SERVICE_EQUALITY = /\.service\.name\s*=\s*"([^"]*)"/g;

/** The deploys of the services that a query names; all if it can match other services too. */
export function deploysIn(query: TraceQuery, deploys: readonly Deploy[]): readonly Deploy[] {
  const named =
    query.language === "filter"
      ? chosenValues(query, "service", [])
      : /\|\||\}.*\{|!\s*\(/s.test(query.text)
        ? []
        : [...query.text.matchAll(SERVICE_EQUALITY)].map((match) => match[1]);
  // These deploys have plain names, and a query can have `shop/api`.
  const isNamed = ({ service }: Deploy) =>
    named.some((name) => name === service || name.endsWith(`/${service}`));
  return named.length === 0 || named.some((name) => name.includes("*"))
    ? deploys
    : deploys.filter(isNamed);
}
