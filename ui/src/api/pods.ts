import type { UnixNanos } from "../time/units";
import { readListPodsResponse } from "./generated/readers/pod";
import type { HttpClient } from "./http";

export type {
  KubernetesCondition,
  KubernetesEvent,
  ListPodsResponse as ServicePodList,
  Pod,
} from "./generated/readers/pod";

/** A service's Kubernetes workloads and pods at one time, with their recent events. */
export async function listPods(
  http: HttpClient,
  service: string,
  time: UnixNanos,
  signal: AbortSignal,
) {
  const request = { service, endUnixNano: String(time) };
  return readListPodsResponse(await http.call("PodService/ListPods", request, signal));
}
