import type { AttributeLevelJson } from "../api/generated/heliograph/v1/common_pb";
import type { KnownKey, KnownValue, ValueSource } from "../api/traces";
import { levelName, rank, shortType, type CompletionPlace, type Suggestion } from "./completion";
import { attribute, quoted } from "./traceql";
import { hasIntervals, tokensOf, type Token } from "./traceqlTokens";

const word = (text: string, detail: string, insert = `${text} `, type = ""): Suggestion => ({
  text,
  insert,
  type,
  detail,
});

const BEGIN = [word("{ }", "spans that match conditions", "{ ")];

const COMPARISONS = [
  word("=", "equal"),
  word("!=", "unequal"),
  word("=~", "matches a regular expression"),
  word("!~", "does not match"),
  word(">", "greater"),
  word(">=", "greater or equal"),
  word("<", "less"),
  word("<=", "less or equal"),
];

const BETWEEN_CONDITIONS = [
  word("&&", "and"),
  word("||", "or"),
  word("}", "end of the conditions"),
];

const BEHIND_SPANS = [
  word("|", "add a pipeline stage"),
  word(">>", "descendant spans"),
  word(">", "child spans"),
  word("<<", "ancestor spans"),
  word("~", "sibling spans"),
  word("&&", "both in the same trace"),
  word("||", "either spanset"),
];

const FUNCTIONS = [
  word("count()", "number of spans per trace", "count() > "),
  word("avg(duration)", "of spans per trace", "avg(duration) > "),
  word("max(duration)", "of spans per trace", "max(duration) > "),
  word("min(duration)", "of spans per trace", "min(duration) > "),
  word("sum(duration)", "of spans per trace", "sum(duration) > "),
  word("by()", "group spans by a field", "by("),
  word("select()", "fields to show", "select("),
  word("coalesce()", "merge groups"),
  word("interval()", "time between two points of a trace", "interval("),
  word("incomplete_interval()", "first points without a second", "incomplete_interval("),
  word("rate()", "series: spans per second"),
  word("count_over_time()", "series: spans per step"),
  word("quantile_over_time()", "series", "quantile_over_time(duration, .5, .99) "),
  word("histogram_over_time()", "series", "histogram_over_time(duration) "),
  word("avg_over_time()", "series", "avg_over_time(duration) "),
  word("max_over_time()", "series", "max_over_time(duration) "),
  word("min_over_time()", "series", "min_over_time(duration) "),
  word("sum_over_time()", "series", "sum_over_time(duration) "),
];

const BEHIND_FUNCTIONS = [
  word("by ()", "one series per value", "by ("),
  word("|", "add a pipeline stage"),
  word("topk()", "largest k series", "| topk(5)"),
  word("with (exact=true)", "exact percentiles"),
];

/** After an interval stage, functions measure the interval. */
const INTERVAL_FUNCTIONS = [
  word("{ interval > }", "select intervals by length", "{ interval > "),
  ...FUNCTIONS.filter((one) => !one.text.endsWith("interval()")).map((one) => ({
    ...one,
    text: one.text.replace("duration", "interval"),
    insert: one.insert.replace("duration", "interval"),
  })),
];

const POINTS = [
  word("start()", "the start of a span", "start({ "),
  word("end()", "the end of a span", "end({ "),
  word("event()", 'an event: event({ … }, "name")', "event({ "),
];

const CHOSEN_POINTS = [
  ...POINTS,
  word("first()", "only the earliest point", "first("),
  word("last()", "only the latest point", "last("),
];

const COMPARISON = /^(?:=|!=|=~|!~|>|>=|<|<=)$/;
const FIELD_BEGINS = /^(?:\{|\(|,|&&|\|\||!|[+\-*/%^])$/;

/** The completion context at the cursor. */
export function placeInTraceql(text: string, cursor: number): CompletionPlace {
  const tokens = tokensOf(text.slice(0, cursor));
  const last = tokens.at(-1);
  const isTyped = last !== undefined && last.end === cursor && last.kind !== "sign";
  const before = isTyped ? tokens.slice(0, -1) : tokens;
  const from = isTyped ? last.start : cursor;
  const place = { prefix: text.slice(from, cursor), from, to: cursor };
  return { ...place, ...expected(before) };
}

type Expected =
  | { readonly kind: "key" }
  | { readonly kind: "value"; readonly key: string }
  | { readonly kind: "word"; readonly words: readonly Suggestion[] };

function expected(before: readonly Token[]): Expected {
  const last = before.at(-1);
  const enclosing = enclosingOf(before);
  const ofPoints = expectedInPoints(enclosing, last?.text);
  if (ofPoints) {
    return ofPoints;
  }
  if (enclosing !== "") {
    if (last !== undefined && COMPARISON.test(last.text)) {
      return { kind: "value", key: before.at(-2)?.text ?? "" };
    }
    if (last !== undefined && FIELD_BEGINS.test(last.text)) {
      return { kind: "key" };
    }
    const behindValue = COMPARISON.test(before.at(-2)?.text ?? "") || last?.text === ")";
    return { kind: "word", words: behindValue ? BETWEEN_CONDITIONS : COMPARISONS };
  }
  if (last?.text === "|") {
    return { kind: "word", words: hasIntervals(before) ? INTERVAL_FUNCTIONS : FUNCTIONS };
  }
  if (last === undefined || (last.kind === "sign" && !/^[})]$/.test(last.text))) {
    const isNumberNext = COMPARISON.test(last?.text ?? "") && before.at(-2)?.text === ")";
    return { kind: "word", words: isNumberNext ? [] : BEGIN };
  }
  return { kind: "word", words: last.text === ")" ? BEHIND_FUNCTIONS : BEHIND_SPANS };
}

/** The next token in the arguments of an interval stage, outside of their braces; undefined elsewhere. */
function expectedInPoints(enclosing: string, last = ""): Expected | undefined {
  const isNext = last === "(" || last === ",";
  switch (enclosing) {
    case "interval":
    case "incomplete_interval":
      return { kind: "word", words: isNext ? CHOSEN_POINTS : [] };
    case "first":
    case "last":
      return { kind: "word", words: isNext ? POINTS : [] };
    case "start":
    case "end":
    case "event":
      return last === ","
        ? { kind: "value", key: "event:name" }
        : { kind: "word", words: isNext ? BEGIN : [] };
    default:
      return undefined;
  }
}

/** `{` between braces, the function's name in its arguments, and empty elsewhere. */
function enclosingOf(before: readonly Token[]): string {
  const open: Token[] = [];
  before.forEach((token, index) => {
    if (token.text === "{" || (token.text === "(" && before[index - 1]?.kind === "word")) {
      open.push(token);
    } else if (token.text === "(") {
      open.push(open.at(-1) ?? token);
    } else if (token.text === "}" || token.text === ")") {
      open.pop();
    }
  });
  const inner = open.at(-1);
  if (inner === undefined || inner.text === "{") {
    return inner?.text ?? "";
  }
  const name = before[before.indexOf(inner) - 1];
  return name?.kind === "word" ? name.text : "";
}

const FIELDS: readonly (readonly [name: string, type: string])[] = [
  ["name", "str"],
  ["status", "enum"],
  ["kind", "enum"],
  ["duration", "time"],
  ["statusMessage", "str"],
  ["rootServiceName", "str"],
  ["rootName", "str"],
  ["traceDuration", "time"],
  ["trace:failed", "bool"],
  ["childCount", "int"],
  ["span:id", "str"],
  ["span:parentID", "str"],
  ["trace:id", "str"],
  ["event:name", "str"],
  ["instrumentation:name", "str"],
];

const INTERVAL_FIELDS = [
  word("interval", "length of the interval", "interval ", "time"),
  word("from()", "a field of the first span", "from("),
  word("to()", "a field of the second span", "to("),
];

const PREFIXES: Readonly<Record<string, string>> = {
  ATTRIBUTE_LEVEL_RESOURCE: "resource",
  ATTRIBUTE_LEVEL_SCOPE: "instrumentation",
  ATTRIBUTE_LEVEL_ITEM: "span",
  ATTRIBUTE_LEVEL_EVENT: "event",
  ATTRIBUTE_LEVEL_LINK: "link",
};

/** @param before the query up to the field */
export function suggestFields(
  prefix: string,
  known: readonly KnownKey[],
  limit = 12,
  before = "",
): Suggestion[] {
  const own = [
    ...(hasIntervals(tokensOf(before)) ? INTERVAL_FIELDS : []),
    ...FIELDS.map(([name, type]) => word(name, "span field", `${name} `, type)),
    word("bucket()", "rounds down, to eight buckets per doubling", "bucket("),
    word("number()", "compares numbers, also in strings", "number("),
  ];
  const attributes = known.map((one) => {
    const text = attribute(PREFIXES[one.level] ?? "", one.key);
    return word(text, levelName(one.level), `${text} `, one.types.map(shortType).join(" "));
  });
  return rank([...own, ...attributes], prefix).slice(0, limit);
}

const WORDS = /^(?:status|kind|span:status|span:kind)$/;

export function suggestConstants(
  prefix: string,
  field: string,
  values: readonly KnownValue[],
  limit = 12,
): Suggestion[] {
  const typed = prefix.replace(/^["`]|["`]$/g, "");
  const all = values.map((one) => {
    const isBare =
      WORDS.test(field) || one.type === "int" || one.type === "f64" || one.type === "bool";
    return word(
      one.text,
      one.count > 0 ? `${one.count} spans` : "",
      `${isBare ? one.text : quoted(one.text)} `,
      WORDS.test(field) ? "" : one.type,
    );
  });
  return rank(all, typed).slice(0, limit);
}

const INTRINSICS: Readonly<Record<string, string>> = {
  "resource.service.name": "service",
  name: "name",
  "span:name": "name",
  status: "status",
  "span:status": "status",
  kind: "kind",
  "span:kind": "kind",
  statusMessage: "status_message",
  "span:statusMessage": "status_message",
  rootName: "name",
  rootServiceName: "service",
  "trace:rootName": "name",
  "trace:rootService": "service",
  "event:name": "event_name",
  "instrumentation:name": "scope_name",
  "instrumentation:version": "scope_version",
};

/** The source of a field's values; undefined if they cannot be listed. */
export function sourceOf(field: string): ValueSource | undefined {
  const intrinsic = INTRINSICS[field];
  if (intrinsic !== undefined) {
    return { intrinsic };
  }
  const match = /^(?:parent\.)?(span|resource|event|link|instrumentation)?\.(.+)$/.exec(field);
  if (!match) {
    return undefined;
  }
  const level =
    Object.entries(PREFIXES).find(([, prefix]) => prefix === match[1])?.[0] ??
    "ATTRIBUTE_LEVEL_UNSPECIFIED";
  return {
    key: match[2].replace(/"((?:[^"\\]|\\.)*)"/g, (_, name: string) =>
      name.replace(/\\(.)/g, "$1"),
    ),
    level: level as AttributeLevelJson,
  };
}
