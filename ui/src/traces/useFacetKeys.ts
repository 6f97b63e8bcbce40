import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { listAttributeKeys } from "../api/traces";
import { ESTIMATED } from "../app/queries";
import { useSession } from "../app/session";
import { SCANNED_SERVICES_MAX, useServiceGroups } from "../app/useServiceGroups";
import type { ResolvedRange } from "../time/range";
import { unixNanos } from "../time/units";

const PARTS = 16n;

/**
 * The attributes that can be facets. A large fleet has thousands, and only the common ones are shown at first. The
 * end of the range has those, so the rest is read only for a search.
 */
export function useFacetKeys(range: ResolvedRange, isSearching: boolean) {
  const { http, key } = useSession();
  const groups = useServiceGroups();
  const readsEnd = !isSearching && (groups.data?.services.length ?? 0) > SCANNED_SERVICES_MAX;
  return useQuery({
    queryKey: [readsEnd ? "common attribute keys" : "attribute keys", ...key],
    queryFn: async ({ signal }) => {
      const start = unixNanos(range.end - (range.end - range.start) / PARTS);
      const common = readsEnd ? await listAttributeKeys(http, { ...range, start }, signal) : [];
      return common.length > 0 ? common : listAttributeKeys(http, range, signal);
    },
    enabled: !groups.isPending,
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
}
