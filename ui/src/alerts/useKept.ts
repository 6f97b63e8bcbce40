import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getKept, listKept, type AlertKind } from "../api/alerting";
import { useSession } from "../app/session";

/** The rules, receivers or silences that people have made. */
export function useKept<K extends AlertKind>(kind: K) {
  const { http } = useSession();
  return useQuery({
    queryKey: [kind, http.tenant],
    queryFn: ({ signal }) => listKept(http, kind, signal),
    staleTime: 0,
  });
}

/** Begins the `file` of a rule's group where the rule is a document. */
const DOCUMENT = "alert-rule/";

/** The document that a rule is, by the `file` of its group; never there for a rule of a file. */
export function useKeptRule(file: string) {
  const { http } = useSession();
  const name = file.startsWith(DOCUMENT) ? file.slice(DOCUMENT.length) : "";
  return useQuery({
    queryKey: ["alert-rule", http.tenant, name],
    queryFn: ({ signal }) => getKept(http, "alert-rule", name, signal),
    enabled: name !== "",
    staleTime: 0,
  });
}

/** Changes such a document; then everything that may depend on it is asked for anew. */
export function useChange<T>(change: (input: T) => Promise<unknown>) {
  const { http } = useSession();
  const queries = useQueryClient();
  return useMutation({
    mutationFn: change,
    onSettled: () =>
      Promise.all(
        ["alert-rule", "alert-receiver", "alert-silence", "rules", "incident", "incidents"].map(
          (kind) => queries.invalidateQueries({ queryKey: [kind, http.tenant] }),
        ),
      ),
  });
}
