import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { getExpectation, type ExpectationRequest } from "../api/expectation";
import { useSession } from "../app/session";
import { MINUTE, unixNanos } from "../time/units";

const STEP = BigInt(MINUTE);

/**
 * What was usual for an operation or a service; null where nothing is learned. The server learns it again for each answer, so
 * that it is asked for whole minutes: not each time that a live page looks at the clock.
 */
export function useExpectation({
  service,
  operation,
  kind,
  range: { start, end },
}: ExpectationRequest) {
  const { http } = useSession();
  const range = {
    start: unixNanos((start / STEP) * STEP),
    end: unixNanos(((end + STEP - 1n) / STEP) * STEP),
  };
  return useQuery({
    queryKey: [
      "expectation",
      http.tenant,
      service,
      operation,
      kind,
      String(range.start),
      String(range.end),
    ],
    queryFn: ({ signal }) => getExpectation(http, { service, operation, kind, range }, signal),
    enabled: service !== "",
    placeholderData: keepPreviousData,
    structuralSharing: false,
  });
}
