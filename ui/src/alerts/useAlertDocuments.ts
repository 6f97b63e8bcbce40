import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getAlertDocument, listAlertDocuments, type AlertKind } from "../api/alerting";
import { ApiError } from "../api/http";
import { useSession } from "../app/session";

/** The rules, receivers or silences that users have created. */
export function useAlertDocuments<K extends AlertKind>(kind: K) {
  const { http } = useSession();
  return useQuery({
    queryKey: [kind, http.tenant],
    queryFn: ({ signal }) => listAlertDocuments(http, kind, signal),
    staleTime: 0,
  });
}

/** The prefix of a rule group's `file` if the rule is stored as a document. */
const DOCUMENT = "alert-rule/";

/** A rule's document, found by its group's `file`. Disabled for rules from rule files. */
export function useRuleDocument(file: string) {
  const { http } = useSession();
  const name = file.startsWith(DOCUMENT) ? file.slice(DOCUMENT.length) : "";
  return useQuery({
    queryKey: ["alert-rule", http.tenant, name],
    queryFn: ({ signal }) =>
      getAlertDocument(http, "alert-rule", name, signal).catch((error: unknown) =>
        // A team can see a rule that gives it alerts, but not its document.
        error instanceof ApiError && error.isNotFound ? null : Promise.reject(error),
      ),
    enabled: name !== "",
    staleTime: 0,
  });
}

/** Updates such a document or an incident, then invalidates all queries that may depend on it. */
export function useChange<T, Result = unknown>(change: (input: T) => Promise<Result>) {
  const { http } = useSession();
  const queries = useQueryClient();
  return useMutation({
    mutationFn: change,
    onSettled: () =>
      Promise.all(
        [
          "alert-rule",
          "alert-receiver",
          "alert-silence",
          "slo",
          "rules",
          "incident",
          "incidents",
        ].map((kind) => queries.invalidateQueries({ queryKey: [kind, http.tenant] })),
      ),
  });
}
