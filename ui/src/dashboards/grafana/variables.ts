import { ALL } from "../interpolate";
import { defined, type Variable } from "../model";
import { matcherText, type Matcher } from "../variables/matchers";
import { variableQueryOf } from "../variables/variableQuery";
import { listAt, numberAt, textAt, valueAt } from "./json";
import type { SkippedFeatures } from "./SkippedFeatures";
import { languageOf, sourceOf, type Sources } from "./sources";

const HIDDEN = 2;

/** Converts a Grafana variable; undefined if unsupported. Data source variables become constants. */
export function variableOf(
  json: unknown,
  sources: Sources,
  leftOut: SkippedFeatures,
): Variable | undefined {
  const name = textAt(json, "name");
  const lose = (what: string) => leftOut.whole(`$${name}`, what);
  if (!/^\w+$/.test(name)) {
    lose("names with characters other than letters, digits and _");
    return undefined;
  }
  const type = textAt(json, "type");
  const query = textAt(json, "query");
  const named = {
    name,
    label: textAt(json, "label") || undefined,
    hidden: numberAt(json, "hide") === HIDDEN || undefined,
  };
  switch (type) {
    case "query":
      return defined({ ...named, ...choiceOf(json), ...queryOf(json, sources, lose) });
    case "custom":
    case "interval":
      return defined({ ...named, ...choiceOf(json), values: valuesOf(json) });
    case "textbox":
      return defined({ ...named, chosen: [textAt(json, "current.value") || query] });
    case "constant":
      return { name, hidden: true, chosen: [query || textAt(json, "current.value")] };
    case "datasource":
      return { name, hidden: true, chosen: ["Heliograph"] };
    case "adhoc":
      return filtersOf(json, named, sourceOf(json, sources) ?? "prometheus", lose);
    default:
      lose(`variables of type ${type || "none"}`);
      return undefined;
  }
}

/** Grafana's automatic interval maps to Heliograph's. */
function ownValue(value: string): string {
  return value.startsWith("$__auto") ? "$__rate_interval" : value;
}

function choiceOf(json: unknown): Pick<Variable, "chosen" | "several" | "all"> {
  const current = [valueAt(json, "current.value")]
    .flat()
    .filter((one) => typeof one === "string")
    .filter((one) => one !== "" && one !== "$__all")
    .map(ownValue);
  const hasAll = Boolean(valueAt(json, "includeAll"));
  const all = hasAll ? textAt(json, "allValue") : "";
  return {
    chosen: current.length > 0 ? current : undefined,
    several: hasAll || Boolean(valueAt(json, "multi")) || undefined,
    all: all === "" || all === ALL ? undefined : all,
  };
}

/** Of the list `a, b\,c, Name : d`. */
function valuesOf(json: unknown): string[] {
  const written = textAt(json, "query")
    .split(/(?<!\\),/)
    .map((one) => one.replaceAll("\\,", ",").split(" : ").at(-1)?.trim() ?? "")
    .filter((one) => one !== "");
  const saved = listAt(json, "options")
    .map((one) => textAt(one, "value"))
    .filter((one) => one !== "" && one !== "$__all");
  return [
    ...new Set(
      [
        ...(valueAt(json, "auto") === true ? ["$__auto"] : []),
        ...(written.length > 0 ? written : saved),
      ].map(ownValue),
    ),
  ];
}

function queryOf(
  json: unknown,
  sources: Sources,
  lose: (what: string) => void,
): Pick<Variable, "query" | "regex" | "language" | "values"> {
  const source = sourceOf(json, sources) ?? "prometheus";
  const language = languageOf(source);
  const query = (
    textAt(json, "query") ||
    textAt(json, "query.query") ||
    lokiQueryOf(valueAt(json, "query")) ||
    textAt(json, "definition")
  ).trim();
  const kind = variableQueryOf(query)?.kind;
  if (
    language === "promql"
      ? kind === undefined
      : language !== "logql" || (kind !== "values" && kind !== "names")
  ) {
    lose(language === undefined ? `queries to ${source}` : query || "its query");
    return { values: [] };
  }
  if ((numberAt(json, "sort") ?? 0) > 0 && (numberAt(json, "sort") ?? 0) % 2 === 0) {
    lose("descending sort order");
  }
  return {
    query,
    regex: textAt(json, "regex") || undefined,
    language: language === "logql" ? language : undefined,
  };
}

/** Loki's data source keeps the parts of its query, and has the type 0 for the names of labels. */
function lokiQueryOf(query: unknown): string {
  const [label, stream] = [textAt(query, "label"), textAt(query, "stream")];
  return numberAt(query, "type") === 0
    ? "label_names()"
    : label === ""
      ? ""
      : `label_values(${stream === "" ? "" : `${stream}, `}${label})`;
}

function filtersOf(
  json: unknown,
  named: Variable,
  source: string,
  lose: (what: string) => void,
): Variable | undefined {
  const language = languageOf(source);
  if (language !== "promql" && language !== "logql") {
    lose(`ad hoc filters for ${source}`);
    return undefined;
  }
  const chosen = [...listAt(json, "baseFilters"), ...listAt(json, "filters")].flatMap((one) => {
    const [label, operator, value] = [
      textAt(one, "key"),
      textAt(one, "operator"),
      textAt(one, "value"),
    ];
    if (label === "" || !/^(=|!=|=~|!~)$/.test(operator)) {
      lose(`the filter ${label} ${operator} ${value}`);
      return [];
    }
    return [matcherText({ label, operator: operator as Matcher["operator"], value })];
  });
  return defined({
    ...named,
    filters: true,
    language: language === "logql" ? language : undefined,
    chosen: chosen.length > 0 ? chosen : undefined,
  });
}
