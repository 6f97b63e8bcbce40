import type { Incident } from "../api/incidents";
import { isCalm } from "./findingText";

/** The title of the SLO that an incident's rule belongs to; undefined for other incidents. */
export function sloTitle({ rule }: Incident): string | undefined {
  return rule?.labels.slo === undefined ? undefined : /^SLO: (.*)/s.exec(rule.name)?.[1];
}

function urgency(incident: Incident): number {
  if (incident.end > 0n || incident.silence !== "" || isCalm(incident)) {
    return 0;
  }
  return incident.severity === "critical" ? 2 : 1;
}

/**
 * Sorts open incidents by urgency, and separates the SLO alerts. An SLO has a rule per severity, of
 * which only the most urgent alert is kept.
 */
export function bannerOrder(incidents: readonly Incident[]): {
  readonly others: readonly Incident[];
  readonly slos: readonly Incident[];
} {
  const sorted = incidents.toSorted((one, other) => urgency(other) - urgency(one));
  const slos = sorted.filter((one) => sloTitle(one) !== undefined);
  return {
    others: sorted.filter((one) => sloTitle(one) === undefined),
    slos: slos.filter(
      (one) => slos.find(({ rule }) => rule?.labels.slo === one.rule?.labels.slo) === one,
    ),
  };
}
