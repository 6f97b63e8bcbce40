import type { Coverage } from "../api/changes";
import type { Comparison } from "../app/search";
import { formatClock, formatStep } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { unixNanos } from "../time/units";
import { errorShare, type Figures } from "./durations";

const DAY = 86_400_000_000_000n;

/** The baseline period: immediately before the range, or the same time a day or a week earlier. */
export function baselineOf(
  { start, end }: ResolvedRange,
  comparison: Comparison | undefined,
): ResolvedRange {
  const back = comparison === "day" ? DAY : comparison === "week" ? 7n * DAY : end - start;
  return { start: unixNanos(start - back), end: unixNanos(end - back) };
}

/**
 * The display name of the baseline period.
 *
 * @param found the server's choice and its coverage; undefined while loading
 */
export function baselineName(
  { start, end }: ResolvedRange,
  comparison: Comparison | undefined,
  found?: { readonly baseline: ResolvedRange; readonly coverage: Coverage },
): string {
  const note = found?.coverage.isComplete === false ? " (incomplete data)" : "";
  if (comparison !== undefined) {
    return `${comparison === "day" ? "yesterday" : "last week"}${note}`;
  }
  return found === undefined || found.baseline.end === start
    ? `the previous ${formatStep(Number(end - start))}${note}`
    : `${formatClock(found.baseline.start)} to ${formatClock(found.baseline.end)}${note || " (last healthy period)"}`;
}

/** `unknown`: the baseline has too little data for a comparison. */
export type Verdict = "failing" | "slower" | "new" | "unknown" | "usual" | "better";

/** A service or operation compared with its baseline. */
export interface Compared {
  readonly now: Figures;
  readonly before: Figures;
  readonly verdict: Verdict;
  /** Such as `+96 %`; empty without a baseline. */
  readonly rateChange: string;
  readonly p99Change: string;
  /** The current p99 divided by the baseline's; 0 without a baseline. */
  readonly p99Ratio: number;
  /** Whether the p99 rose significantly, whatever the verdict. */
  readonly isSlower: boolean;
}

/** The minimum number of spans for a meaningful p99. */
const COUNT_MIN = 100;
/** A partial baseline also needs this fraction of the current spans. Otherwise it shows little more than the startup. */
const PARTIAL_SHARE = 0.2;
const SLOWER = 1.25;
/** Two to three standard errors of a percentile's logarithm, with one span above the percentile. */
const PERCENTILE_NOISE = 1.5;
/** As a fraction of all spans. */
const MORE_ERRORS = 0.002;
/** The z-score from which two error ratios differ. */
const SIGNIFICANT = 2;

/** Compares a service, or one of its operations, with the baseline. Rates are compared only if it has no gap. */
export function compare(
  service: string,
  now: Figures,
  before: Figures,
  coverage: Coverage,
): Compared {
  const isCovered = !coverage.incompleteServices.includes(service);
  const isComparable =
    before.count > 0 &&
    (isCovered || before.stored >= Math.max(COUNT_MIN, PARTIAL_SHARE * now.stored));
  const isNew = before.count === 0 && (isCovered || coverage.isComplete);
  return {
    now,
    before,
    verdict: hasMoreErrors(now, before)
      ? "failing"
      : isComparable
        ? durationVerdict(now, before)
        : isNew
          ? "new"
          : "unknown",
    rateChange: isCovered ? changeText(now.count, before.count) : "",
    p99Change: isComparable ? changeText(now.p99, before.p99) : "",
    p99Ratio: isComparable ? (now.p99 ?? 0) / (before.p99 || Infinity) : 0,
    isSlower: isComparable && isSlower(now, before),
  };
}

/** A two-proportion z-test on the stored spans, for an increase that is large enough to matter. */
function hasMoreErrors(now: Figures, before: Figures): boolean {
  const [share, earlier] = [errorShare(now), errorShare(before)];
  if (before.stored === 0 || Math.round(share * now.stored) < 2) {
    return false;
  }
  const pooled = (share * now.stored + earlier * before.stored) / (now.stored + before.stored);
  const deviation = Math.sqrt(pooled * (1 - pooled) * (1 / now.stored + 1 / before.stored));
  return share - earlier > Math.max(MORE_ERRORS, SIGNIFICANT * deviation) && share > 1.5 * earlier;
}

function durationVerdict(now: Figures, before: Figures): Verdict {
  if (now.stored < COUNT_MIN || before.stored < COUNT_MIN) {
    return "usual";
  }
  return isSlower(now, before)
    ? "slower"
    : isSlower(before, now) || hasMoreErrors(before, now)
      ? "better"
      : "usual";
}

/**
 * Whether the p99 rose by more than chance. Few spans determine the p99 of a small sample, so it
 * must then rise further, or together with the median.
 */
function isSlower(now: Figures, before: Figures): boolean {
  const factor = (key: "p50" | "p99") => (now[key] ?? 0) / Math.max(1, before[key] ?? 0);
  const least = (shareAbove: number) => {
    const noise = Math.sqrt((1 / now.stored + 1 / before.stored) / shareAbove);
    return Math.max(SLOWER, Math.exp(PERCENTILE_NOISE * noise));
  };
  return factor("p99") >= least(0.01) || (factor("p99") >= SLOWER && factor("p50") >= least(0.5));
}

/** `+96 %`, `−18 %`, `×12`; empty where there is nothing to compare with. */
export function changeText(now: number | undefined, before: number | undefined): string {
  if (now === undefined || before === undefined || before === 0) {
    return "";
  }
  const ratio = now / before;
  if (ratio >= 10) {
    return `×${ratio.toFixed(0)}`;
  }
  const percent = Math.round(100 * (ratio - 1));
  return percent === 0 ? "0 %" : `${percent > 0 ? "+" : "−"}${Math.abs(percent)} %`;
}
