import { COLLAPSED, SPREAD } from "../firstFolds";
import type { LoadedTrace } from "../loadedTrace";
import { runsAround } from "../repeats";

/**
 * A user's fold action: expand or collapse a row (`toggle`) or its whole subtree (`open`, `collapse`), or expand a run of
 * repeats, identified by its first row (`run`). Row -1 means the whole trace.
 */
export interface FoldStep {
  readonly row: number;
  readonly does: "toggle" | "run" | "open" | "collapse";
}

/** Errors are initially revealed only if there are few; many would expand everything. */
const ERRORS_AT_FIRST = 5;

/**
 * The collapsed rows and collapsed runs of repeats. Keeps the steps from the initial state, so that a URL can encode
 * them. Immutable.
 */
export class Folding {
  private constructor(
    private readonly trace: Pick<LoadedTrace, "structure" | "repeats">,
    private readonly states: Uint8Array,
    readonly steps: readonly FoldStep[],
  ) {}

  /**
   * The initial state. A small trace is fully expanded; in a large one, only long or failed spans are. Repeats form one
   * row.
   */
  static first(trace: LoadedTrace): Folding {
    const first = new Folding(trace, trace.firstFolds, []);
    const { errorRows } = trace.structure;
    const shown =
      errorRows.length > ERRORS_AT_FIRST
        ? first
        : errorRows.reduce<Folding>((folding, row) => folding.reveal(row), first);
    return new Folding(trace, shown.states, []);
  }

  /** Everything open; repeats are one row. */
  static open(trace: LoadedTrace): Folding {
    return new Folding(trace, new Uint8Array(trace.skeleton.rowCount), []);
  }

  isCollapsed(row: number): boolean {
    return (this.states[row] & COLLAPSED) !== 0;
  }

  isSpread(run: number): boolean {
    return (this.states[this.trace.repeats.first[run]] & SPREAD) !== 0;
  }

  after(steps: readonly FoldStep[]): Folding {
    if (steps.length === 0) {
      return this;
    }
    const states = this.states.slice();
    let all = this.steps;
    for (const step of steps) {
      this.apply(step, states);
      all = withStep(all, step, this.endOf(step.row));
    }
    return new Folding(this.trace, states, all);
  }

  /** Expands everything that hides a row, including a run that the row begins. */
  reveal(row: number): Folding {
    const { structure, repeats } = this.trace;
    const steps: FoldStep[] = [];
    for (let above = structure.parent[row]; above >= 0; above = structure.parent[above]) {
      if (this.isCollapsed(above)) {
        steps.push({ row: above, does: "toggle" });
      }
    }
    for (const run of runsAround(repeats, row)) {
      if (!this.isSpread(run)) {
        steps.push({ row: repeats.first[run], does: "run" });
      }
    }
    return this.after(steps);
  }

  private endOf(row: number): number {
    return row < 0 ? this.states.length : row + this.trace.structure.subtreeSize[row];
  }

  private apply({ row, does }: FoldStep, states: Uint8Array): void {
    const {
      structure: { subtreeSize },
      repeats,
    } = this.trace;
    switch (does) {
      case "toggle":
        states[row] ^= COLLAPSED;
        return;
      case "run":
        states[row] ^= SPREAD;
        return;
      case "open":
        states.fill(0, Math.max(0, row), this.endOf(row));
        repeats.first.forEach(
          (first) => (states[first] |= first >= row && first < this.endOf(row) ? SPREAD : 0),
        );
        return;
      case "collapse":
        for (let at = Math.max(0, row); at < this.endOf(row); at++) {
          states[at] = subtreeSize[at] > 1 ? COLLAPSED : 0;
        }
    }
  }
}

/** Drops steps that the new step undoes or supersedes, so that the list does not grow with every click. */
function withStep(steps: readonly FoldStep[], step: FoldStep, end: number): FoldStep[] {
  if (step.does === "open" || step.does === "collapse") {
    return [...steps.filter((one) => one.row < step.row || one.row >= end), step];
  }
  const undone = steps.findLastIndex((one) => one.row === step.row && one.does === step.does);
  return undone < 0 ? [...steps, step] : steps.filter((_, index) => index !== undone);
}
