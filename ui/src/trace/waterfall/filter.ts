import type { LoadedTrace } from "../loadedTrace";
import { FLAG_ERROR, FLAG_PLACEHOLDER } from "../skeleton";

/** A span filter; a span must match all conditions. */
export interface SpanFilter {
  readonly errors: boolean;
  readonly criticalPath: boolean;
  /** At least one percent of the trace. */
  readonly long: boolean;
  /** Names of the services that are hidden, sorted. */
  readonly hidden: readonly string[];
}

export const NO_FILTER: SpanFilter = {
  errors: false,
  criticalPath: false,
  long: false,
  hidden: [],
};
const LONG_SHARE = 0.01;

/** The rows that pass a filter. Ancestors of matching spans are kept for context. Immutable. */
export interface RowMask {
  readonly matchCount: number;
  matches(row: number): boolean;
  /** Also true for a row above a match. */
  isKept(row: number): boolean;
}

const ABOVE = 1;
const MATCH = 2;

export function isFiltering(filter: SpanFilter): boolean {
  return selectsSpans(filter) || filter.hidden.length > 0;
}

/** Whether the filter selects spans, as opposed to only hiding services. */
export function selectsSpans({ errors, criticalPath, long }: SpanFilter): boolean {
  return errors || criticalPath || long;
}

export function maskOf(trace: LoadedTrace, filter: SpanFilter): RowMask | undefined {
  return isFiltering(filter) ? new Mask(trace, filter) : undefined;
}

class Mask implements RowMask {
  readonly matchCount: number;
  private readonly kept: Uint8Array;

  constructor({ skeleton, structure, path }: LoadedTrace, filter: SpanFilter) {
    const { columns, rowCount } = skeleton;
    this.kept = new Uint8Array(rowCount).fill(MATCH);
    if (filter.criticalPath) {
      this.kept.fill(0);
      path.rows.forEach((row) => (this.kept[row] = MATCH));
    }
    const hidden = Uint8Array.from(skeleton.services, (service) =>
      filter.hidden.includes(service) ? 1 : 0,
    );
    const least = filter.long ? skeleton.duration * LONG_SHARE : 0;
    let matchCount = 0;
    // Iterate in reverse, so that children are processed before their parent.
    for (let row = rowCount - 1; row >= 0; row--) {
      const flags = columns.flags[row];
      const unwanted =
        flags & FLAG_PLACEHOLDER ||
        (filter.errors && !(flags & FLAG_ERROR)) ||
        columns.duration[row] < least ||
        hidden[columns.service[row]];
      if (unwanted) {
        this.kept[row] &= ~MATCH;
      }
      matchCount += this.kept[row] & MATCH ? 1 : 0;
      if (this.kept[row] !== 0 && structure.parent[row] >= 0) {
        this.kept[structure.parent[row]] |= ABOVE;
      }
    }
    this.matchCount = matchCount;
  }

  matches(row: number): boolean {
    return (this.kept[row] & MATCH) !== 0;
  }

  isKept(row: number): boolean {
    return this.kept[row] !== 0;
  }
}
