import type {
  AttributeLevelJson,
  ComparisonJson,
  ConditionJson,
  FilterJson,
} from "../api/generated/heliograph/v1/common_pb";
import type { AnyValueJson } from "../api/generated/opentelemetry/proto/common/v1/common_pb";
import {
  parse,
  QueryError,
  type ConditionNode,
  type Expression,
  type Literal,
  type Operator,
} from "./syntax";

/** Fields of a span itself, by the names the language knows them. */
export const INTRINSICS: Readonly<Record<string, string>> = {
  service: "service",
  name: "name",
  operation: "name",
  status: "status",
  kind: "kind",
  duration: "duration",
  status_message: "status_message",
  trace_id: "trace_id",
  span_id: "span_id",
  parent_span_id: "parent_span_id",
  event_name: "event_name",
  scope_name: "scope_name",
  scope_version: "scope_version",
};

export const LEVEL_PREFIXES: Readonly<Record<string, AttributeLevelJson>> = {
  resource: "ATTRIBUTE_LEVEL_RESOURCE",
  scope: "ATTRIBUTE_LEVEL_SCOPE",
  span: "ATTRIBUTE_LEVEL_ITEM",
  event: "ATTRIBUTE_LEVEL_EVENT",
  link: "ATTRIBUTE_LEVEL_LINK",
};

export const STATUSES: readonly string[] = ["error", "ok", "unset"];
export const KINDS: readonly string[] = [
  "server",
  "client",
  "producer",
  "consumer",
  "internal",
  "unspecified",
];

const COMPARISONS: Readonly<Record<Operator, ComparisonJson>> = {
  "=": "COMPARISON_EQUAL",
  "!=": "COMPARISON_NOT_EQUAL",
  "<": "COMPARISON_LESS",
  "<=": "COMPARISON_LESS_OR_EQUAL",
  ">": "COMPARISON_GREATER",
  ">=": "COMPARISON_GREATER_OR_EQUAL",
  "~": "COMPARISON_MATCHES",
  "!~": "COMPARISON_NOT_MATCHES",
  exists: "COMPARISON_EXISTS",
};

export interface ParsedQuery {
  /** Undefined: everything matches. */
  readonly filter: FilterJson | undefined;
  readonly expression: Expression | undefined;
  readonly error: QueryError | undefined;
}

/** Parses a query into a filter, or returns the error and its position. */
export function parseQuery(text: string): ParsedQuery {
  let expression: Expression | undefined;
  try {
    expression = parse(text);
    return { expression, filter: expression && toFilter(expression), error: undefined };
  } catch (error) {
    if (error instanceof QueryError) {
      return { expression, filter: undefined, error };
    }
    throw error;
  }
}

function toFilter(node: Expression): FilterJson {
  switch (node.kind) {
    case "all":
      return { allOf: { filters: node.parts.map(toFilter) } };
    case "any":
      return { anyOf: { filters: node.parts.map(toFilter) } };
    case "not":
      return { not: toFilter(node.part) };
    case "word":
      return { anyOf: { filters: wordConditions(node.word).map(conditionFilter) } };
    case "condition": {
      const qualified = qualifiedServices(node);
      return qualified ? toFilter(qualified) : conditionFilter(node);
    }
  }
}

/** `service:shop/api` selects the name `shop/api`, and the name `api` in the namespace `shop`. */
export function qualifiedServices(node: ConditionNode): Expression | undefined {
  const { key, operator, values, start, end } = node;
  const on = (name: string, text?: string): Expression => ({
    ...node,
    key: { ...key, text: `resource.service.${name}` },
    operator: text === undefined ? "exists" : "=",
    values: text === undefined ? [] : [{ text, quoted: true, start, end }],
  });
  const parts = values.flatMap(({ text }): Expression[] => {
    const [, namespace, name] = /^([^/]*)\/(.+)$/.exec(text) ?? [];
    const inNamespace: Expression = namespace
      ? on("namespace", namespace)
      : { kind: "not", part: on("namespace"), start, end };
    return name
      ? [on("name", text), { kind: "all", parts: [on("name", name), inNamespace], start, end }]
      : [on("name", text)];
  });
  const isService = key.text === "service" && !key.quoted && operator === "=";
  return isService && parts.length > values.length ? { kind: "any", parts, start, end } : undefined;
}

/** The fields in which a word without a key is searched. */
const WORD_KEYS = [
  "name",
  "status_message",
  "event.exception.type",
  "event.exception.message",
  "span.exception.type",
  "span.exception.message",
  "span.error.type",
];

/** The conditions of which a span with the word meets at least one. */
export function wordConditions(word: Literal): ConditionNode[] {
  const { start, end } = word;
  return WORD_KEYS.map((key) => ({
    kind: "condition",
    key: { text: key, quoted: false, start, end },
    operator: "~",
    values: [{ text: `(?i).*${escapeRegex(word.text)}.*`, quoted: true, start, end }],
    start,
    end,
  }));
}

type Field = Pick<ConditionJson, "intrinsic" | "attribute" | "level">;

function conditionFilter(node: ConditionNode): FilterJson {
  const field = fieldOf(node.key);
  if (node.operator === "exists") {
    return { condition: { ...field, comparison: COMPARISONS.exists } };
  }
  const filters = node.values.map((value) => valueFilter(field, node, value));
  if (filters.length === 1) {
    return filters[0];
  }
  return node.operator === "!=" ? { allOf: { filters } } : { anyOf: { filters } };
}

function fieldOf(key: Literal): Field {
  const intrinsic = INTRINSICS[key.text];
  if (!key.quoted && intrinsic !== undefined) {
    return { intrinsic };
  }
  const dot = key.text.indexOf(".");
  const level = dot > 0 && !key.quoted ? LEVEL_PREFIXES[key.text.slice(0, dot)] : undefined;
  return level === undefined
    ? { attribute: key.text }
    : { attribute: key.text.slice(dot + 1), level };
}

function valueFilter(field: Field, node: ConditionNode, value: Literal): FilterJson {
  if (field.intrinsic !== undefined) {
    return condition(field, node.operator, intrinsicValue(field.intrinsic, node, value));
  }
  if (node.operator === "~" || node.operator === "!~") {
    return condition(field, node.operator, regex(value));
  }
  const typed = value.quoted ? undefined : typedValue(value.text);
  if (node.operator === "=" || node.operator === "!=") {
    return equality(field, node.operator, typed, value);
  }
  const number = typed?.boolValue === undefined ? typed : undefined;
  const ordered = number === undefined ? field : { ...field, numericStrings: true };
  return condition(ordered, node.operator, number ?? { stringValue: value.text });
}

/** A bare 200 matches both the number and the string, because the user may not know which type the exporter chose. */
function equality(
  field: Field,
  operator: "=" | "!=",
  typed: AnyValueJson | undefined,
  value: Literal,
): FilterJson {
  if (typed === undefined) {
    return condition(field, operator, { stringValue: value.text });
  }
  const filters = [typed, { stringValue: value.text }].map((one) => condition(field, "=", one));
  // The API's != is typed: the number 404 is not unequal to the string "200".
  const exists = { condition: { ...field, comparison: COMPARISONS.exists } };
  return operator === "="
    ? { anyOf: { filters } }
    : { allOf: { filters: [exists, { not: { anyOf: { filters } } }] } };
}

function typedValue(text: string): AnyValueJson | undefined {
  if (text === "true" || text === "false") {
    return { boolValue: text === "true" };
  }
  if (/^-?\d{1,18}$/.test(text)) {
    return { intValue: text };
  }
  return /^-?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text)
    ? { doubleValue: Number(text) }
    : undefined;
}

function intrinsicValue(name: string, node: ConditionNode, value: Literal): AnyValueJson {
  if (name === "duration") {
    return { intValue: String(durationNanos(value)) };
  }
  if (node.operator === "~" || node.operator === "!~") {
    return regex(value);
  }
  const known = name === "status" ? STATUSES : name === "kind" ? KINDS : undefined;
  const text = known ? value.text.toLowerCase() : value.text;
  if (known && !known.includes(text)) {
    throw new QueryError(`${name}: ${value.text} (expected: ${known.join(", ")})`, value);
  }
  return { stringValue: name.endsWith("_id") ? text.toLowerCase() : text };
}

const DURATION_UNITS: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  min: 60e9,
  h: 3600e9,
};

function durationNanos(value: Literal): number {
  const match = /^(\d+(?:\.\d+)?)(ns|us|µs|μs|ms|s|min|m|h)$/.exec(value.text);
  if (!match) {
    throw new QueryError(
      `duration: ${value.text} (expected: a number with ns, us, ms, s, m or h)`,
      value,
    );
  }
  return Math.round(Number(match[1]) * DURATION_UNITS[match[2]]);
}

function regex(value: Literal): AnyValueJson {
  // RE2's syntax is close to the browser's except after (?: enough to catch a bracket that does not close.
  if (!value.text.includes("(?") && !isRegex(value.text)) {
    throw new QueryError(`${value.text} is not a valid regular expression`, value);
  }
  return { stringValue: value.text };
}

function isRegex(text: string): boolean {
  try {
    return RegExp(text) !== undefined;
  } catch {
    return false;
  }
}

function condition(field: Field, operator: Operator, value: AnyValueJson): FilterJson {
  return { condition: { ...field, comparison: COMPARISONS[operator], value } };
}

function escapeRegex(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
