import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { listAttributeKeys, type KnownKey } from "../api/traces";
import { COMPLETIONS } from "../app/queries";
import { useSession } from "../app/session";

/** The attribute keys of the spans in the time range; empty until they are loaded. */
export function useAttributeKeys(enabled = true): readonly KnownKey[] {
  const { http, range, key } = useSession();
  const keys = useQuery({
    queryKey: ["attribute keys", ...key],
    queryFn: ({ signal }) => listAttributeKeys(http, range, signal),
    enabled,
    placeholderData: keepPreviousData,
    meta: COMPLETIONS,
  });
  return keys.data ?? [];
}
