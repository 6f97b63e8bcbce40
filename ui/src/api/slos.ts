import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import type {
  GetSloResponseJson,
  SloAlertJson,
  SloJson,
  SloStatusJson,
} from "./generated/heliograph/v1/slo_pb";
import {
  readSloBurn,
  readSloFiring,
  readSloSpans,
  type SloBurn,
  type SloFiring,
  type SloSpans,
} from "./generated/readers/slo";
import { readTimeRange } from "./generated/readers/common";
import type { HttpClient } from "./http";
import { readStatistics, type Statistics } from "./statistics";
import { readText, readTime } from "./wire";

export type { SloJson };

const STATES = {
  STATE_UNSPECIFIED: "failed",
  STATE_MET: "met",
  STATE_BREACHED: "breached",
  STATE_NO_DATA: "no data",
  STATE_FAILED: "failed",
  STATE_SKIPPED: "pending",
} as const;

const BURNS = {
  BURN_UNSPECIFIED: "",
  BURN_BURNING: "burning",
  BURN_RECOVERING: "recovering",
} as const;

/** A burn rate condition. Rates are NaN without events, as are all ratios in this file. */
interface AlertStatus {
  readonly alert: SloAlertJson;
  readonly longBurnRate: number;
  readonly shortBurnRate: number;
  readonly isExceeded: boolean;
}

export interface SloStatus {
  readonly name: string;
  readonly slo: SloJson;
  readonly state: (typeof STATES)[keyof typeof STATES];
  /** Met, but with little budget left. */
  readonly isAtRisk: boolean;
  /** The counts may be wrong, for a reason in the notices. */
  readonly isUncertain: boolean;
  readonly burn: "" | "burning" | "recovering";
  readonly burnReason: string;
  readonly problem: string;
  readonly window: ResolvedRange;
  readonly timeZone: string;
  readonly totalCount: number;
  readonly badCount: number;
  readonly allowedBadCount: number;
  readonly sliPercent: number;
  /** A fraction; negative if the budget is overspent. */
  readonly budgetRemaining: number;
  /** In the last hour. */
  readonly burnRate: number;
  readonly alerts: readonly AlertStatus[];
  readonly firstEvent: UnixNanos;
  readonly notices: readonly string[];
}

export interface SloPoint {
  readonly time: UnixNanos;
  readonly budgetRemaining: number;
  readonly badCount: number;
  readonly burnRate: number;
}

export interface SloReport {
  readonly status: SloStatus;
  readonly range: ResolvedRange;
  readonly history: readonly SloPoint[];
  readonly burns: readonly SloBurn[];
  readonly firings: readonly SloFiring[];
  readonly spans: SloSpans | undefined;
  readonly burnRateQuery: string;
  readonly statistics: Statistics;
}

/** Without a start, the history covers the SLO's window. */
export interface HistoryRange {
  readonly start?: UnixNanos;
  readonly end: UnixNanos;
}

function readStatus(json: SloStatusJson = {}): SloStatus {
  return {
    name: readText(json.name),
    slo: json.slo ?? {},
    state: STATES[json.state ?? "STATE_UNSPECIFIED"] ?? "failed",
    isAtRisk: json.atRisk ?? false,
    isUncertain: json.uncertain ?? false,
    burn: BURNS[json.burn ?? "BURN_UNSPECIFIED"] ?? "",
    burnReason: readText(json.burnReason),
    problem: readText(json.problem),
    window: readTimeRange(json.window),
    timeZone: readText(json.timeZone),
    totalCount: Number(json.totalCount ?? 0),
    badCount: Number(json.badCount ?? 0),
    allowedBadCount: Number(json.allowedBadCount ?? 0),
    sliPercent: Number(json.sliPercent),
    budgetRemaining: Number(json.budgetRemaining),
    burnRate: Number(json.burnRate),
    alerts: (json.alerts ?? []).map((one) => ({
      alert: one.alert ?? {},
      longBurnRate: Number(one.longBurnRate),
      shortBurnRate: Number(one.shortBurnRate),
      isExceeded: one.exceeded ?? false,
    })),
    firstEvent: readTime(json.firstEventUnixNano),
    notices: json.notices ?? [],
  };
}

function readReport({ report = {}, statistics }: GetSloResponseJson): SloReport {
  const { spans } = report;
  return {
    status: readStatus(report.status),
    range: readTimeRange(report.range),
    history: (report.history ?? []).map((one) => ({
      time: readTime(one.timeUnixNano),
      budgetRemaining: Number(one.budgetRemaining),
      badCount: Number(one.badCount ?? 0),
      burnRate: Number(one.burnRate),
    })),
    burns: (report.burns ?? []).map(readSloBurn),
    firings: (report.firings ?? []).map(readSloFiring),
    spans: spans && readSloSpans(spans),
    burnRateQuery: readText(report.burnRateQuery),
    statistics: readStatistics(statistics),
  };
}

export async function listSlos(
  http: HttpClient,
  end: UnixNanos,
  signal?: AbortSignal,
): Promise<{ readonly slos: readonly SloStatus[]; readonly statistics: Statistics }> {
  const request = { endUnixNano: String(end) };
  const json = await http.call("SloService/ListSlos", request, signal);
  return {
    slos: (json.slos ?? []).map((one) => readStatus(one)),
    statistics: readStatistics(json.statistics),
  };
}

export async function getSlo(
  http: HttpClient,
  name: string,
  { start, end }: HistoryRange,
  signal?: AbortSignal,
): Promise<SloReport> {
  const range = { startUnixNano: String(start ?? 0), endUnixNano: String(end) };
  return readReport(await http.call("SloService/GetSlo", { name, range }, signal));
}

/** Evaluates an unsaved SLO over its current window. */
export async function previewSlo(
  http: HttpClient,
  slo: SloJson,
  signal?: AbortSignal,
): Promise<SloReport> {
  return readReport(await http.call("SloService/PreviewSlo", { slo }, signal));
}

const CHANGES = {
  CHANGE_UNSPECIFIED: "unchanged",
  CHANGE_CREATED: "new",
  CHANGE_REPLACED: "replaces the saved SLO",
  CHANGE_NONE: "unchanged",
} as const;

export interface SloImport {
  readonly slos: readonly {
    readonly name: string;
    readonly slo: SloJson;
    readonly change: string;
  }[];
  readonly errors: readonly string[];
  readonly notices: readonly string[];
}

/** Sends the files as bytes, so that the server detects their encoding. */
export async function importSlos(
  http: HttpClient,
  chosen: readonly File[],
  validateOnly: boolean,
  team: string,
): Promise<SloImport> {
  const files = await Promise.all(
    chosen.map(async (file) => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      const content = btoa(Array.from(bytes, (byte) => String.fromCodePoint(byte)).join(""));
      return { name: file.name, content };
    }),
  );
  const json = await http.call("SloService/ImportSlos", {
    files,
    validateOnly,
    ...(team && { team }),
  });
  return {
    slos: (json.slos ?? []).map((one) => ({
      name: readText(one.name),
      slo: one.slo ?? {},
      change: CHANGES[one.change ?? "CHANGE_UNSPECIFIED"],
    })),
    errors: json.errors ?? [],
    notices: json.notices ?? [],
  };
}
