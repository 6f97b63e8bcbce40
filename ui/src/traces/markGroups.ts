/** Marks on a time axis that share one label. */
export interface MarkGroup<T> {
  readonly marks: T[];
  /** The left edge of the label's space. */
  readonly left: number;
}

/**
 * Merges marks whose labels would overlap. A label starts at its first mark, unless it would then
 * pass the end of the axis. With labels of 100 on an axis of 500, marks at 10, 60, 350 and 480 form
 * two groups: the last label would have to start at 400, inside the one at 350.
 */
export function markGroups<T>(
  marks: readonly T[],
  xOf: (mark: T) => number,
  labelWidth: number,
  axisEnd: number,
): MarkGroup<T>[] {
  const groups: MarkGroup<T>[] = [];
  for (const mark of marks.toSorted((a, b) => xOf(a) - xOf(b))) {
    const [left, last] = [Math.min(xOf(mark), axisEnd - labelWidth), groups.at(-1)];
    if (last && left < last.left + labelWidth) {
      last.marks.push(mark);
    } else {
      groups.push({ marks: [mark], left });
    }
  }
  return groups;
}
