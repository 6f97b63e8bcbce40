package io.heliograph.storage.sample;

import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The runs that a query reads. They represent each covered row of its range once. Immutable.
 *
 * @param shift the highest shift among them
 * @param denserRows the cost of the next denser choice; the greatest number if there is none
 */
record RunChoice(List<Run> runs, int shift, long denserRows) {

  /** Opening a run costs as much as reading this part of its base rows, even if it has fewer. */
  private static final int SMALL_RUN_DIVISOR = 4;

  /** Reading this many omitted units costs as much as reading one row. */
  private static final int OMITTED_PER_ROW = 4;

  /**
   * Chooses the densest runs that have at most a number of rows. The newest runs have no sparse
   * parent yet, so even the sparsest choice can exceed that. A denser one is then taken if it adds
   * little.
   *
   * @param baseRows see {@link RunMerges}
   */
  static RunChoice of(RunTree tree, TimeRange range, long rows, Sample.Unit unit, long baseRows) {
    RunChoice choice = at(tree, range, Integer.MAX_VALUE);
    long affordable = Math.max(rows, choice.cost(unit, baseRows) * 3 / 2);
    while (true) {
      RunChoice denser = at(tree, range, choice.shift - 1);
      if (denser.shift >= choice.shift) {
        return choice;
      }
      if (denser.cost(unit, baseRows) > affordable) {
        return new RunChoice(choice.runs, choice.shift, denser.cost(unit, baseRows));
      }
      choice = denser;
    }
  }

  /** The highest runs that have at most a shift, or else leaves. */
  static RunChoice at(RunTree tree, TimeRange range, int shiftMax) {
    List<Run> runs = new ArrayList<>();
    tree.roots().forEach(root -> add(root, range, shiftMax, runs));
    return new RunChoice(
        runs, runs.stream().mapToInt(run -> run.header.shift()).max().orElse(0), Long.MAX_VALUE);
  }

  private static void add(Run run, TimeRange range, int shiftMax, List<Run> runs) {
    if (!run.header.extent().meets(range)) {
      return;
    }
    if (run.header.shift() <= shiftMax || run.children.isEmpty()) {
      runs.add(run);
    } else {
      run.children.forEach(child -> add(child, range, shiftMax, runs));
    }
  }

  private long cost(Sample.Unit unit, long baseRows) {
    return runs.stream()
        .mapToLong(run ->
            Math.max(baseRows / SMALL_RUN_DIVISOR, run.header.rows())
                + (unit == Sample.Unit.TRACES ? run.header.omitted() / OMITTED_PER_ROW : 0))
        .sum();
  }
}
