/** Space or a comment, a string, a number or duration, a name, or any other character. */
const TOKEN =
  /\s+|#.*|"(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])*'?|`[^`]*`?|[\d.][\w.]*|[A-Za-z_:][\w:]*|[^]/g;

/** Words before parentheses with names of labels. */
const GROUPINGS = /^(by|without|on|ignoring|group_left|group_right)$/i;
/** Keywords between an operator and its operand. */
const MODIFIERS = /^(bool|on|ignoring|group_left|group_right|fill|fill_left|fill_right)$/i;
const OPERATOR_WORDS = /^(and|or|unless|atan2|offset)$/i;

/** Adds matchers to every selector of a query, leaving the rest unchanged. */
export function filtered(
  query: string,
  language: "promql" | "logql",
  matchers: readonly string[],
): string {
  if (matchers.length === 0) {
    return query;
  }
  const tokens = [...query.matchAll(TOKEN)].filter(([text]) => !/^[\s#]/.test(text));
  const texts = tokens.map(([text]) => text);
  const bare = language === "promql" ? bareNames(texts) : new Set<number>();
  const added = matchers.join(", ");
  return tokens.reduceRight((text, { 0: token, index }, at) => {
    const end = index + token.length;
    const more =
      token === "{"
        ? `${added}${texts[at + 1] === "}" ? "" : ", "}`
        : bare.has(at)
          ? `{${added}}`
          : "";
    return more === "" ? text : text.slice(0, end) + more + text.slice(end);
  }, query);
}

/** The positions of metric names without braces. A keyword in operand position counts as a name. */
function bareNames(tokens: readonly string[]): Set<number> {
  const found = new Set<number>();
  let isOperand = true;
  for (let at = 0; at < tokens.length; at++) {
    const [token, next = ""] = [tokens[at], tokens[at + 1]];
    const closing =
      token === "{"
        ? "}"
        : token === "["
          ? "]"
          : next === "(" &&
              (GROUPINGS.test(token) || MODIFIERS.test(token)) &&
              !/^bool$/i.test(token)
            ? ")"
            : undefined;
    if (closing !== undefined) {
      at = tokens.includes(closing, at) ? tokens.indexOf(closing, at) : tokens.length;
      isOperand &&= closing === ")";
    } else if (!/^[A-Za-z_:]/.test(token)) {
      isOperand = !/^[\d."'`)]/.test(token);
    } else if (!isOperand) {
      isOperand = OPERATOR_WORDS.test(token);
    } else if (!MODIFIERS.test(token) || at === 0 || /^[(,]$/.test(tokens[at - 1])) {
      isOperand = false;
      if (!/^(\(|\{|by|without)$/i.test(next) && !/^(inf|nan)$/i.test(token)) {
        found.add(at);
      }
    }
  }
  return found;
}

/** A further PromQL matcher, with its comma, for a label with one of some values; empty without values. */
export function andOneOf(label: string, values: readonly string[]): string {
  const pattern = values.map((one) => one.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")).join("|");
  return values.length === 0 ? "" : `, ${label}=~${JSON.stringify(pattern)}`;
}
