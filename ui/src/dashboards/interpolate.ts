import { stepNanosFor } from "../series/chartData";
import type { ResolvedRange } from "../time/range";
import { SECOND } from "../time/units";

/**
 * The current values of a dashboard's variables; none while loading. `NAME text` holds the display
 * values, and `NAME kind` the {@link Selection} kind.
 */
export type Chosen = Readonly<Record<string, readonly string[]>>;

/** The value of "All": a regular expression that matches every value. */
export const ALL = ".*";

/** The current value of one variable. */
export interface Selection {
  /**
   * - `single`: the value of a variable that is not multi-value; it may be a regular expression
   * - `literals`: the selected values of a multi-value variable
   * - `pattern`: the regular expression of "All"
   */
  readonly kind: "single" | "literals" | "pattern";
  readonly values: readonly string[];
}

const REFERENCE = /\$(\w+)|\$\{(\w+)(?::(\w+))?\}|\[\[(\w+)(?::(\w+))?\]\]/g;

/**
 * Splits a string into text and the variables that it references without a format. References with
 * a format become text, and unknown names are left unchanged.
 *
 * @param defaultFormat the format of references that name none
 */
export function piecesOf(text: string, chosen: Chosen, defaultFormat?: string): Piece[] {
  const pieces: Piece[] = [];
  let end = 0;
  for (const match of text.matchAll(REFERENCE)) {
    const [name, format = defaultFormat] = [nameOf(match), match[3] ?? match[5]];
    if (Object.hasOwn(chosen, name)) {
      const selection = selectionOf(name, chosen);
      const shown = format === "text" ? chosen[`${name} text`] : undefined;
      pieces.push(
        text.slice(end, match.index),
        format === undefined
          ? selection
          : formatted({ ...selection, values: shown ?? selection.values }, format),
      );
      end = match.index + match[0].length;
    }
  }
  return [...pieces, text.slice(end)].filter((one) => one !== "");
}

export type Piece = string | Selection;

function selectionOf(name: string, chosen: Chosen): Selection {
  const kind = chosen[`${name} kind`]?.[0] as Selection["kind"] | undefined;
  return { kind: kind ?? "single", values: chosen[name] };
}

/** Substitutes variables in text that is not a query. For queries, see `interpolateQuery`. */
export function interpolate(
  text: string,
  chosen: Chosen,
  defaultFormat: "text" | "raw" | "pattern" | "percentencode",
): string {
  return piecesOf(text, chosen, defaultFormat).join("");
}

/** The variable names that a string references. */
export function referencesIn(text: string): string[] {
  return [...text.matchAll(REFERENCE)].map(nameOf);
}

function nameOf(reference: RegExpMatchArray): string {
  return reference[1] ?? reference[2] ?? reference[4];
}

function formatted(selection: Selection, format: string): string {
  const { kind, values } = selection;
  switch (format) {
    case "csv":
    case "raw":
      return values.join(",");
    case "text":
      return values.join(", ");
    case "pipe":
      return values.join("|");
    case "percentencode":
      return encodeURIComponent(values.join(","));
    case "doublequote":
      return values.map((one) => JSON.stringify(one)).join(",");
    // For use inside a regular expression whose first group is the extracted value.
    case "pattern":
      return kind === "pattern" ? values[0] : `(?:${values.map(escapeRegex).join("|")})`;
    default:
      return regexOf(selection);
  }
}

/** A regular expression that matches the selected values. */
export function regexOf({ kind, values }: Selection): string {
  const alternatives = kind === "pattern" ? values : values.map(escapeRegex);
  return values.length === 1 ? alternatives[0] : `(${alternatives.join("|")})`;
}

/** Whether a piece stands for more than one value. */
export function isSeveral(piece: Piece): boolean {
  return typeof piece !== "string" && (piece.kind === "pattern" || piece.values.length > 1);
}

/** Whether a piece is "All" with a regular expression that excludes no value. */
export function matchesAnything(piece: Piece): boolean {
  return typeof piece !== "string" && piece.kind === "pattern" && /^\.[*+]$/.test(piece.values[0]);
}

export function escapeRegex(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}

/** The minimum rate window that covers two samples when exporters send once per minute. */
const RATE_SECONDS_MIN = 240;
const STEPS = 240;

/** Grafana's built-in time range variables. */
export function timeVariables(range: ResolvedRange): Chosen {
  const length = Number(range.end - range.start);
  const seconds = Math.round(length / SECOND);
  return {
    ...intervalVariables(Math.max(1, stepNanosFor(length, STEPS) / SECOND)),
    __range: [`${seconds}s`],
    __range_s: [String(seconds)],
    __range_ms: [String(seconds * 1000)],
    __from: [String(range.start / 1_000_000n)],
    __to: [String(range.end / 1_000_000n)],
  };
}

function intervalVariables(seconds: number): Chosen {
  const rate = Math.max(RATE_SECONDS_MIN, seconds * 4);
  return {
    __interval: [`${seconds}s`],
    __interval_ms: [String(seconds * 1000)],
    __auto: [`${seconds}s`],
    __rate_interval: [`${rate}s`],
    __rate_interval_ms: [String(rate * 1000)],
  };
}

/** Applies a minimum interval to the variable values. */
export function withLeastInterval(chosen: Chosen, seconds: number): Chosen {
  return Number(interpolate("$__interval_ms", chosen, "raw")) < seconds * 1000
    ? { ...chosen, ...intervalVariables(Math.ceil(seconds)) }
    : chosen;
}
