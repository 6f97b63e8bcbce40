import type { AlertRuleJson } from "../api/generated/heliograph/v1/alert_pb";
import { SECOND } from "../time/units";
import { thresholdOf } from "./threshold";

export type RuleLanguage = "promql" | "logql" | "traceql";

/** What an alert can be made of. */
export interface RuleQuery {
  readonly language: RuleLanguage;
  readonly text: string;
  /** What is measured, in a word or two. */
  readonly name: string;
  /** What people read, with the value in it; as in the form. */
  readonly summary?: string;
  /** As in the form. */
  readonly labels?: string;
  /** Parts of what the page shows that the text does not ask for. */
  readonly leftOut?: readonly string[];
  /** Whether the page shows what is usual for it, so that it is the first thing to be compared with. */
  readonly isUsual?: boolean;
}

/** On which side of what is usual the alerts are. */
export type UnusualSide = "above" | "below" | "outside";

/** A rule as its form has it: numbers and labels are text until it is saved. */
export interface RuleDraft {
  readonly title: string;
  readonly language: RuleLanguage;
  readonly expression: string;
  readonly isBelow: boolean;
  /** Empty: every value is an alert. */
  readonly limit: string;
  /** Set where values are compared with what is usual, and not with the limit. */
  readonly unusual?: UnusualSide | undefined;
  readonly holdSeconds: number;
  readonly severity: string;
  /** `name=value`, parted by commas. */
  readonly labels: string;
  readonly summary: string;
}

/** A comparison at the end of an expression becomes the limit, which can be dragged. */
export function draftOf({
  language,
  text,
  name,
  summary = "",
  labels = "",
  isUsual,
}: RuleQuery): RuleDraft {
  const compared = language === "traceql" ? undefined : thresholdOf(text);
  const isSimple = compared?.operator === ">" || compared?.operator === "<";
  const unusual = isUsual && !isSimple ? "outside" : undefined;
  return {
    title: name,
    language,
    expression: isSimple ? compared.measured : text,
    isBelow: compared?.operator === "<",
    limit: isSimple ? String(compared.value) : "",
    unusual,
    // What is seen now is told at once; whoever wants more patience sees in the preview what it spares. A single odd value is worth a mark, no message.
    holdSeconds: unusual ? 300 : 0,
    severity: "warning",
    labels,
    summary,
  };
}

/** The limit as a number; undefined where there is none. */
export function limitOf({
  limit,
  unusual,
}: Pick<RuleDraft, "limit" | "unusual">): number | undefined {
  const value = Number(limit);
  return unusual !== undefined || limit.trim() === "" || Number.isNaN(value) ? undefined : value;
}

const UNUSUAL_SIDES = {
  above: "SIDE_ABOVE",
  below: "SIDE_BELOW",
  outside: "SIDE_UNSPECIFIED",
} as const;

/** @param before the rule that is changed: what the form does not have stays */
export function ruleOf(draft: RuleDraft, before: AlertRuleJson = {}): AlertRuleJson {
  const limit = limitOf(draft);
  const { summary: _, ...annotations } = before.annotations ?? {};
  return {
    ...before,
    title: draft.title.trim(),
    language: draft.language,
    expression: draft.expression.trim(),
    threshold:
      limit === undefined
        ? undefined
        : { side: draft.isBelow ? "SIDE_BELOW" : "SIDE_ABOVE", value: limit },
    unusual: draft.unusual && { side: UNUSUAL_SIDES[draft.unusual] },
    forNanos: String(BigInt(draft.holdSeconds) * BigInt(SECOND)),
    labels: {
      ...labelsOf(draft.labels),
      ...(draft.severity !== "" && { severity: draft.severity }),
    },
    annotations: {
      ...annotations,
      ...(draft.summary.trim() !== "" && { summary: draft.summary.trim() }),
    },
  };
}

export function draftOfRule({
  title = "",
  language,
  expression = "",
  threshold,
  unusual,
  forNanos = "0",
  labels = {},
  annotations = {},
}: AlertRuleJson): RuleDraft {
  const { severity = "", ...others } = labels;
  return {
    title,
    language: language === "logql" || language === "traceql" ? language : "promql",
    expression,
    isBelow: threshold?.side === "SIDE_BELOW",
    limit: threshold === undefined ? "" : String(threshold.value ?? 0),
    unusual:
      unusual &&
      (unusual.side === "SIDE_ABOVE"
        ? "above"
        : unusual.side === "SIDE_BELOW"
          ? "below"
          : "outside"),
    holdSeconds: Number(forNanos) / SECOND,
    severity,
    labels: Object.entries(others)
      .map(([name, value]) => `${name}=${value}`)
      .join(", "),
    summary: annotations.summary ?? "",
  };
}

const LABEL = /^([A-Za-z_]\w*)=(.+)$/;

/** The labels in a text; what is none is left out. */
export function labelsOf(text: string): Record<string, string> {
  return Object.fromEntries(
    text.split(",").flatMap((one) => {
      const [, name, value] = LABEL.exec(one.trim()) ?? [];
      return name === undefined ? [] : [[name, value.trim()]];
    }),
  );
}

/** The first part of a text that should be a label and is none. */
export function badLabel(text: string): string | undefined {
  return text
    .split(",")
    .map((one) => one.trim())
    .find((one) => one !== "" && !LABEL.test(one));
}

/**
 * A limit to begin with: half-way between what values mostly are and a spike, which is the present one if there is one now, else
 * the greatest.
 *
 * @param values of series after series
 * @param steps how many values a series has
 */
export function suggestedLimit(values: Float64Array, steps: number): number | undefined {
  const known = values.filter((one) => Number.isFinite(one)).sort();
  if (known.length === 0) {
    return undefined;
  }
  const at = (share: number) => known[Math.floor((known.length - 1) * share)];
  const [middle, high, most] = [at(0.5), at(0.95), at(1)];
  const latest = Math.max(
    ...values.filter((one, index) => index % steps === steps - 1 && Number.isFinite(one)),
  );
  const spike = latest > high * 1.2 ? latest : most;
  return Number((spike > middle * 1.2 ? (middle + spike) / 2 : spike * 1.5 || 1).toPrecision(2));
}
