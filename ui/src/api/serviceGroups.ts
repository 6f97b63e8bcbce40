import { readListServiceGroupsResponse } from "./generated/readers/group";
import type { HttpClient } from "./http";

export type ServiceGroups = Awaited<ReturnType<typeof listServiceGroups>>;

/** The namespaces, the teams and the names of all services, regardless of the time range and the filter. */
export async function listServiceGroups(http: HttpClient, signal?: AbortSignal) {
  const { namespaces, teams } = readListServiceGroupsResponse(
    await http.call("ServiceGroupService/ListServiceGroups", {}, signal),
  );
  return {
    namespaces: namespaces.filter(({ name }) => name !== ""),
    teams,
    services: namespaces.flatMap((one) => one.services),
  };
}
