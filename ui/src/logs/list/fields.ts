import type { Attribute } from "../../api/attribute";
import type { LogRecord } from "../../api/logs";
import { formatIso } from "../../time/format";

/** A line of an open record. */
export interface Field {
  /** As the search box names it; undefined for what it has no name for. */
  readonly field: string | undefined;
  readonly name: string;
  readonly type: string;
  readonly text: string;
}

/** What a record says itself: its attributes first, since they tell records apart. */
export function ownFields(record: LogRecord): Field[] {
  const known: Field[] = [
    {
      field: "severity_text",
      name: "severity",
      type: "int",
      text: `${record.severityNumber} ${record.severityText}`.trim(),
    },
    { field: "event", name: "event name", type: "str", text: record.eventName },
    { field: undefined, name: "time", type: "ns", text: formatIso(record.time) },
    { field: "trace", name: "trace id", type: "hex", text: record.traceId },
    { field: "span", name: "span id", type: "hex", text: record.spanId },
    {
      field: "scope_name",
      name: "scope",
      type: "str",
      text: `${record.scopeName} ${record.scopeVersion}`.trim(),
    },
  ];
  return [...attributeFields(record.attributes), ...known.filter((one) => one.text !== "")];
}

export function attributeFields(attributes: readonly Attribute[]): Field[] {
  return attributes.map((one) => ({
    field: one.key,
    name: one.key,
    type: one.type,
    text: one.text,
  }));
}

/** The value that a field's condition asks for; the shown text may say more. */
export function conditionValue(record: LogRecord, field: Field): string {
  return field.field === "severity_text"
    ? record.severityText
    : field.field === "scope_name"
      ? record.scopeName
      : field.text;
}

/**
 * A body that is JSON with a line for each member. Its text is only spaced anew, never read as numbers, so that every
 * digit stays. Any other text is undefined.
 */
export function indentedJson(text: string): string | undefined {
  if (!/^\s*[[{]/.test(text)) {
    return undefined;
  }
  const tokens = text.match(/"(?:\\.|[^"\\])*"|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [];
  const open: string[] = [];
  let out = "";
  for (const [index, token] of tokens.entries()) {
    const isClosing = token === "}" || token === "]";
    if (isClosing && open.pop() !== (token === "}" ? "{" : "[")) {
      return undefined;
    }
    const isAfterOpening = /^[{[]$/.test(tokens[index - 1] ?? "");
    const breaks =
      (isClosing && !isAfterOpening) || (!isClosing && isAfterOpening) || tokens[index - 1] === ",";
    out +=
      (breaks ? `\n${"  ".repeat(open.length)}` : tokens[index - 1] === ":" ? " " : "") + token;
    if (token === "{" || token === "[") {
      open.push(token);
    }
  }
  return open.length === 0 ? out : undefined;
}
