import { intervalAt, type Interval } from "../api/intervals";
import { evaluateFor, largestError, type Evaluate, type Evaluated } from "./evaluate";
import { keyOf, type Calculation, type Group, type Order, type QueryBuilder } from "./model";

/** A result with more groups is reduced to its top groups. */
export const GROUPS_MAX = 5_000;
export const TOP_GROUPS = 100;

export interface GroupRow {
  readonly key: string;
  readonly group: Group;
  /** One per calculation; NaN if the group has no numeric value. */
  readonly values: readonly number[];
  /** One per calculation; undefined unless the result is an estimate. */
  readonly intervals?: readonly (Interval | undefined)[];
  /** One per calculation: whether the group has too few values for that percentile. */
  readonly hasTooFew: readonly boolean[];
}

export interface GroupRows extends Pick<Evaluated, "percentileError"> {
  readonly rows: readonly GroupRow[];
  /** Whether there are more than GROUPS_MAX groups, so that the rows are only the top ones. */
  readonly isTop: boolean;
}

export interface TableRequest {
  readonly builder: QueryBuilder;
  readonly calculations: readonly Calculation[];
  /** The length of the time range. */
  readonly window: string;
  readonly evaluate: Evaluate;
}

/** Loads all groups; null if there are more than GROUPS_MAX. */
export async function loadAllGroups(request: TableRequest): Promise<GroupRows | null> {
  const { builder, calculations, window, evaluate } = request;
  const results = await Promise.all(
    calculations.map((calculation) => {
      const query = builder.query(calculation, window);
      const isGrouped = builder.labels.length > 0;
      return evaluate(isGrouped ? builder.ranked(query, GROUPS_MAX + 1, false) : query);
    }),
  );
  const groups = results.flatMap((result) => result.series.map((one) => one.group));
  const rows = rowsOf(groups, results, calculations);
  return rows.length > GROUPS_MAX
    ? null
    : { rows, isTop: false, percentileError: largestError(results) };
}

/** Loads the top groups of one calculation, then the other calculations of exactly those groups. */
export async function loadTopGroups(request: TableRequest, order: Order): Promise<GroupRows> {
  const { builder, calculations, window, evaluate } = request;
  const sorted = order.column - builder.labels.length;
  const leading = calculations[Math.max(0, sorted)];
  const top = await evaluate(
    builder.ranked(builder.query(leading, window), TOP_GROUPS, sorted >= 0 && order.isAscending),
  );
  const groups = top.series.map((one) => one.group);
  const results = await Promise.all(
    calculations.map((calculation) =>
      calculation === leading || groups.length === 0
        ? top
        : evaluateFor(groups, (batch) => evaluate(builder.query(calculation, window, batch))),
    ),
  );
  const rows = rowsOf(groups, results, calculations);
  return { rows, isTop: true, percentileError: largestError(results) };
}

function rowsOf(
  groups: readonly Group[],
  results: readonly Evaluated[],
  calculations: readonly Calculation[],
): GroupRow[] {
  const columns = results.map(
    (result) => new Map(result.series.map((one) => [keyOf(one.group), one])),
  );
  const isCount = (column: number) => calculations[column].function === "count";
  return [...new Map(groups.map((group) => [keyOf(group), group]))]
    .map(([key, group]) => ({
      key,
      group,
      values: columns.map(
        (column, index) => column.get(key)?.values.at(-1) ?? (isCount(index) ? 0 : NaN),
      ),
      intervals: columns.map((column) => {
        const found = column.get(key);
        return found && intervalAt(found.confidence, found.values.length - 1);
      }),
      hasTooFew: columns.map((column) => column.get(key)?.hasTooFew ?? false),
    }))
    .filter((row) =>
      row.values.some((value, index) => (isCount(index) ? value > 0 : !isNaN(value))),
    );
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** Sorts rows. Missing values come last in both directions. */
export function sortedRows(rows: readonly GroupRow[], { column, isAscending }: Order): GroupRow[] {
  const valueOf = ({ group, values }: GroupRow): number | string => {
    if (column >= group.length) {
      return values[column - group.length];
    }
    const { type, text } = group[column];
    return type === "empty" ? NaN : type === "int" || type === "f64" ? Number(text) : text;
  };
  const compare = (a: number | string, b: number | string) =>
    Number(Number.isNaN(a)) - Number(Number.isNaN(b)) ||
    (isAscending ? 1 : -1) *
      (typeof a === "number" && typeof b === "number"
        ? a - b
        : COLLATOR.compare(String(a), String(b)));
  return [...rows].sort((a, b) => compare(valueOf(a), valueOf(b)) || (a.key < b.key ? -1 : 1));
}
