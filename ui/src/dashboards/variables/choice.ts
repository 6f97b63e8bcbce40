import { ALL, interpolate, referencesIn, type Chosen, type Selection } from "../interpolate";
import type { Variable } from "../model";
import { matchersOf, matcherText } from "./matchers";
import { variableQueryOf } from "./variableQuery";

/** A variable as a reader sees it. */
export interface KnownVariable {
  readonly variable: Variable;
  readonly values: readonly string[];
  /** Empty while its dependencies are loading, or if there are no filters. */
  readonly chosen: readonly string[];
  /** Why its query has no values. */
  readonly error?: string | undefined;
}

/** The result of a variable's query. */
export type Found = Pick<KnownVariable, "values" | "error">;

/**
 * Resolves the selection: the viewer's choice, else the saved default if that value exists, else
 * all or the first value.
 *
 * @param found undefined while the query is in flight
 */
export function knownOf(
  variable: Variable,
  requested: readonly string[] | undefined,
  found: Found | undefined,
): KnownVariable {
  const { query, several, filters, chosen = [] } = variable;
  if (filters) {
    return {
      variable,
      values: [],
      chosen: (requested ?? chosen).flatMap((one) => matchersOf(one) ?? []).map(matcherText),
    };
  }
  const values = found?.values ?? variable.values ?? [];
  const isPending = query !== undefined && found === undefined;
  const kept =
    query === undefined || values.length === 0
      ? chosen
      : chosen.filter((one) => one === ALL || values.includes(one));
  const defaults = several ? [ALL] : [values[0] ?? ""];
  return {
    variable,
    values,
    error: found?.error,
    chosen:
      requested ??
      (isPending && (chosen.length > 0 || !several) ? [] : kept.length > 0 ? kept : defaults),
  };
}

/** Adds one variable's selection to the current values. */
export function withVariable(
  before: Chosen,
  { variable, values, chosen }: KnownVariable,
  isPending: boolean,
): Chosen {
  if (variable.filters) {
    const key = filtersKey(variable.language ?? "promql");
    return { ...before, [key]: [...(before[key] ?? []), ...chosen] };
  }
  const isAll = variable.several && chosen.length === 1 && chosen[0] === ALL;
  const own = !isAll
    ? chosen
    : variable.all !== undefined
      ? [variable.all]
      : !isNarrowed(variable)
        ? chosen
        : isPending && variable.query !== undefined
          ? []
          : values.length > 0
            ? values
            : [""];
  // Lists and constants may reference other variables; query results are not interpolated.
  const resolved =
    variable.query === undefined ? own.map((one) => interpolate(one, before, "raw")) : own;
  const isPattern = isAll && (variable.all !== undefined || !isNarrowed(variable));
  const kind: Selection["kind"] = isPattern ? "pattern" : variable.several ? "literals" : "single";
  return {
    ...before,
    [variable.name]: resolved,
    [`${variable.name} kind`]: [kind],
    [`${variable.name} text`]: isAll ? ["All"] : resolved,
  };
}

/** The key of the ad hoc filters among the variable values. Not a valid variable name. */
export function filtersKey(language: string): string {
  return `${language} filters`;
}

/** Whether a variable has only some values of a label, so that "all" can't be an expression that matches any. */
export function isNarrowed({ query, regex, values = [] }: Variable): boolean {
  return query === undefined
    ? values.length > 0
    : regex !== undefined || variableQueryOf(query)?.kind !== "values";
}

/** The names that a variable's values depend on. */
export function needsOf({ query = "", regex = "", chosen = [], values = [] }: Variable): string[] {
  return referencesIn([query, regex, ...chosen, ...values].join(" "));
}

/** The variables whose queries depend on the given variable. */
export function dependentsOf(variables: readonly Variable[], name: string): string[] {
  const changed = new Set([name]);
  for (const one of changed) {
    variables
      .filter((other) => needsOf(other).includes(one))
      .forEach((other) => changed.add(other.name));
  }
  return variables
    .filter((one) => one.name !== name && one.query !== undefined && changed.has(one.name))
    .map((one) => one.name);
}

/** Sorts variables by dependency. In a cycle, the first one's dependency is ignored. */
export function inOrderOfNeed(variables: readonly Variable[]): Variable[] {
  const seen = new Set<Variable>();
  const visit = (one: Variable): Variable[] => {
    if (seen.has(one)) {
      return [];
    }
    seen.add(one);
    const needs = needsOf(one);
    return [...variables.filter((other) => needs.includes(other.name)).flatMap(visit), one];
  };
  return variables.flatMap(visit);
}
