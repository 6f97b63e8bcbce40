import type { DetectedSignal, IncidentFinding } from "../api/incidents";
import { plainText } from "../controls/plainText";
import { conditionText } from "../query/edit";
import { quoteIfNeeded } from "../query/syntax";
import { formatQuantity } from "../series/quantity";

export const SIGNAL_NAMES: Readonly<Record<DetectedSignal, string>> = {
  unspecified: "Change",
  traffic: "Traffic",
  errors: "Errors",
  duration: "Typical latency",
  tail_latency: "Slow calls",
  call_errors: "Failed calls",
  call_duration: "Latency of calls",
  network_time: "Network time",
  instance_errors: "Instance errors",
  instance_duration: "Instance latency",
  error_pattern: "Error pattern",
  climb: "Use of the limit",
  replicas: "Available pods",
};

/** The chart unit of each signal. */
export const SIGNAL_UNITS: Readonly<Record<DetectedSignal, string>> = {
  unspecified: "",
  traffic: "1/s",
  errors: "ratio",
  duration: "s",
  tail_latency: "ratio",
  call_errors: "ratio",
  call_duration: "s",
  network_time: "s",
  instance_errors: "ratio",
  instance_duration: "s",
  error_pattern: "1/s",
  climb: "ratio",
  replicas: "ratio",
};

/** The operation, or the other part of the service, that a finding is about. */
export function partOf({ operation, subject }: IncidentFinding): string {
  return operation || subject;
}

/** The signal's name in lower case, with the bound of a slow call. */
export function signalText({
  signal,
  slowSeconds,
}: Pick<IncidentFinding, "signal" | "slowSeconds">): string {
  return signal === "tail_latency"
    ? `calls above ${formatQuantity(slowSeconds, "s")}`
    : SIGNAL_NAMES[signal].toLowerCase();
}

/** `0.3 to 0.9 %`, with the unit once where both ends have the same. */
export function baselineText({
  signal,
  usualLow,
  usualHigh,
}: Pick<IncidentFinding, "signal" | "usualLow" | "usualHigh">): string {
  const [low, high] = [usualLow, usualHigh].map((one) =>
    formatQuantity(one, SIGNAL_UNITS[signal], 2),
  );
  if (usualLow < usualHigh / 10) {
    return `up to ${high}`;
  }
  const unit = (text: string) => text.replace(/^[\d.,]+ ?/, "");
  return low === high
    ? `about ${low}`
    : `${unit(low) === unit(high) ? low.slice(0, low.length - unit(low).length).trim() : low} to ${high}`;
}

/** Whether the signal is outside its baseline now. */
export function isAnomalous({ end, withinBaseline }: IncidentFinding): boolean {
  return end === 0n && !withinBaseline;
}

/** The search for a finding's spans; only failed spans for an error finding. */
export function findingQuery({
  service,
  operation,
  signal,
}: Pick<IncidentFinding, "service" | "operation" | "signal">): string {
  const conditions = [`service:${quoteIfNeeded(service)}`];
  if (operation !== "") {
    conditions.push(conditionText("name", operation, false));
  }
  if (signal === "errors") {
    conditions.push("status:error");
  }
  return conditions.join(" ");
}

export function acknowledgedText(principal: string): string {
  return principal === "" ? "acknowledged" : `acknowledged by ${plainText(principal)}`;
}
