import { coverageOf } from "../api/completeness";
import type { Statistics } from "../api/statistics";
import { usePageStatus } from "../app/pageStatus";
import { formatBytes, formatCount, formatRough } from "../time/format";
import { accuracyText } from "./Accuracy";
import { plainText } from "./plainText";

export interface StatusDetailsProps {
  /** The largest relative error of the page's percentiles. */
  readonly percentileError?: number | undefined;
  /** The page's own caveats, one paragraph each. */
  readonly notes?: React.ReactNode;
  /** Replaces the cost of the page's queries. */
  readonly cost?: string | false | undefined;
}

/** The caveats and the cost of all results of a page. */
export default function StatusDetails({ percentileError, notes, cost }: StatusDetailsProps) {
  const { statistics, failures, isCancelled, isLoading } = usePageStatus();
  const { isTruncated, isEstimate } = coverageOf(statistics);
  const isComplete = !isTruncated && !isEstimate && !isCancelled && failures.length === 0;
  const spent = cost || costText(statistics);
  const paragraphs = [
    isComplete && !isLoading && statistics.length > 0 && "All queries read all their data.",
    ...failures.map((one) => `A request failed: ${one}`),
    isCancelled && "A query was cancelled before it had a result.",
    isTruncated &&
      "Some data was not read. Counts are lower bounds (≥), and ratios and percentiles (*) describe only the data that was read.",
    isEstimate && "Figures with ≈ are estimated from a sample.",
    statistics.some((one) => one.sampling === "weighted") &&
      "A sampled span counts for all that it represents, and a batch for its messages. Lists and facets count stored spans.",
    percentileError !== undefined && `${accuracyText(percentileError, isEstimate)}.`,
  ].filter((one) => typeof one === "string");
  return (
    <>
      {paragraphs.map((one) => (
        <p key={one}>{plainText(one)}</p>
      ))}
      {notes}
      {spent !== "" && <p className="text3">Query time: {spent}</p>}
    </>
  );
}

/** The cost of some queries that ran in parallel; empty if they report none. */
export function costText(statistics: readonly Statistics[]): string {
  const most = (of: (one: Statistics) => number) => Math.max(0, ...statistics.map(of));
  const sum = (of: (one: Statistics) => number) =>
    statistics.reduce((all, one) => all + of(one), 0);
  const [elapsedNanos, partitions] = [
    most((one) => one.elapsedNanos),
    most((one) => one.partitions),
  ];
  return partitions > 0
    ? `${formatRough(elapsedNanos)}, partitions: ${formatCount(partitions)}, pages: ${formatCount(sum((one) => one.pagesDecoded))}, decoded: ${formatBytes(sum((one) => one.bytesDecoded))}`
    : elapsedNanos > 0
      ? formatRough(elapsedNanos)
      : "";
}
