import type { HttpClient } from "./http";

export type { ModelScore, ServiceHealth } from "./generated/readers/detection";
import {
  readGetDetectionHealthResponse,
  type GetDetectionHealthResponse as DetectionHealth,
} from "./generated/readers/detection";
export type { DetectionHealth };

export async function getDetectionHealth(
  http: HttpClient,
  signal?: AbortSignal,
): Promise<DetectionHealth> {
  return readGetDetectionHealthResponse(
    await http.call("DetectionService/GetDetectionHealth", {}, signal),
  );
}
