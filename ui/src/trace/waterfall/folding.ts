import { SHUT, SPREAD } from "../firstFolds";
import type { LoadedTrace } from "../loadedTrace";
import { runsAround } from "../repeats";

/**
 * What a person did to the rows: opened or shut what is below one (`toggle`), or everything below it (`open`, `shut`),
 * or spread out a run of repeats, named by its first row (`run`). Row -1 stands for the whole trace.
 */
export interface FoldStep {
  readonly row: number;
  readonly does: "toggle" | "run" | "open" | "shut";
}

/** Few errors are shown at first, wherever they are; many would open everything. */
const ERRORS_AT_FIRST = 5;

/**
 * Which rows hide what is below them, and which runs of repeats are one row. Keeps the steps from the first picture to
 * this one, so that a URL can say them. Immutable.
 */
export class Folding {
  private constructor(
    private readonly trace: Pick<LoadedTrace, "structure" | "repeats">,
    private readonly states: Uint8Array,
    readonly steps: readonly FoldStep[],
  ) {}

  /** The first picture of a trace: a small one whole, of a large one what takes time or fails. Repeats are one row. */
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

  isShut(row: number): boolean {
    return (this.states[row] & SHUT) !== 0;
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

  /** Opens what hides a row; where it begins a run, also that run, so that the row stands for itself. */
  reveal(row: number): Folding {
    const { structure, repeats } = this.trace;
    const steps: FoldStep[] = [];
    for (let above = structure.parent[row]; above >= 0; above = structure.parent[above]) {
      if (this.isShut(above)) {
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
        states[row] ^= SHUT;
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
      case "shut":
        for (let at = Math.max(0, row); at < this.endOf(row); at++) {
          states[at] = subtreeSize[at] > 1 ? SHUT : 0;
        }
    }
  }
}

/** Leaves out what the new step undoes or covers, so that the list does not grow with every click. */
function withStep(steps: readonly FoldStep[], step: FoldStep, end: number): FoldStep[] {
  if (step.does === "open" || step.does === "shut") {
    return [...steps.filter((one) => one.row < step.row || one.row >= end), step];
  }
  const undone = steps.findLastIndex((one) => one.row === step.row && one.does === step.does);
  return undone < 0 ? [...steps, step] : steps.filter((_, index) => index !== undone);
}
