import { readListServiceGroupsResponse } from "./generated/readers/group";
import { ApiError, type HttpClient } from "./http";

export type ServiceGroups = Awaited<ReturnType<typeof listServiceGroups>>;

/** The namespaces, the teams and the names of all services, regardless of the time range and the filter. */
export async function listServiceGroups(http: HttpClient, signal?: AbortSignal) {
  const { namespaces, teams } = readListServiceGroupsResponse(
    await http.call("ServiceGroupService/ListServiceGroups", {}, signal).catch((error: unknown) =>
      // During a rolling upgrade, the request can reach a server that lacks this RPC.
      error instanceof ApiError && error.isNotFound ? {} : Promise.reject(error),
    ),
  );
  return {
    namespaces: namespaces.filter(({ name }) => name !== ""),
    teams,
    services: namespaces.flatMap((one) => one.services),
  };
}
