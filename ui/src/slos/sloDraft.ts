import { labelsOf } from "../alerts/ruleDraft";
import type { SloJson } from "../api/slos";
import { MILLISECOND } from "../time/units";
import { durationOf } from "./sloText";

export const INDICATORS = ["Availability", "Latency", "PromQL"] as const;

/** The form state of an SLO. Numbers and labels are strings until it is saved. */
export interface SloDraft {
  readonly indicator: (typeof INDICATORS)[number];
  /** Empty for the default title. */
  readonly title: string;
  readonly service: string;
  readonly operation: string;
  readonly environment: string;
  readonly thresholdMillis: string;
  readonly counts: "good" | "bad";
  readonly part: string;
  readonly total: string;
  readonly isSampled: boolean;
  readonly target: string;
  /** A duration, with the prefix `calendar ` for a calendar window. */
  readonly window: string;
  readonly timeZone: string;
  readonly hasAlerts: boolean;
  readonly labels: string;
}

const CALENDAR = "calendar ";

export function windowOf(choice: string): { duration: string; calendar: boolean } {
  return { duration: choice.replace(CALENDAR, ""), calendar: choice.startsWith(CALENDAR) };
}

export function draftOf(slo: SloJson): SloDraft {
  const { requests, ratio, window } = slo;
  const thresholdNanos = Number(requests?.latencyThresholdNanos ?? 0);
  return {
    indicator: ratio ? "PromQL" : thresholdNanos > 0 ? "Latency" : "Availability",
    title: slo.title ?? "",
    service: slo.service ?? "",
    operation: requests?.operation ?? "",
    environment: slo.environment ?? "",
    thresholdMillis: String(thresholdNanos / MILLISECOND || 256),
    counts: ratio?.bad === undefined ? "good" : "bad",
    part: ratio?.good ?? ratio?.bad ?? "",
    total: ratio?.total ?? "",
    isSampled: ratio?.sampled ?? false,
    target: String(slo.targetPercent ?? 99.9),
    window: (window?.calendar ? CALENDAR : "") + durationOf(window),
    timeZone: window?.timeZone ?? "",
    hasAlerts: !slo.alertsPaused,
    labels: Object.entries(slo.labels ?? {})
      .map(([name, value]) => `${name}=${value}`)
      .join(", "),
  };
}

function numberOf(text: string): number {
  return Number(text.replace("%", "").replace(",", ".").trim() || NaN);
}

/** The input that is missing or invalid; undefined if the server can check the rest. */
export function missingOf(draft: SloDraft): string | undefined {
  const target = numberOf(draft.target);
  if (draft.indicator === "PromQL" && (draft.part.trim() === "" || draft.total.trim() === "")) {
    return "Enter both expressions.";
  }
  if (draft.indicator !== "PromQL" && draft.service === "") {
    return "Choose a service.";
  }
  // A comma could be a decimal or a thousands separator here.
  if (draft.indicator === "Latency" && !(Number(draft.thresholdMillis) >= 0.5)) {
    return "Enter a threshold of at least 0.5 ms.";
  }
  return target > 0 && target < 100 ? undefined : "Enter a target above 0 and below 100 %.";
}

export function defaultTitle({ indicator, service, operation }: SloDraft): string {
  const aspect = indicator === "PromQL" ? "SLO" : indicator.toLowerCase();
  return [service, indicator !== "PromQL" && operation, aspect].filter(Boolean).join(" ");
}

/**
 * @param before the saved SLO, whose fields stay as they are unless the form changes them
 * @param spanKind of the chosen requests; empty for server and consumer spans
 */
export function sloOf(draft: SloDraft, before: SloJson, spanKind: string): SloJson {
  const { requests: _requests, ratio: _ratio, ...stored } = before;
  const saved = draftOf(before);
  const window = windowOf(draft.window);
  const thresholdMillis = draft.indicator === "Latency" ? Number(draft.thresholdMillis) : 0;
  return {
    ...stored,
    title: draft.title.trim() || defaultTitle(draft),
    service: draft.service,
    environment: draft.environment.trim(),
    targetPercent: numberOf(draft.target),
    window: {
      ...(draft.window === saved.window && before.window),
      ...window,
      timeZone: window.calendar ? draft.timeZone.trim() : "",
    },
    alertsPaused: !draft.hasAlerts,
    // Imported label values can contain commas, which the text field cannot express.
    labels: draft.labels === saved.labels ? (before.labels ?? {}) : labelsOf(draft.labels),
    ...(draft.indicator === "PromQL"
      ? { ratio: { [draft.counts]: draft.part, total: draft.total, sampled: draft.isSampled } }
      : {
          requests: {
            operation: draft.operation,
            spanKind,
            latencyThresholdNanos: String(Math.round(thresholdMillis * MILLISECOND)),
          },
        }),
  };
}
