import {
  readGetHostResponse,
  readListHostsResponse,
  type GetHostResponse,
  type Host,
} from "./generated/readers/host";
import type { ResolvedRange } from "../time/range";
import type { HttpClient } from "./http";
import type { TimeGrid } from "./queried";
import { timeRangeJson } from "./traces";

export type { Host };
export type HostName = Pick<Host, "name" | "pod" | "namespace" | "cluster" | "node">;

export interface HostDetails extends GetHostResponse {
  readonly grid: TimeGrid;
}

interface HostSelection {
  readonly pods: boolean;
  readonly contains: string;
  readonly orderBy: string;
  readonly limit: number;
  readonly withTrends?: boolean;
  readonly trendsLimit?: number;
}

export async function listHosts(
  http: HttpClient,
  range: ResolvedRange,
  selection: HostSelection,
  signal: AbortSignal,
) {
  const request = { ...selection, range: timeRangeJson(range) };
  return readListHostsResponse(await http.call("HostService/ListHosts", request, signal));
}

/** @param time the time of the usage values; by default, the end of the range */
export async function getHost(
  http: HttpClient,
  range: ResolvedRange,
  host: HostName,
  time: string | undefined,
  signal: AbortSignal,
): Promise<HostDetails> {
  const request = { ...host, timeUnixNano: time, range: timeRangeJson(range) };
  const details = readGetHostResponse(await http.call("HostService/GetHost", request, signal));
  const { start, stepNanos, series } = details;
  return { ...details, grid: { start, stepNanos, steps: series.at(0)?.values.length ?? 0 } };
}
