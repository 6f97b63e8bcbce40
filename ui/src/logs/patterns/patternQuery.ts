/** Marks the variable parts of a template. */
export const WILDCARD = "<*>";

/** The strings and the punctuation of JSON. */
const JSON_TOKEN = /"(?:\\.|[^"\\])*"|[[\]{}:,]/g;

/** A search condition that matches the messages of a pattern. */
export function patternCondition(template: string): string {
  const whole = regex(template);
  // A regular expression sees each string of a map separately, so maps are matched by field.
  const fields = template.startsWith('{"') ? fieldConditions(template) : [];
  return fields.length === 0 ? whole : `(${whole} OR (${fields.join(" ")}))`;
}

/** Conditions on the top-level fields of a JSON template whose names need no quotes. */
function fieldConditions(template: string): string[] {
  const tokens: string[] = template.match(JSON_TOKEN) ?? [];
  const conditions: string[] = [];
  let depth = 0;
  tokens.forEach((token, index) => {
    depth += Number("[{".includes(token)) - Number("]}".includes(token));
    if (depth === 1 && tokens[index + 1] === ":" && /^"[\w.-]+"$/.test(token)) {
      const value = /^"([^\\]*)"$/.exec(tokens[index + 2] ?? "")?.[1];
      conditions.push(`body.${token.slice(1, -1)}:${value === undefined ? "*" : regex(value)}`);
    }
  });
  return conditions;
}

function regex(template: string): string {
  return `/${expression(template).replace(/\//g, "\\/")}/`;
}

/** The same as a line filter of LogQL. */
export function patternLineFilter(template: string): string {
  return `|~ ${JSON.stringify(expression(template))}`;
}

function expression(template: string): string {
  const isCut = template.endsWith("…");
  const parts = (isCut ? template.slice(0, -1) : template)
    .split(WILDCARD)
    .map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
  return `^${parts.join(".*")}${isCut ? "" : "$"}`;
}
