/*
 * Label lists such as `job http_route|http_target`: a bar separates the names that one attribute has had, the current one
 * first. Aggregations join them under the current name.
 */

/** Old attributes with numbers as values, and the names that their successors have for 0, 1, 2 and so on. */
const NUMBERED: Readonly<Record<string, string>> = {
  rpc_grpc_status_code:
    "OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED " +
    "FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS UNAUTHENTICATED",
};

const labelOf = (key: string) => key.replaceAll(".", "_");

/** An attribute's keys as an element of a label list. */
export function anyKey(keys: readonly string[]): string {
  return keys.map(labelOf).join("|");
}

/** Matchers that all keys of an attribute must pass. The condition must accept an absent label, as `=~"used|"` does. */
export function every(keys: readonly string[], condition: string): string {
  return `{${keys.map((key) => labelOf(key) + condition).join(", ")}}`;
}

/** Alternative matchers for a source, one per key of an attribute. */
export function some(keys: readonly string[], condition: string): string {
  return keys.map((key) => every([key], condition)).join("");
}

/** The labels of an aggregation's result. */
export function currentNames(labels: string): string[] {
  return labels.split(" ").map((one) => one.split("|")[0]);
}

/** A PromQL aggregation by a label list. */
export function aggregated(operator: "sum" | "max", labels: string, series: string): string {
  const by = (names: readonly string[], inner: string) =>
    `${operator} by (${names.join(", ")}) (${inner})`;
  const renamed = labels.split(" ").filter((one) => one.includes("|"));
  // Aggregating first leaves few series to relabel.
  const byAllNames = by(labels.split(/[ |]/), series);
  return renamed.length === 0
    ? byAllNames
    : by(currentNames(labels), renamed.reduce(joined, byAllNames));
}

/**
 * Sets the current name to the first name that has a value. The intermediate label keeps the
 * series distinct, which `label_replace` requires.
 */
function joined(series: string, attribute: string): string {
  const names = attribute.split("|");
  const all = `${names[0]}_any`;
  const list = names.map((one) => `"${one}"`).join(", ");
  const withAll = `label_join(${names.reduce(withNamedValues, series)}, "${all}", "\\n", ${list})`;
  return replaced(withAll, names[0], "$1", all, "\\n*([^\\n]*).*");
}

/** Replaces numbers with names: appends the list of names, then keeps the one at that index. */
function withNamedValues(series: string, label: string): string {
  const names = NUMBERED[label];
  if (names === undefined) {
    return series;
  }
  const skips = names.split(" ").map((_, number) => `${number}(?: [^ ]+){${number}}`);
  const withList = replaced(series, label, `$1 ${names}`, label, "([0-9]|1[0-6])");
  return replaced(withList, label, "$1", label, `(?:${skips.join("|")}) ([^ ]+).*`);
}

function replaced(series: string, to: string, value: string, from: string, regex: string): string {
  return `label_replace(${series}, "${to}", "${value}", "${from}", "${regex}")`;
}
