import type { ResolvedRange } from "../time/range";
import {
  readGetIncidentResponse,
  readListIncidentsResponse,
  type FiredRule as FiredRuleMessage,
  type Incident as IncidentMessage,
  type IncidentFinding,
  type IncidentLabel,
} from "./generated/readers/detection";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";
import { enumJson, readText } from "./wire";

export type { IncidentFinding };
export type IncidentState = IncidentMessage["state"];
export type DetectedSignal = IncidentFinding["signal"];
export type IncidentVerdict = Exclude<IncidentLabel["verdict"], "unspecified">;

/** A rule whose alerts fired. */
export interface FiredRule extends FiredRuleMessage {
  readonly language: "promql" | "logql" | "traceql" | "clocks";
}

export interface Incident extends IncidentMessage {
  readonly rule: FiredRule | undefined;
  readonly label: (IncidentLabel & { readonly verdict: IncidentVerdict }) | undefined;
}

/** The newest first. Without a range, those that are open now, ranked by impact. */
export async function listIncidents(
  http: HttpClient,
  range: ResolvedRange | undefined,
  limit: number,
  signal?: AbortSignal,
  service?: string,
) {
  const request = {
    ...(range ? { range: timeRangeJson(range) } : { open: true, byImpact: true }),
    limit,
    service,
  };
  const list = readListIncidentsResponse(
    await http.call("DetectionService/ListIncidents", request, signal),
  );
  return { ...list, incidents: list.incidents.map(forDisplay) };
}

export async function getIncident(
  http: HttpClient,
  id: string,
  signal?: AbortSignal,
): Promise<Incident> {
  const response = await http.call("DetectionService/GetIncident", { id }, signal);
  return forDisplay(readGetIncidentResponse(response).incident);
}

/**
 * Records feedback on an incident.
 *
 * @param verdict undefined removes the feedback
 * @returns how anomaly detection changes as a result; empty if it does not
 */
export async function labelIncident(
  http: HttpClient,
  id: string,
  verdict: IncidentVerdict | undefined,
  reason: string,
): Promise<string> {
  const request = { id, verdict: enumJson("VERDICT_", verdict ?? "unspecified"), reason };
  return readText((await http.call("DetectionService/LabelIncident", request)).effect);
}

/** Records that the user is working on an incident, or withdraws that. */
export async function acknowledgeIncident(
  http: HttpClient,
  id: string,
  withdraw: boolean,
): Promise<void> {
  await http.call("DetectionService/AcknowledgeIncident", { id, withdraw });
}

/** Adapts an incident for display. */
function forDisplay({ rule, label, ...incident }: IncidentMessage): Incident {
  const language =
    (["logql", "traceql", "clocks"] as const).find((one) => one === rule?.language) ?? "promql";
  return {
    ...incident,
    // The alerts of one SLO have the burn rates of different windows, which its page explains.
    title: incident.title.replace(/ at [\d.]+ times the sustainable rate$/, ""),
    severity: incident.severity || (rule?.labels.severity ?? ""),
    rule: rule && { ...rule, language },
    label:
      label && label.verdict !== "unspecified" ? { ...label, verdict: label.verdict } : undefined,
  };
}
