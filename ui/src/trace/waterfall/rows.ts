import type { LoadedTrace } from "../loadedTrace";
import { runStartingAt } from "../repeats";
import { upperBound } from "../sorted";
import type { RowMask } from "./filter";
import type { Folding } from "./folding";

/** The state that determines the visible rows. */
export interface RowChoice {
  readonly folding: Folding;
  /** Undefined where no filter is on. */
  readonly mask: RowMask | undefined;
  /** The row that is shown as if it were the root; -1 for the whole trace. */
  readonly root: number;
}

/** The rows on display, in order. Immutable. */
export class Rows {
  private constructor(
    private readonly trace: LoadedTrace,
    private readonly choice: RowChoice,
    private readonly order: Uint32Array,
    /** Runs of repeats that are one row, and how many spans they hold. */
    readonly runs: { readonly count: number; readonly spanCount: number },
  ) {}

  /** Costs a pass over the trace's rows, without those that are hidden together. */
  static of(trace: LoadedTrace, choice: RowChoice): Rows {
    const {
      structure: { subtreeSize },
      repeats,
      skeleton,
    } = trace;
    const { folding, mask, root } = choice;
    const end = root < 0 ? skeleton.rowCount : root + subtreeSize[root];
    const order = new Uint32Array(end - Math.max(0, root));
    const runs = { count: 0, spanCount: 0 };
    let count = 0;
    let run = 0;
    for (let row = Math.max(0, root); row < end;) {
      if (mask && !mask.isKept(row)) {
        row += subtreeSize[row];
        continue;
      }
      order[count++] = row;
      while (repeats.first[run] < row) {
        run++;
      }
      if (repeats.first[run] === row && isOneRow(trace, choice, run)) {
        runs.count++;
        runs.spanCount += repeats.end[run] - row;
        row = repeats.end[run];
      } else {
        row += folding.isCollapsed(row) ? subtreeSize[row] : 1;
      }
    }
    return new Rows(trace, choice, order.slice(0, count), runs);
  }

  get count(): number {
    return this.order.length;
  }

  /** The row at a place of the display. */
  rowAt(index: number): number {
    return this.order[index];
  }

  /** The place of a row; of the row before it that hides it where it is not on display. */
  indexOf(row: number): number {
    return Math.max(0, upperBound(this.order, row) - 1);
  }

  /** The place of the row that a row is folded into, or else of the nearest one above it; -1 where neither is on display. */
  holderOf(row: number): number {
    for (let at = row; at >= 0; at = this.trace.structure.parent[at]) {
      const index = this.indexOf(at);
      if (
        this.order.length > 0 &&
        this.order[index] <= at &&
        at < this.foldedEnd(this.order[index])
      ) {
        return index;
      }
    }
    return -1;
  }

  /** The row after those that are folded into one. */
  private foldedEnd(row: number): number {
    const {
      structure: { subtreeSize },
      repeats,
    } = this.trace;
    const run = this.runAt(row);
    return run >= 0
      ? repeats.end[run]
      : row + (this.choice.folding.isCollapsed(row) ? subtreeSize[row] : 1);
  }

  has(row: number): boolean {
    return this.order[this.indexOf(row)] === row;
  }

  /** The run that a visible row represents; -1 for a single span. */
  runAt(row: number): number {
    const run = runStartingAt(this.trace.repeats, row);
    return run >= 0 && isOneRow(this.trace, this.choice, run) ? run : -1;
  }
}

/** A run is one row unless it was spread out, begins with the root of the display, or has members that do not match the filter. */
function isOneRow(
  { repeats, structure }: LoadedTrace,
  { folding, mask, root }: RowChoice,
  run: number,
): boolean {
  const first = repeats.first[run];
  if (folding.isSpread(run) || first === root) {
    return false;
  }
  if (mask) {
    for (let row = first; row < repeats.end[run]; row += structure.subtreeSize[row]) {
      if (!mask.matches(row)) {
        return false;
      }
    }
  }
  return true;
}
