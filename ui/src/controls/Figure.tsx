import { covers } from "../api/completeness";
import { marginOf, type Interval } from "../api/intervals";
import { useCoverage } from "../app/pageStatus";
import { formatCount, formatRounded } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { AtLeast } from "./partial";

interface FigureProps {
  /** In an estimate, 0 without an interval and NaN mean that the sample had no matching item. */
  readonly value: number;
  readonly interval?: Interval | undefined;
  readonly format?: (value: number) => string;
  /** The time that the value is about, which may be in the exact part of an estimate. */
  readonly range?: ResolvedRange;
  /** False if missing data could also lower the value, as for a ratio or a percentile. */
  readonly isCount?: boolean;
  /** A `headline` has room for words. A `tooltip` shows the interval, because it cannot be hovered. */
  readonly place?: "cell" | "headline" | "tooltip";
  /** Follows the number, such as " traces". */
  readonly children?: React.ReactNode;
}

/** A number of a result that may be truncated or estimated: `1,234`, `≥ 1,234` or `≈ 1,200`. */
export function Figure({
  value,
  interval,
  format = formatCount,
  range,
  isCount = true,
  place = "cell",
  children,
}: FigureProps) {
  const coverage = useCoverage();
  const bound = isCount && coverage.isTruncated && <AtLeast inWords={place === "headline"} />;
  const isCovered = coverage.covered && range && covers(coverage, range.start, range.end);
  if (!coverage.isEstimate || isCovered || (interval && interval[0] === interval[1])) {
    return (
      <>
        {bound}
        {format(value)}
        {children}
      </>
    );
  }
  if (Number.isNaN(value) || (value === 0 && (isCount || !interval))) {
    return place === "cell" ? <span title="None in the sample">?</span> : <>none in the sample</>;
  }
  const [text, range95] = estimateTexts(value, interval, format);
  return (
    <span title={range95 ? `95 % confidence interval: ${range95}` : "Estimated from a sample"}>
      {bound}
      {text}
      {children}
      {place === "tooltip" && range95 && <small className="text3"> ({range95})</small>}
    </span>
  );
}

/** The texts of an estimate and of its interval, if it has one. */
function estimateTexts(
  value: number,
  interval: Interval | undefined,
  format: (value: number) => string,
): string[] {
  const text = (one: number) => formatRounded(one, marginOf(interval), format);
  const estimate = `≈\u202f${text(value)}`;
  if (!interval || interval.every(Number.isFinite)) {
    return [estimate, interval?.map(text).join(" to ") ?? ""];
  }
  const bound = interval.find(Number.isFinite);
  const words = bound === interval[0] ? "at least" : "at most";
  // The extreme of a sample is a stored value, and bounds that of all items.
  return bound === value
    ? [`${words} ${format(value)}`]
    : [`${estimate} (rough)`, bound === undefined ? "" : `${words} ${text(bound)}`];
}
