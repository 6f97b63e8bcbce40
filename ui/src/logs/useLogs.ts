import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { ESTIMATED } from "../app/queries";
import { useSession } from "../app/session";
import { RecordLoader } from "./list/recordLoader";
import { Timeline } from "./list/timeline";
import type { ResolvedRange } from "../time/range";
import { keyOf, type LogSource, type NewestLogs } from "./source";

/** Enough buckets to navigate a long list; the plot merges adjacent ones. */
const BUCKETS = 900;

/** The server can refine an estimate only if the buckets divide the range. 400 divide whole milliseconds. */
const bucketsOf = ({ start, end }: ResolvedRange) =>
  [BUCKETS, 400].find((count) => (end - start) % BigInt(count) === 0n) ?? BUCKETS;

export interface SourceLogs extends NewestLogs {
  readonly source: LogSource;
}

/**
 * Loads a source. Counting the whole range can be slow, so the newest records have their own
 * request. The histogram's counts then give all other records a row in the list, and those are
 * loaded as they become visible.
 *
 * @param plotted the range of the histogram, which advances during a live tail
 */
export function useLogs(source: LogSource, plotted: ResolvedRange) {
  const {
    http: { tenant },
  } = useSession();
  const newest = useQuery({
    queryKey: ["newest logs", tenant, ...keyOf(source)],
    queryFn: async ({ signal }): Promise<SourceLogs> => ({
      source,
      ...(await source.newest(signal)),
    }),
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
    structuralSharing: false,
  });
  const histogram = useQuery({
    queryKey: ["log histogram", tenant, ...keyOf({ ...source, range: plotted })],
    // Only the first response shows whether a LogQL query returns lines.
    enabled:
      source.language === "search" ||
      (newest.data !== undefined && newest.data.series === undefined && !newest.isPlaceholderData),
    queryFn: async ({ signal }) => ({
      key: keyOf({ ...source, range: plotted }).join(),
      ...(await source.histogram(plotted, bucketsOf(plotted), signal)),
    }),
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
    structuralSharing: false,
  });
  const loader = useMemo(
    () =>
      newest.data &&
      new RecordLoader(
        newest.data.source,
        Timeline.of(newest.data.source.range, newest.data.records, newest.data.isWhole),
      ),
    [newest.data],
  );
  useEffect(() => () => loader?.close(), [loader]);
  useEffect(() => {
    if (loader && histogram.data && keyOf(loader.source).join() === histogram.data.key) {
      loader.count(histogram.data.buckets);
    }
  }, [loader, histogram.data]);
  return { newest, histogram, loader };
}
