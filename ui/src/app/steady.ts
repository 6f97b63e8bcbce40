import { useMemo } from "react";

/** The share of an axis that is left free for the values of later rounds. */
const HEADROOM = 0.15;

/**
 * Keeps an axis or an order of rows in place while an estimate is refined. Each round changes the
 * values a little, which would move the axis, and swap close rows while the user reads them.
 *
 * For example, an estimate has the rows A = 102 and B = 100. A refinement has B = 101, A = 99 and the
 * new C = 104. They are shown as A, B, C until the user sorts them or runs another query.
 */
export class Steady {
  private readonly places = new Map<string, number>();
  private low = Infinity;
  private high = -Infinity;
  readonly isActive: boolean;

  /** @param subject empty for a result that was never an estimate, for which nothing is kept */
  constructor(subject: string) {
    this.isActive = subject !== "";
  }

  /** Returns the rows in their earlier order, followed by new ones. */
  order<Row>(sorted: readonly Row[], keyOf: (row: Row) => string): readonly Row[] {
    if (!this.isActive) {
      return sorted;
    }
    return sorted
      .map((row) => {
        const key = keyOf(row);
        const place = this.places.get(key) ?? this.places.size;
        this.places.set(key, place);
        return { row, place };
      })
      .sort((a, b) => a.place - b.place)
      .map(({ row }) => row);
  }

  /** Returns the earlier bounds of an axis, extended only if the values no longer fit. */
  axis(low: number, high: number): [low: number, high: number] {
    if (!this.isActive) {
      return [low, high];
    }
    const room = HEADROOM * (high - low);
    this.low = low < this.low ? Math.max(low < 0 ? -Infinity : 0, low - room) : this.low;
    this.high = high > this.high ? high + room : this.high;
    return [this.low, this.high];
  }
}

/** @param view the user's choices, such as the sorted column, whose change releases the kept state */
export function useSteady(origin: string, ...view: unknown[]): Steady {
  const subject = origin && origin + JSON.stringify(view);
  return useMemo(() => new Steady(subject), [subject]);
}
