import type { Repeats } from "./repeats";
import type { Skeleton } from "./skeleton";
import type { TraceStructure } from "./structure";

/** Bits of a row's fold state: its descendants are hidden; the run of repeats that it begins is expanded. */
export const COLLAPSED = 1;
export const SPREAD = 2;

/** Up to this many rows a trace is shown whole at first. */
const ROWS_AT_FIRST = 200;
/** In a larger trace, only spans that take at least this share of it are initially expanded. */
const OPEN_SHARE = 0.02;
/** A run is initially expanded if a member with children takes at least this share of the trace. */
const SPREAD_SHARE = 0.05;

/** The initial fold state, one byte per row. A small trace is fully expanded; in a large one, only long spans are. */
export function firstFoldsOf(
  skeleton: Skeleton,
  structure: TraceStructure,
  repeats: Repeats,
): Uint8Array {
  const folds = new Uint8Array(skeleton.rowCount);
  spreadImportantRuns(skeleton, structure, repeats, folds);
  if (skeleton.rowCount - hiddenInRuns(repeats) > ROWS_AT_FIRST) {
    collapseSmall(skeleton, structure, folds);
  }
  return folds;
}

function hiddenInRuns({ first, end, outer }: Repeats): number {
  return first.reduce((hidden, row, run) => hidden + (outer[run] < 0 ? end[run] - row - 1 : 0), 0);
}

function spreadImportantRuns(
  skeleton: Skeleton,
  { subtreeSize }: TraceStructure,
  repeats: Repeats,
  folds: Uint8Array,
): void {
  const least = skeleton.duration * SPREAD_SHARE;
  repeats.first.forEach((first, run) => {
    for (let row = first; row < repeats.end[run]; row += subtreeSize[row]) {
      if (subtreeSize[row] > 1 && skeleton.columns.duration[row] >= least) {
        folds[first] |= SPREAD;
        return;
      }
    }
  });
}

function collapseSmall(
  skeleton: Skeleton,
  { subtreeSize }: TraceStructure,
  folds: Uint8Array,
): void {
  const { duration } = skeleton.columns;
  const least = skeleton.duration * OPEN_SHARE;
  for (let row = 0; row < folds.length; row++) {
    if (subtreeSize[row] > 1 && duration[row] < least) {
      folds[row] |= COLLAPSED;
    }
  }
}
