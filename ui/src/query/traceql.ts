import { parseQuery, qualifiedServices, wordConditions } from "./filter";
import type { ConditionNode, Expression, Literal, Operator } from "./syntax";
import { tokensOf } from "./traceqlTokens";

/** The fields of a span itself: the filter bar's names and TraceQL's. */
const FIELDS: Readonly<Record<string, string>> = {
  service: "resource.service.name",
  name: "name",
  operation: "name",
  status: "status",
  kind: "kind",
  duration: "duration",
  status_message: "statusMessage",
  trace_id: "trace:id",
  span_id: "span:id",
  parent_span_id: "span:parentID",
  event_name: "event:name",
  scope_name: "instrumentation:name",
  scope_version: "instrumentation:version",
};

const LEVELS: Readonly<Record<string, string>> = {
  resource: "resource",
  scope: "instrumentation",
  span: "span",
  event: "event",
  link: "link",
};
const OPERATORS: Readonly<Record<Operator, string>> = {
  "=": "=",
  "!=": "!=",
  "<": "<",
  "<=": "<=",
  ">": ">",
  ">=": ">=",
  "~": "=~",
  "!~": "!~",
  exists: "!=",
};

/**
 * - `short`: an attribute without a level is the span's or its resource's, as users usually write it;
 *   that of an exception may also be an event's.
 * - `exact`: it may be of any level, as the filter bar means it.
 */
export type Form = "short" | "exact";

/** Translates a filter query to a TraceQL condition; `true` if it is blank or invalid. */
export function spanCondition(text: string, form: Form): string {
  const { expression } = parseQuery(text);
  return expression === undefined ? "true" : conditionOf(expression, form);
}

/** Translates a filter query to a spanset, `{ … }`. */
export function spanset(text: string, form: Form): string {
  const condition = spanCondition(text, form);
  return condition === "true" ? "{}" : `{ ${condition} }`;
}

function conditionOf(node: Expression, form: Form): string {
  switch (node.kind) {
    case "all":
      return node.parts.map((part) => inBrackets(part, form)).join(" && ");
    case "any":
      return node.parts.map((part) => inBrackets(part, form)).join(" || ");
    case "not":
      return `!(${conditionOf(node.part, form)})`;
    case "word":
      return wordConditions(node.word)
        .map((one) => comparisonOf(one, form))
        .join(" || ");
    case "condition": {
      const qualified = qualifiedServices(node);
      return qualified ? `(${conditionOf(qualified, form)})` : comparisonOf(node, form);
    }
  }
}

/** `&&` and `||` have the same precedence in TraceQL. */
function inBrackets(part: Expression, form: Form): string {
  const text = conditionOf(part, form);
  const isAlone =
    part.kind === "not" ||
    (part.kind === "condition" && !text.includes(" || ") && !text.includes(" && "));
  return isAlone ? text : `(${text})`;
}

function comparisonOf(node: ConditionNode, form: Form): string {
  const operator = OPERATORS[node.operator];
  const values =
    node.operator === "exists" ? ["nil"] : node.values.flatMap((value) => valuesOf(node, value));
  const negative = node.operator === "!=" || node.operator === "!~";
  const isAttribute = node.key.quoted || own(FIELDS, node.key.text) === undefined;
  // TraceQL's comparisons are typed, and a bare number also means the strings that are numbers.
  const hasBothTypes = node.operator === "!=" && values.length > node.values.length;
  const side = (field: string, value: string) =>
    isAttribute && /^[<>]/.test(operator) && /^[-.\d]/.test(value) ? `number(${field})` : field;
  const one = (field: string) =>
    hasBothTypes
      ? `${field} != nil && !(${values.map((value) => `${field} = ${value}`).join(" || ")})`
      : values
          .map((value) => `${side(field, value)} ${operator} ${value}`)
          .join(negative ? " && " : " || ");
  const fields = fieldsOf(node.key, form);
  return fields.length === 1
    ? one(fields[0])
    : fields.map((field) => (values.length > 1 ? `(${one(field)})` : one(field))).join(" || ");
}

/** A bare number means the number and the text, as in the filter bar. */
function valuesOf(node: ConditionNode, value: Literal): string[] {
  const field = node.key.quoted ? undefined : own(FIELDS, node.key.text);
  if (field === "duration") {
    return [value.text.replace(/[µμ]s$/, "us").replace("min", "m")];
  }
  if (field === "status" || field === "kind") {
    return node.operator === "~" || node.operator === "!~"
      ? [quoted(value.text)]
      : [value.text.toLowerCase()];
  }
  const isNumber =
    field === undefined &&
    !value.quoted &&
    /^-?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i.test(value.text);
  const isBoolean =
    field === undefined && !value.quoted && (value.text === "true" || value.text === "false");
  const isEquality = node.operator === "=" || node.operator === "!=";
  if (!isNumber && !isBoolean) {
    return [quoted(value.text)];
  }
  return isEquality
    ? [value.text, quoted(value.text)]
    : [isNumber ? value.text : quoted(value.text)];
}

function fieldsOf(key: Literal, form: Form): string[] {
  const field = key.quoted ? undefined : own(FIELDS, key.text);
  if (field !== undefined) {
    return [field];
  }
  const dot = key.text.indexOf(".");
  const level = dot > 0 && !key.quoted ? own(LEVELS, key.text.slice(0, dot)) : undefined;
  if (level !== undefined) {
    return [attribute(level, key.text.slice(dot + 1))];
  }
  const defaults = key.text.startsWith("exception.") ? ["", "event"] : [""];
  const levels = form === "short" ? defaults : ["", "event", "link", "instrumentation"];
  return levels.map((one) => attribute(one, key.text));
}

/** An attribute may be named like a member of every object, such as `constructor`. */
function own(table: Readonly<Record<string, string>>, key: string): string | undefined {
  return Object.hasOwn(table, key) ? table[key] : undefined;
}

/** The TraceQL field of a key of the filter bar. */
export function fieldOf(key: string): string {
  const part = parseQuery(`${key}:*`).expression;
  return part?.kind === "condition" ? fieldsOf(part.key, "short")[0] : attribute("", key);
}

/** Characters that end a name, or that start a string or comment for the UI's query rewriting. */
const NEEDS_QUOTES = /^$|[\s\p{Cc}{}(),=~!<>&|^"`'#]|\/\//u;

/** An attribute as TraceQL writes it. */
export function attribute(level: string, key: string): string {
  // `.5xx` would be a number.
  const isQuoted = NEEDS_QUOTES.test(key) || (level === "" && /^\d/.test(key));
  return `${level}.${isQuoted ? `"${key.replace(/["\\]/g, "\\$&")}"` : key}`;
}

/** Quotes a string. */
export function quoted(text: string): string {
  return JSON.stringify(text);
}

/** Adds a condition to a query: within its braces if that is all there is, else as a further stage. */
export function narrowed(query: string, added: string): string {
  const text = query.trim();
  const condition = hasOr(added) ? `(${added})` : added;
  const tokens = tokensOf(text);
  if (tokens.length === 0) {
    return `{ ${condition} }`;
  }
  const isOnePair =
    tokens[0].text === "{" &&
    tokens.at(-1)?.text === "}" &&
    tokens.filter((token) => token.text === "{").length === 1;
  if (!isOnePair) {
    return `${withoutHints(text)} | { ${condition} }`;
  }
  const inner = text.slice(tokens[0].end, tokens.at(-1)?.start).trim();
  if (inner === "" || inner === "true") {
    return `{ ${condition} }`;
  }
  return `{ ${hasOr(inner) ? `(${inner})` : inner} && ${condition} }`;
}

function hasOr(condition: string): boolean {
  return tokensOf(condition).some((token) => token.text === "||");
}

/** Removes a trailing `with (…)`, which must be the last part of a query. */
export function withoutHints(query: string): string {
  const hint = tokensOf(query).find(
    (token, index, all) => token.text === "with" && all[index + 1]?.text === "(",
  );
  return hint === undefined ? query : query.slice(0, hint.start).trimEnd();
}
