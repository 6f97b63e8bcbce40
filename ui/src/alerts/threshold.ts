/** An alerting rule's expression that compares something with a number. */
export interface Threshold {
  /** What is measured. */
  readonly measured: string;
  readonly operator: ">" | ">=" | "<" | "<=" | "==" | "!=";
  readonly value: number;
}

const COMPARISON = /^([^]*\S)\s*(>=|<=|==|!=|>|<)\s*([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)\s*$/i;

/** Undefined where the expression is no such comparison, so that only its result can be drawn. */
export function thresholdOf(query: string): Threshold | undefined {
  const match = COMPARISON.exec(query);
  return match && isWhole(match[1])
    ? { measured: match[1], operator: match[2] as Threshold["operator"], value: Number(match[3]) }
    : undefined;
}

/** Whether a text can stand alone: its brackets close, and no weaker operator parts it. */
function isWhole(text: string): boolean {
  let depth = 0;
  const bare = text.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g, "");
  for (const word of bare.match(/[([{]|[)\]}]|\b(?:and|or|unless)\b/gi) ?? []) {
    if (/^[([{]$/.test(word)) {
      depth++;
    } else if (/^[)\]}]$/.test(word)) {
      depth--;
    } else if (depth === 0) {
      return false;
    }
  }
  return depth === 0;
}
