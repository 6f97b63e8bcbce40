import { interpolate, type Chosen } from "../interpolate";
import type { Variable } from "../model";
import { inOrderOfNeed, knownOf, needsOf, withVariable, type Found } from "./choice";
import { interpolateQuery } from "./interpolateQuery";

/** The viewer's selections, by variable name. */
export type RequestedValues = Readonly<Record<string, readonly string[] | undefined>>;

type Lister = (
  variable: Pick<Variable, "query" | "regex" | "language">,
) => Promise<readonly string[]>;

/**
 * Fetches the values of all query variables, by name. Each query runs as soon as the variables that
 * it references are resolved.
 */
export async function findValues(
  variables: readonly Variable[],
  requested: RequestedValues,
  times: Chosen,
  list: Lister,
): Promise<Record<string, Found>> {
  const found: Record<string, Found> = {};
  const settled = new Map<string, Promise<Chosen>>();
  const settle = async (variable: Variable) => {
    const { name, query, regex, language } = variable;
    const before: Chosen = Object.assign(
      { ...times },
      ...(await Promise.all(needsOf(variable).flatMap((one) => settled.get(one) ?? []))),
    );
    if (query !== undefined) {
      found[name] = await list({
        query: interpolateQuery(query, language ?? "promql", before),
        regex: regex && interpolate(regex, before, "pattern"),
        language,
      }).then(
        (values) => ({ values }),
        (error: Error) => ({ values: [], error: error.message }),
      );
    }
    return withVariable(before, knownOf(variable, requested[name], found[name]), false);
  };
  inOrderOfNeed(variables).forEach((one) => settled.set(one.name, settle(one)));
  await Promise.all(settled.values());
  return found;
}
