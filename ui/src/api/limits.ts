import { readListLimitsResponse, type LimitStatus } from "./generated/readers/usage";
import type { HttpClient } from "./http";

export type { LimitStatus };

/** The fullest first. */
export async function listLimits(http: HttpClient, signal?: AbortSignal) {
  return readListLimitsResponse(await http.call("AdminService/ListLimits", {}, signal));
}
