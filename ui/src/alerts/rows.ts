import type { Rule } from "../api/prometheus";

const SERVICE_LABELS = ["service", "service_name", "job"] as const;

function serviceOf(labels: Readonly<Record<string, string>>): string {
  const name = SERVICE_LABELS.find((one) => labels[one]);
  return name === undefined ? "" : labels[name];
}

/** The services named in the labels of a rule or its alerts. */
export function servicesOfRule({ labels, alerts }: Rule): readonly string[] {
  return [...new Set([serviceOf(labels), ...alerts.map((one) => serviceOf(one.labels))])].filter(
    (one) => one !== "",
  );
}
