import { keepPreviousData, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getErrorGroup, listErrorGroups, type ErrorSelection } from "../api/errorGroups";
import type { HttpClient } from "../api/http";
import type { ErrorsSearch } from "../app/search";
import { useSession } from "../app/session";

const KEY = "error groups";
const CHART_STEPS = 90;

export function useErrorGroups(search: ErrorsSearch, limit: number) {
  const { http, range, key } = useSession();
  const sinceDeploy = search.new === "deploy";
  const selection: ErrorSelection = {
    text: search.q,
    service: search.service,
    status: search.status,
    sinceDeploy,
    version: sinceDeploy ? search.version : undefined,
    onlyNew: search.new === "range",
  };
  return useQuery({
    queryKey: [KEY, selection, limit, ...key],
    queryFn: ({ signal }) => listErrorGroups(http, range, { ...selection, limit }, signal),
    placeholderData: keepPreviousData,
  });
}

export function useErrorGroup(id: string) {
  const { http, range, key } = useSession();
  return useQuery({
    queryKey: [KEY, id, ...key],
    queryFn: ({ signal }) => getErrorGroup(http, id, range, CHART_STEPS, signal),
    placeholderData: (before) =>
      before?.group.id === id || before?.group.memberIds.includes(id) ? before : undefined,
  });
}

/** A change of a status, a merge or a setting, after which the groups are reloaded. */
export function useErrorChange<T>(change: (http: HttpClient, value: T) => Promise<void>) {
  const { http } = useSession();
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (value: T) => change(http, value),
    onSuccess: () => queries.invalidateQueries({ queryKey: [KEY] }),
  });
}
