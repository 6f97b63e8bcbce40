import type { HttpClient } from "./http";

export type { ModelScore, ServiceHealth } from "./generated/readers/detection";
import {
  readGetDetectionHealthResponse,
  type GetDetectionHealthResponse as DetectionHealth,
} from "./generated/readers/detection";
export type { DetectionHealth };

/** Whether detection has no baselines and learns none, as with `detection.enabled=false`. */
export function isDisabled({ stopped, services }: DetectionHealth): boolean {
  return stopped !== "" && services.length === 0;
}

/** As {@link isDisabled}, without loading the health of all services. */
export async function checkIsDisabled(http: HttpClient): Promise<boolean> {
  const json = await http.call("DetectionService/GetDetectionHealth", { onlyEnabled: true });
  return isDisabled(readGetDetectionHealthResponse(json));
}

export async function getDetectionHealth(
  http: HttpClient,
  signal?: AbortSignal,
): Promise<DetectionHealth> {
  return readGetDetectionHealthResponse(
    await http.call("DetectionService/GetDetectionHealth", {}, signal),
  );
}
