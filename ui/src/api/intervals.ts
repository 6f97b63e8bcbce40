import type { ConfidenceIntervals } from "./generated/readers/common";

/*
 * The server gives each estimated value a confidence interval, but pages also show sums and shares
 * of those values. They are derived from margins: half the widths of the intervals. The margins of
 * independent values add like the sides of a right triangle.
 *
 * For example, the steps 1,000 ± 300 and 2,000 ± 400 have the sum 3,000 ± 500.
 */

/** A 95 % confidence interval. Both bounds equal an exact value; an unknown bound is infinite. */
export type Interval = readonly [lower: number, upper: number];

export function intervalAt(
  all: ConfidenceIntervals | undefined,
  index: number,
): Interval | undefined {
  return all && index < all.lower.length ? [all.lower[index], all.upper[index]] : undefined;
}

/** For a summary of values, such as their mean: it is unbounded if any of them is, and otherwise has no known interval. */
export function summaryInterval(
  ...bounds: (ArrayLike<number> | undefined)[]
): Interval | undefined {
  const isUnbounded = bounds.some((all = []) => Array.from(all, Math.abs).includes(Infinity));
  return isUnbounded ? [-Infinity, Infinity] : undefined;
}

export function marginOf([lower, upper]: Interval = [0, 0]): number {
  return (upper - lower) / 2;
}

/**
 * The interval of a count; undefined without a margin. Like the server's, it reaches further up than
 * down if few items were sampled: 100 with a margin of 277 has the interval 17 to 571.
 */
export function countInterval(count: number, margin: number): Interval | undefined {
  const middle = Math.hypot(count, margin);
  return margin > 0 ? [middle - margin || 0, middle + margin] : undefined;
}

/** A count, and the failures among it. Exact ones have no margins. */
export interface Tally {
  readonly count: number;
  readonly errors: number;
  readonly margin?: number;
  readonly errorMargin?: number;
}

/** The interval of the share of failures, by the delta method. */
export function failureInterval({
  count,
  errors,
  margin = 0,
  errorMargin = 0,
}: Tally): Interval | undefined {
  const share = errors / count;
  const ofShare = Math.sqrt((1 - 2 * share) * errorMargin ** 2 + (share * margin) ** 2) / count;
  const interval = countInterval(share, ofShare);
  return interval && [interval[0], Math.min(1, interval[1])];
}
