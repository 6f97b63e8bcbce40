/** The position of the first selector of a LogQL query, such as {service_name="ledger"}; undefined if it has none. */
function selectorAt(query: string): { readonly start: number; readonly end: number } | undefined {
  const match = /\{(?:[^"`}]|"(?:\\.|[^"\\])*"|`[^`]*`)*\}/.exec(query);
  return match ? { start: match.index, end: match.index + match[0].length } : undefined;
}

export function selectorOf(query: string): string {
  const place = selectorAt(query);
  return place ? query.slice(place.start, place.end) : "";
}

const MATCHER = /([A-Za-z_]\w*)\s*(=~|!~|!=|=)\s*("(?:\\.|[^"\\])*"|`[^`]*`)/g;

/** The value of the selector's equality matcher for a label. */
export function matchedValue(query: string, label: string): string | undefined {
  const found = [...selectorOf(query).matchAll(MATCHER)].find(
    (one) => one[1] === label && one[2] === "=",
  );
  return (
    found && (found[3].startsWith("`") ? found[3].slice(1, -1) : (JSON.parse(found[3]) as string))
  );
}

/** Adds a matcher for a label's value to the query's selector, or removes it if it is already there. */
export function toggleMatcher(query: string, label: string, value: string): string {
  const place = selectorAt(query) ?? { start: 0, end: 0 };
  const matchers = [...query.slice(place.start, place.end).matchAll(MATCHER)].map((one) => ({
    label: one[1],
    operator: one[2],
    text: one[0],
  }));
  const isSelected = matchedValue(query, label) === value;
  const others = matchers.filter((one) => one.label !== label || one.operator.startsWith("!"));
  const wanted = [
    ...others.map((one) => one.text),
    ...(isSelected ? [] : [`${label}=${JSON.stringify(value)}`]),
  ];
  // A selector needs at least one matcher.
  const selector = `{${wanted.length === 0 ? 'service_name=~".+"' : wanted.join(", ")}}`;
  return query.slice(0, place.start) + selector + query.slice(place.end);
}
