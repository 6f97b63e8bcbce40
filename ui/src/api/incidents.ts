import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import type {
  FiredRuleJson,
  GetIncidentResponseJson,
  IncidentFindingJson,
  IncidentJson,
  IncidentLabelJson,
  LabelIncidentResponseJson,
  ListIncidentsResponseJson,
} from "./generated/heliograph/v1/detection_pb";
import { ApiError, type HttpClient } from "./http";
import { readKind, type SpanKind } from "./red";
import { timeRangeJson } from "./traces";
import { readCount, readEnum, readText, readTime } from "./wire";

const SIGNALS = [
  "unspecified",
  "traffic",
  "errors",
  "duration",
  "tail_latency",
  "call_errors",
  "call_duration",
  "network_time",
  "instance_errors",
  "instance_duration",
  "error_pattern",
  "climb",
] as const;
/** The signal that is anomalous. */
export type DetectedSignal = (typeof SIGNALS)[number];

/** An anomaly in a part of a service. Values are a rate per second, a ratio, or seconds. */
export interface IncidentFinding {
  readonly service: string;
  readonly operation: string;
  /** The peer, instance, error pattern or resource; empty for an operation. */
  readonly subject: string;
  /** PromQL for the values; empty for the signals that have a baseline chart. */
  readonly query: string;
  /** For tail latency, the duration above which a call counts as slow. */
  readonly slowSeconds: number;
  readonly kind: SpanKind;
  readonly signal: DetectedSignal;
  readonly seen: number;
  readonly usualLow: number;
  readonly usualHigh: number;
  readonly callCount: number;
  readonly start: UnixNanos;
  /** 0 while the signal is anomalous. Afterwards, the values cover the whole anomaly. */
  readonly end: UnixNanos;
  /** Whether the current value is normal, although a recovery is not yet confirmed. */
  readonly isWithinBaseline: boolean;
  /** 0 where it is not known. */
  readonly smallestFound: number;
  /** The version that came shortly before; empty if it is the old one. */
  readonly version: string;
  readonly versionStart: UnixNanos;
}

/** A rule whose alerts fired. */
export interface FiredRule {
  readonly group: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly expression: string;
  readonly language: "promql" | "logql" | "traceql";
}

const VERDICTS = ["unspecified", "problem", "expected", "noise"] as const;
export type IncidentVerdict = Exclude<(typeof VERDICTS)[number], "unspecified">;

const SOURCES = ["UNSPECIFIED", "USER", "INJECTED", "PUBLIC", "RULE"];

/** Feedback on an incident. */
interface IncidentLabel {
  readonly verdict: IncidentVerdict;
  readonly reason: string;
  /** Whether a firing rule set the label, instead of a user. */
  readonly isFromRule: boolean;
  readonly principal: string;
  readonly time: UnixNanos;
}

export interface Incident {
  readonly id: string;
  /** A sentence. */
  readonly summary: string;
  readonly start: UnixNanos;
  readonly opened: UnixNanos;
  /** When the problem ended, which can be before the incident closes; 0 while it lasts. */
  readonly end: UnixNanos;
  /** The time of the values; 0 if unknown. */
  readonly updated: UnixNanos;
  /** 0 while it is open. */
  readonly closed: UnixNanos;
  /** The origin's first, and each service's worst first. */
  readonly findings: readonly IncidentFinding[];
  /** The index of the worst finding. */
  readonly worst: number;
  readonly severity: string;
  readonly rule: FiredRule | undefined;
  readonly label: IncidentLabel | undefined;
  /** Undefined until it is analysed. `readRootCause` parses it, in code that loads on demand. */
  readonly rootCause: IncidentJson["rootCause"];
  /** The root cause according to a user; empty if there is no such label. */
  readonly trueCause: string;
  /** The user who is working on it; empty if anonymous, undefined if it is not acknowledged. */
  readonly acknowledgedBy: string | undefined;
  /** The silence that suppresses its notifications; empty if none. */
  readonly silence: string;
}

export interface Incidents {
  /** The newest first. */
  readonly incidents: readonly Incident[];
  readonly total: number;
  readonly warnings: readonly string[];
  /** False if the server version does not support incidents. */
  readonly areKept: boolean;
}

const NONE: Incidents = { incidents: [], total: 0, warnings: [], areKept: false };

/** @param range undefined: those that are open now */
export async function listIncidents(
  http: HttpClient,
  range: ResolvedRange | undefined,
  limit: number,
  signal?: AbortSignal,
): Promise<Incidents> {
  const request = { ...(range ? { range: timeRangeJson(range) } : { open: true }), limit };
  try {
    const json = (await http.call(
      "DetectionService/ListIncidents",
      request,
      signal,
    )) as ListIncidentsResponseJson;
    return {
      incidents: (json.incidents ?? []).map(readIncident),
      total: readCount(json.total),
      warnings: json.warnings ?? [],
      areKept: true,
    };
  } catch (error) {
    if (error instanceof ApiError && error.isNotFound) {
      return NONE;
    }
    throw error;
  }
}

export interface IncidentEvent {
  readonly time: UnixNanos;
  readonly text: string;
  /** Empty for the server. */
  readonly principal: string;
}

export interface IncidentHistory {
  readonly incident: Incident;
  /** The oldest first. */
  readonly events: readonly IncidentEvent[];
}

export async function getIncident(
  http: HttpClient,
  id: string,
  signal?: AbortSignal,
): Promise<IncidentHistory> {
  const json = (await http.call(
    "DetectionService/GetIncident",
    { id },
    signal,
  )) as GetIncidentResponseJson;
  return {
    incident: readIncident(json.incident ?? {}),
    events: (json.events ?? []).map((one) => ({
      time: readTime(one.timeUnixNano),
      text: readText(one.text),
      principal: readText(one.principal),
    })),
  };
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
  const request = { id, verdict: `VERDICT_${(verdict ?? "unspecified").toUpperCase()}`, reason };
  return readText(
    ((await http.call("DetectionService/LabelIncident", request)) as LabelIncidentResponseJson)
      .effect,
  );
}

/** Records that the user is working on an incident, or withdraws that. */
export async function acknowledgeIncident(
  http: HttpClient,
  id: string,
  withdraw: boolean,
): Promise<void> {
  await http.call("DetectionService/AcknowledgeIncident", { id, withdraw });
}

function readIncident(json: IncidentJson): Incident {
  return {
    id: readText(json.id),
    summary: readText(json.summary),
    start: readTime(json.startUnixNano),
    opened: readTime(json.openedUnixNano),
    end: readTime(json.endUnixNano) || readTime(json.closedUnixNano),
    updated: readTime(json.updatedUnixNano),
    closed: readTime(json.closedUnixNano),
    findings: (json.findings ?? []).map(readFinding),
    worst: readCount(json.worstFinding),
    severity: readText(json.severity ?? json.rule?.labels?.severity),
    rule: json.rule && readRule(json.rule),
    label: readLabel(json.label),
    rootCause: json.rootCause,
    trueCause: readText(json.rootCauseLabel?.service),
    acknowledgedBy: json.acknowledgement && readText(json.acknowledgement.principal),
    silence: readText(json.silence),
  };
}

function readFinding(json: IncidentFindingJson): IncidentFinding {
  return {
    service: readText(json.service),
    operation: readText(json.operation),
    subject: readText(json.subject),
    query: readText(json.query),
    slowSeconds: Number(json.slowSeconds ?? 0),
    kind: readKind(json.kind),
    signal:
      SIGNALS[
        readEnum(
          json.signal,
          SIGNALS.map((one) => one.toUpperCase()),
          "DETECTED_SIGNAL_",
        )
      ] ?? "unspecified",
    seen: Number(json.seen ?? 0),
    usualLow: Number(json.usualLow ?? 0),
    usualHigh: Number(json.usualHigh ?? 0),
    callCount: readCount(json.callCount),
    start: readTime(json.startUnixNano),
    end: readTime(json.endUnixNano),
    isWithinBaseline: json.withinBaseline ?? false,
    smallestFound: Number(json.smallestFound ?? 0),
    version: readText(json.version),
    versionStart: readTime(json.versionStartUnixNano),
  };
}

function readRule(json: FiredRuleJson): FiredRule {
  const language =
    json.language === "logql" || json.language === "traceql" ? json.language : "promql";
  return {
    group: readText(json.group),
    name: readText(json.name),
    labels: json.labels ?? {},
    annotations: json.annotations ?? {},
    expression: readText(json.expression),
    language,
  };
}

function readLabel(json: IncidentLabelJson | undefined): IncidentLabel | undefined {
  const verdict =
    VERDICTS[
      readEnum(
        json?.verdict,
        VERDICTS.map((one) => one.toUpperCase()),
        "VERDICT_",
      )
    ] ?? "unspecified";
  return verdict === "unspecified"
    ? undefined
    : {
        verdict,
        reason: readText(json?.reason),
        isFromRule: readEnum(json?.source, SOURCES, "SOURCE_") === SOURCES.indexOf("RULE"),
        principal: readText(json?.principal),
        time: readTime(json?.timeUnixNano),
      };
}
