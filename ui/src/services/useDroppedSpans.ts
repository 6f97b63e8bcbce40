import { useQuery } from "@tanstack/react-query";
import { readListDroppedSpansResponse } from "../api/generated/readers/dropped";
import { timeRangeJson } from "../api/traces";
import { BACKGROUND } from "../app/queries";
import { useSession } from "../app/session";

/** The spans that the SDKs of a service have lost in the range. The empty name selects all. */
export function useDroppedSpans(service: string) {
  const { http, range, listKey } = useSession();
  const { data } = useQuery({
    queryKey: ["dropped spans", service, ...listKey],
    queryFn: async ({ signal }) => {
      const request = { service, range: timeRangeJson(range) };
      const json = await http.call("DroppedSpanService/ListDroppedSpans", request, signal);
      return { service, found: readListDroppedSpansResponse(json).services };
    },
    meta: BACKGROUND,
    placeholderData: (previous) => (previous?.service === service ? previous : undefined),
  });
  return data?.found ?? [];
}
