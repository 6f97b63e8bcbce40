import { useCoverage } from "../app/pageStatus";
import {
  formatBytes,
  formatCount,
  formatPercent,
  formatRate,
  formatRough,
  formatRounded,
  formatShort,
} from "../time/format";

/** Replaces a zero in a partial result, because the unread data may have any number. */
const UNKNOWN = "?";

/**
 * Formats the figures of a response, and marks them if it is partial. The coverage is that of the
 * nearest `BasedOn`, or else of the page. A complete response has the plain formats.
 *
 * For example, a scan that stopped early shows `≥ 12/s` for a rate, `48.0 ms*` for a percentile and
 * `?` for an error ratio of zero. It shows no change from the baseline, because a half-read range
 * would look like a drop of 50 %. An estimate shows `≈ 12/s`.
 */
export function useFigures() {
  const { isPartial, isTruncated, isEstimate } = useCoverage();
  const about = (text: string) => (isEstimate && text !== "" ? `≈\u202f${text}` : text);
  const ofRead = (text: string) => (isTruncated && text !== "" ? `${text}*` : about(text));
  const atLeast = (text: string) => (isTruncated ? `≥\u202f${text}` : about(text));
  const marked =
    <Rest extends number[]>(format: (value: number, ...rest: Rest) => string, mark = atLeast) =>
    (value: number, ...rest: Rest) => {
      const text = (one: number) => format(one, ...rest);
      return (isPartial || isEstimate) && value === 0
        ? UNKNOWN
        : mark(isEstimate ? formatRounded(value, 0, text) : text(value));
    };
  return {
    formatRate: marked(formatRate),
    formatCount: marked<[]>(formatCount),
    formatShort: marked<[]>(formatShort),
    formatBytes: marked<[]>(formatBytes),
    formatTotalTime: marked<[]>(formatRough),
    formatPercent: marked(formatPercent, ofRead),
    formatPercentile: marked<[]>(formatRough, ofRead),
    /** Marks any other text that describes only the data that was read. */
    ofRead,
    /** Omits a comparison with the baseline. */
    ifComplete: (change: string) => (isPartial ? "" : change),
  };
}
